//go:build slow && linux && (amd64 || arm64)

package linux_test

import (
	"bytes"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

var (
	ext4Scripts = flag.Int("ext4.scripts", 300, "how many scripts TestExt4 runs")
	ext4First   = flag.Int("ext4.first", 1, "the seed of its first script")
	ext4Inside  = flag.Bool("ext4.inside", false, "the test has a mount namespace of its own; it sets this itself")
)

// For random scripts, each state that real ext4 shows must be one that the simulated disk can have. A state is the
// answers to all calls so far, and the files in a copy of the image or, at the end, after the eviction of clean pages.
// A third of the scripts run on a disk that fills up, and in a third syncs fail.
func TestExt4(t *testing.T) {
	if !*ext4Inside {
		inMountNamespace(t)
		return
	}
	e := newExt4(t)
	states, outside := map[string]int{}, 0
	for seed := *ext4First; seed < *ext4First+*ext4Scripts; seed++ {
		kind := []string{"healthy", "full", "failing"}[seed%3]
		lines := randomScript(rand.New(rand.NewPCG(uint64(seed), 0)), kind)
		for _, s := range e.observe(lines) {
			states[kind]++
			if nearest, found := s.search(); !found {
				outside++
				t.Errorf("script %d (evicted: %v):\n%s\next4:\n%v\nthe nearest state of the model:\n%v",
					seed, s.evicted, strings.Join(s.lines, "\n"), s.outcome, nearest)
				break // the later states of the script would repeat it
			}
		}
	}
	t.Logf("%d scripts, %d states (%d on a healthy disk, %d on one that fills up, %d with failed syncs), "+
		"%d outside the model", *ext4Scripts, states["healthy"]+states["full"]+states["failing"],
		states["healthy"], states["full"], states["failing"], outside)
}

// inMountNamespace runs the test again in a process whose mounts nobody else sees, and that end with it.
func inMountNamespace(t *testing.T) {
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestExt4$", "-test.v", "-ext4.inside",
		fmt.Sprint("-ext4.scripts=", *ext4Scripts), fmt.Sprint("-ext4.first=", *ext4First))
	child.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL}
	output, err := child.CombinedOutput()
	t.Logf("%s", output)
	if err != nil {
		t.Errorf("%v. The test needs root, loop devices, mount and mkfs.ext4; -skip Ext4 leaves it out.", err)
	}
}

// randomScript returns calls that prepare some files, the line "settled", and some random calls. It may also have
// "leave 3 blocks", "leave 1 inodes", and "failing PAGE CALL", in which the device can write at most that page.
func randomScript(r *rand.Rand, kind string) []string {
	of := func(words string) string { all := strings.Fields(words); return all[r.IntN(len(all))] }
	lines := []string{"mkdirat AT x 0755", "d = openat AT . O_RDONLY 0", "x = openat AT x O_RDONLY 0"}
	for _, name := range []string{"a", "x/b"} {
		f := name[len(name)-1:]
		lines = append(lines, f+" = openat AT "+name+" O_RDWR|O_CREAT 0644",
			f+"+ = openat AT "+name+" O_RDWR|O_APPEND 0", f+"! = openat AT "+name+" O_RDWR|O_DSYNC 0",
			"write "+f+" -*"+of("0 100 4000 4096 9000"))
	}
	lines = append(lines, "c = openat AT c O_RDWR|O_CREAT 0644", "settled")
	if kind == "full" {
		lines = append(lines, "leave "+of("0 1 1 2 3")+" "+of("blocks blocks blocks inodes"))
	}
	const names, offsets, lengths = "a c n x/b x/n y/n", "0 50 3900 4096 5000 8192 13000", "10 10 600 4096 5000"
	for i := range 4 + r.IntN(6) {
		f, data := of("a a a b c"), fmt.Sprintf("%c*%s", 'A'+i, of(lengths))
		var line string
		switch n := r.IntN(20); {
		case kind == "failing" && (i == 1 || r.IntN(8) == 0):
			// The page that is spared is not among those of the write, so the sync fails before it needs the journal.
			lines = append(lines, "pwrite "+f+" "+data+" "+of("4096 4200 5000 8192 9000"))
			line = "failing " + of("0 none") + " " + of("fsync fdatasync") + " " + f
		case n < 4:
			line = "pwrite " + of("a a b c a!") + " " + data + " " + of(offsets)
		case n < 7:
			line = "write " + of("a+ a+ b+ c") + " " + data
		case n < 10:
			line = of("fsync fdatasync") + " " + of("a a b c")
		case n < 11:
			line = "fsync " + of("d x")
		case n < 13:
			line = "syncrange " + f + " " + of("0 4096 8192") + " " + of("4096 0") + " 7"
		case n < 14:
			line = "ftruncate " + f + " " + of(offsets)
		case n < 15:
			line = "fallocate " + f + " " + of("0 KEEP_SIZE") + " " + of(offsets) + " " + of(lengths)
		case n < 16:
			line = "c = openat AT " + of(names) + " O_RDWR|O_CREAT|O_TRUNC 0644"
		case n < 18:
			line = "renameat AT " + of("a c x/b") + " AT " + of(names)
		case n < 19:
			line = []string{"mkdirat AT y 0755", "linkat AT a AT " + of(names) + " 0"}[r.IntN(2)]
		default:
			line = "unlinkat AT " + of("a c x/b") + " 0"
		}
		lines = append(lines, line)
	}
	return lines
}

