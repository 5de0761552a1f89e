package invariant

import (
	"fmt"
	"regexp"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A failure is what a promise has to survive. The zero value is none.
type failure struct {
	power   bool       // fails on all servers
	flipped sim.NodeID // has a flipped bit too, unless it is 0
}

// serverDisks has the second nodes that were last started for a server.
type serverDisks struct {
	impossible              bool // none can be started
	release                 int  // the version of the server's code
	crashed, flipped, blank second
}

// A second is a node that was started on a copy of a disk.
type second struct {
	started bool
	node    sim.Node // nil if it has halted, or if there can be none
	version int      // of the disk
	damage  string   // says which bit has flipped
}

// prepareDisks is called for each rule that needs second nodes.
func (c *checker) prepareDisks() {
	c.world.WantSecondNodes()
	if c.salt == 0 {
		c.salt = choice.Seed(1 + choice.NewStream(c.world.Choices(), "invariants", "samples").N(1<<32))
	}
}

func (c *checker) disksOf(server sim.NodeID) *serverDisks {
	c.servers = append(c.servers, make([]*serverDisks, max(0, int(server)+1-len(c.servers)))...)
	if c.servers[server] == nil {
		why := c.world.WithoutSecondNode(server)
		if why != "" {
			c.world.Examined.Omit("whether the invariants survive a power failure, because " + why)
		}
		c.servers[server] = &serverDisks{impossible: why != ""}
	}
	disks, release := c.servers[server], versions.Next(c.world.World, server)
	if disks.release != release { // its second nodes are those of another version
		*disks = serverDisks{impossible: disks.impossible, release: release}
	}
	return disks
}

// isJudged reports whether a server must keep its word after a power failure. Nobody knows what a damaged disk has lost.
func (c *checker) isJudged(server sim.NodeID) bool {
	disk := c.world.Disk(server)
	return !c.disksOf(server).impossible && !disk.Corrupt() && !disk.LostSector()
}

func (c *checker) mayFlip(server sim.NodeID) bool {
	return c.isJudged(server) && c.world.MayRot(server)
}

// version changes whenever the synced data of a server may have.
func (c *checker) version(server sim.NodeID) int {
	return c.world.Disk(server).Operations()
}

// slot returns where the second node of a server is kept for a failure.
func (c *checker) slot(server sim.NodeID, f failure) *second {
	if f.flipped == server {
		return &c.disksOf(server).flipped
	}
	return &c.disksOf(server).crashed
}

// currentSecond returns the last second node of a server, if its disk has not been used since.
func (c *checker) currentSecond(server sim.NodeID, f failure) (*second, bool) {
	last := c.slot(server, f)
	return last, last.started && last.version == c.version(server)
}

// startSecond starts a node on what a failure would leave of a server's disk.
func (c *checker) startSecond(server sim.NodeID, f failure) *second {
	s := c.slot(server, f)
	*s = second{started: true, version: c.version(server)}
	if !c.isJudged(server) {
		return s
	}
	var disk *simdisk.Disk
	disk, s.damage = c.diskAfter(server, f)
	c.charge(disk)

	var err error
	s.node, err = c.world.SecondNode(server, disk)
	switch {
	case s.damage != "":
		c.world.Examined.Count("", evidence.FlippedCopies, 1)
	case err != nil: // real crashes show whether that is a bug
		why := digits.ReplaceAllString(redact.Text(err.Error()), "N") // hunts save their evidence
		c.world.Examined.Omit("whether the invariants survive a power failure, where a node does not start on a copy of its disk: " +
			fmt.Sprintf("%.100q", why))
	default:
		c.world.Examined.Count("", evidence.CrashedCopies, 1)
	}
	return s
}

// digits are left out of errors, so that a search lists each only once.
var digits = regexp.MustCompile(`\d+`)

// startOwn is like startSecond, with the variables and hooks of the world itself. It returns nil if that node halts.
func (c *checker) startOwn(server sim.NodeID, f failure) sim.Node {
	disk, _ := c.diskAfter(server, f)
	node, _ := c.world.OwnSecondNode(server, disk)
	return node
}

// blankNode returns a second node of a server that has lost its disk, or nil.
func (c *checker) blankNode(server sim.NodeID) sim.Node {
	disks := c.disksOf(server)
	if !disks.blank.started && !disks.impossible {
		disks.blank.started = true
		disks.blank.node, _ = c.world.SecondNode(server, c.world.Disk(server).Blank())
	}
	return disks.blank.node
}

// diskAfter returns what a failure would leave of a server's disk, and says which bit has flipped, if any.
func (c *checker) diskAfter(server sim.NodeID, f failure) (disk *simdisk.Disk, damage string) {
	disk = c.world.Disk(server).AfterCrash()
	if f.flipped != server {
		return disk, ""
	}
	root := disk.Root()
	files := slices.DeleteFunc(root.Names(), func(name string) bool { return root.Entry(name).Size() == 0 })
	if len(files) == 0 {
		return disk, ""
	}

	// The same data gets the same flip, whichever messages were sampled before.
	draw := choice.NewStream(c.salt+choice.Seed(c.version(server))<<32, "flip", c.world.Name(server))
	file := files[draw.N(uint64(len(files)))]
	size := uint64(root.Entry(file).Size())

	// What was written last is mostly at the end, and damage there is the easiest to mistake for a torn write.
	last := min(size, 16<<draw.N(10))
	offset := size - 1 - draw.N(last)
	disk.Flip(file, int(offset), 1<<draw.N(8))
	return disk, fmt.Sprintf("a bit flipped at offset %d of its file %q, which has %s", offset, file, prose.Count(size, "byte"))
}