// files has the contents of files by their paths. Those of directories end with a slash.
type files map[string][]byte

// An outcome is what a script has led to.
type outcome struct {
	answers []string
	files   files
}

func (o outcome) String() string {
	text := "  answers: " + strings.Join(o.answers, "; ")
	for _, name := range slices.Sorted(maps.Keys(o.files)) {
		text += fmt.Sprintf("\n  %s=%s", name, summary(o.files[name]))
	}
	return text
}

// distance is 0 for equal outcomes, and grows with their differences.
func (o outcome) distance(other outcome) (distance int) {
	const far = 1 << 20
	if !slices.Equal(o.answers, other.answers) {
		distance += far
	}
	for name, a := range o.files {
		b, ok := other.files[name]
		if !ok {
			distance += far
		}
		distance += max(len(a), len(b)) - min(len(a), len(b))
		for i := range min(len(a), len(b)) {
			if a[i] != b[i] {
				distance++
			}
		}
	}
	return distance + far*max(len(other.files)-len(o.files), 0)
}

// A state is what ext4 has shown after some lines.
type state struct {
	lines   []string
	evicted bool // the files are those of the running system, not those after a power failure
	outcome
}

// evictions drop the clean pages of all files that a script has opened.
func evictions(s *script) {
	for _, descriptor := range s.opened {
		s.run(fmt.Sprint("fadvise ", descriptor, " 0 0 4"))
	}
}

// observe runs a script on ext4, and returns the state after each line and the one after an eviction.
func (e *ext4) observe(lines []string) (states []state) {
	e.begin()
	defer e.end()
	s := &script{call: realKernel, names: map[string]int{}}
	defer s.reset()
	var answers []string
	var image []byte
	var found files
	settled, failed := slices.Index(lines, "settled"), false
	for i, line := range lines {
		switch words := strings.Fields(line); words[0] {
		case "settled":
			e.sync()
			answers = nil
		case "leave":
			e.leave(words[2], int(words[1][0]-'0'))
		case "failing":
			var spared []int64
			if words[1] == "0" {
				spared = e.blockOf(s.names[words[3]], 0)
			}
			if failed = true; s.names[words[3]] >= 0 {
				e.failing(spared, func() { answers = append(answers, failedAs(s.run(strings.Join(words[2:], " ")))) })
			}
		default:
			answer := s.run(line)
			if failed { // another descriptor of the file reports the error too
				answer = failedAs(answer)
			}
			answers = append(answers, answer)
		}
		if i > settled {
			if now := e.snapshot(); !bytes.Equal(now, image) {
				image, found = now, e.recovered(now)
			}
			states = append(states, state{lines: lines[:i+1], outcome: outcome{slices.Clone(answers), found}})
		}
	}
	evictions(s)
	return append(states, state{lines, true, outcome{answers, e.files(".")}})
}

// failedAs returns the answer of a sync on a failing device. The loop device passes on that its tmpfs is full.
func failedAs(answer string) string {
	return strings.Replace(answer, syscall.ENOSPC.Error(), syscall.EIO.Error(), 1)
}

// simulate returns the outcome of the lines of a state on the simulated disk.
func (st *state) simulate(source choice.Source) (o outcome) {
	host := newDiskHost(source)
	directory := host.disk.NewInode(simdisk.Attributes{Mode: fs.ModeDir | 0o755})
	host.disk.Root().Install("data", directory)
	s := &script{call: simulated(host), names: map[string]int{}}
	s.run("chdir /data")
	conditions := storage.Conditions{Lose: choice.Always / 3, Tear: choice.Always / 3, Reorder: true}
	for _, line := range st.lines {
		host.disk.SetConditions(conditions)
		switch words := strings.Fields(line); words[0] {
		case "settled":
			s.run("sync")
			o.answers = nil
		case "leave":
			if used, free := host.disk.Used(), int64(words[1][0]-'0'); words[2] == "inodes" {
				conditions.Inodes = used.Inodes + free
			} else {
				conditions.Capacity = (used.Blocks + free) * block
			}
		case "failing":
			failing := conditions
			failing.SyncFailure = choice.Always
			if host.disk.SetConditions(failing); s.names[words[3]] >= 0 {
				o.answers = append(o.answers, s.run(strings.Join(words[2:], " ")))
			}
		default:
			o.answers = append(o.answers, s.run(line))
		}
	}
	if st.evicted {
		evictions(s)
	} else {
		host.disk.Crash()
	}
	o.files = files{}
	o.files.add(directory, "")
	return o
}

func (f files) add(directory *simdisk.Inode, path string) {
	for _, name := range directory.Names() {
		if n := directory.Entry(name); n.Mode.IsDir() {
			f[path+name+"/"] = nil
			f.add(n, path+name+"/")
		} else {
			f[path+name] = readPages(n, n.Size())
		}
	}
}

// search looks for choices with which the model has the outcome of a state. They are too many to try all, so it climbs
// from random ones. If it gives up, the test fails: it can't miss a state outside the model.
func (st *state) search() (nearest outcome, found bool) {
	const starts, steps = 30, 100
	r, least := rand.New(rand.NewPCG(1, 1)), -1
	for range starts {
		best := &tries{r: r, answers: map[choice.Key]uint64{}, sectors: r.Uint64N(2)}
		distance := -1
		for range steps {
			next := best.mutated()
			o := st.simulate(next)
			d := o.distance(st.outcome)
			if least < 0 || d < least {
				least, nearest = d, o
			}
			if d == 0 || len(next.asked) == 0 {
				return nearest, d == 0
			}
			if distance < 0 || d <= distance {
				best, distance = next, d
			}
		}
	}
	return nearest, false
}

// tries answer choices at random, and remember the answers.
type tries struct {
	r       *rand.Rand
	answers map[choice.Key]uint64
	asked   []choice.Key
	sectors uint64 // the answer for most sectors of torn writes, since images have whole pages
}

func (t *tries) Choose(topic *choice.Topic, index, n uint64) uint64 {
	key := choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: index}
	answer, ok := t.answers[key]
	if !ok {
		if answer = t.r.Uint64N(n); topic.Domain == "disk torn sector" {
			answer = t.sectors
		}
	}
	t.answers[key], t.asked = answer, append(t.asked, key)
	return answer
}

// mutated returns the same answers, except for some neighboring ones.
func (t *tries) mutated() *tries {
	next := &tries{r: t.r, answers: maps.Clone(t.answers), sectors: t.r.Uint64N(2)}
	for range min(len(t.asked), 1+t.r.IntN(2)) {
		from := t.r.IntN(len(t.asked))
		for _, key := range t.asked[from:min(from+1<<t.r.IntN(4), len(t.asked))] {
			delete(next.answers, key)
		}
	}
	return next
}
