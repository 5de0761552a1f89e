package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// DiskSlow delays each write and sync of a disk by a random time of up to By.
type DiskSlow struct {
	Node sim.NodeID `json:"node" doc:"the node with the slow disk"`
	By   Duration   `json:"by" doc:"maximum extra time for a write or sync" range:"1ns..1h"`
}

func (DiskSlow) row() row {
	return row{
		id:        faultkind.DiskSlow,
		family:    Disks,
		summary:   "slow writes and syncs",
		standsFor: "failing or busy disk",
		generator: generator{max: 2, make: func(d *draw) Fault {
			return DiskSlow{d.node(), Duration(d.between(time.Millisecond, 50*time.Millisecond))}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault { return DiskSlow{Node: node, By: hour} },
	}
}

// SyncFailure makes syncs fail. The data of a failed sync does not survive a
// crash, even if a later sync succeeds, unless its page is written again.
type SyncFailure struct {
	Node sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate choice.Rate `json:"rate" doc:"share of syncs that fail"`
}

func (SyncFailure) row() row {
	return row{
		id:        faultkind.SyncFailure,
		family:    Disks,
		summary:   "failed syncs: their data is not durable, even after a later sync succeeds",
		standsFor: "fsync error that drops dirty pages",
		takesDown: true,
		lingers:   true,
		generator: generator{max: 2, make: func(d *draw) Fault { return SyncFailure{d.node(), d.upTo(20 * choice.Percent)} }},
		aim: &aim{
			verb: "fail", lingers: true,
			before: []opkind.ID{opkind.Sync},
			fault:  func(f Place) Fault { return SyncFailure{f.Node, choice.Always} },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return SyncFailure{Node: node, Rate: choice.Always} },
	}
}

// SyncIgnored makes syncs report success though they make nothing durable. A later
// sync that is not ignored does that for them. No system is durable on such a disk, so profiles don't
// draw this fault. It shows whether a test would notice a missing sync.
type SyncIgnored struct {
	Node sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate choice.Rate `json:"rate" doc:"share of syncs that are ignored"`
}

func (SyncIgnored) row() row {
	return row{
		id:        faultkind.SyncIgnored,
		family:    Disks,
		summary:   "ignored syncs: they report success, but make nothing durable",
		standsFor: "disk or hypervisor that ignores flushes",
		drawnBy:   "only plans that a test writes",
	}
}

// DiskFull makes all writes fail that need a block, or extend a file of a node: see [storage.Conditions].
// [DiskLimit] fills a disk gradually.
type DiskFull struct {
	Node sim.NodeID `json:"node" doc:"the node with the full disk"`
}

func (DiskFull) row() row {
	return row{
		id:        faultkind.DiskFull,
		family:    Disks,
		summary:   "full disk: writes that extend a file fail",
		standsFor: "log that is never rotated",
		takesDown: true,
		lingers:   true,
		generator: generator{max: 1, make: func(d *draw) Fault { return DiskFull{d.node()} }},
		aim: &aim{
			verb: "fill the disk of", lasts: 100 * time.Millisecond, lingers: true,
			before: []opkind.ID{opkind.Create, opkind.Write, opkind.Truncate},
			fault:  func(f Place) Fault { return DiskFull{f.Node} },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return DiskFull{Node: node} },
	}
}

// DiskLimit leaves a disk only some more space than it uses when the fault begins. What is removed or truncated is free
// again. See [storage.Conditions.Capacity].
type DiskLimit struct {
	Node sim.NodeID `json:"node" doc:"the node whose disk fills up"`
	Unit string     `json:"unit" doc:"what runs out" range:"bytes|inodes"`
	Free int64      `json:"free,omitempty" doc:"how many are left when the fault begins" range:"0..1099511627776"`
}

func (DiskLimit) row() row {
	return row{
		id:        faultkind.DiskLimit,
		family:    Disks,
		summary:   "a disk fills up: only some bytes or inodes are left, and writes may be short",
		standsFor: "another program that fills the volume, millions of small files",
		effects:   []faultkind.ID{faultkind.DiskFull},
		relative:  faultkind.DiskFull,
		takesDown: true,
		lingers:   true,
		generator: generator{max: 1, make: func(d *draw) Fault {
			if d.N(3) == 2 {
				return DiskLimit{d.node(), "inodes", int64(d.N(4))}
			}
			return DiskLimit{d.node(), "bytes", 4096 * int64(d.N(1<<d.N(9)))}
		}},
		aim: &aim{
			verb: "limit the disk of", lasts: 100 * time.Millisecond, lingers: true,
			before: []opkind.ID{opkind.Create, opkind.Write},
			fault: func(f Place) Fault {
				if f.op() == opkind.Create {
					return DiskLimit{f.Node, "inodes", 0}
				}
				if f.Strike { // it is aimed at a write that reaches into the next block
					return DiskLimit{f.Node, "bytes", 0}
				}
				return DiskLimit{f.Node, "bytes", simdisk.BlockSize} // so that a large write is short
			},
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return DiskLimit{Node: node, Unit: "bytes"} },
	}
}

// BitRot permanently flips a bit in sectors that a node reads.
type BitRot struct {
	Node sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate choice.Rate `json:"rate" doc:"share of sectors read"`

	LastWrite bool `json:"lastWrite,omitempty" doc:"whether only the write that was synced last in each file rots, at this share of its reads"`
}

func (BitRot) row() row {
	return row{
		id:          faultkind.BitRot,
		family:      Disks,
		summary:     "bit rot: sectors with a flipped bit",
		standsFor:   "decaying medium",
		takesDown:   true,
		lingers:     true,
		damagesData: true,
		generator: generator{
			max:  1,
			make: damaging(func(d *draw) Fault { return BitRot{Node: d.badDisk, Rate: d.upTo(choice.Percent)} }),
		},
	}
}

// Unreadable makes sectors that a node reads unreadable until they are written
// again.
type Unreadable struct {
	Node sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate choice.Rate `json:"rate" doc:"share of sectors read"`
}

func (Unreadable) row() row {
	return row{
		id:          faultkind.Unreadable,
		family:      Disks,
		summary:     "unreadable sectors, until they are written again",
		standsFor:   "latent sector error",
		takesDown:   true,
		lingers:     true,
		damagesData: true,
		generator: generator{max: 1, make: damaging(func(d *draw) Fault {
			return Unreadable{d.badDisk, d.upTo(choice.Percent)}
		})},
	}
}

// Misdirect makes synced writes put one of their sectors in the place of
// another sector of the file. The node sees this after its next crash.
type Misdirect struct {
	Node sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate choice.Rate `json:"rate" doc:"share of synced writes"`
}

func (Misdirect) row() row {
	return row{
		id:          faultkind.Misdirect,
		family:      Disks,
		summary:     "misdirected writes: a sector overwrites another one, visible after a crash",
		standsFor:   "firmware bug",
		takesDown:   true,
		lingers:     true,
		damagesData: true,
		generator: generator{max: 1, make: damaging(func(d *draw) Fault {
			return Misdirect{d.badDisk, d.upTo(5 * choice.Percent)}
		})},
	}
}

// PowerLoss lets some of the data that was not synced survive crashes, on all
// nodes. Without it a crash loses all of that data.
//
// Each write that was not synced is lost at rate Lose, or torn at rate Tear:
// some of its sectors are written and some are not. Unless Reorder is set, all
// writes after the first lost or torn one are lost too. File creations, renames
// and removals that were not synced are lost at rate Lose, with all later ones.
// A write that survives saves earlier ones in the same sector.
type PowerLoss struct {
	Lose    choice.Rate `json:"lose,omitempty" doc:"share of unsynced writes, file creations, renames and removals that are lost"`
	Tear    choice.Rate `json:"tear,omitempty" doc:"share of unsynced writes that are torn: only some sectors are written"`
	Reorder bool        `json:"reorder,omitempty" doc:"whether writes after a lost or torn one may survive"`
}

func (PowerLoss) row() row {
	return row{
		id:        faultkind.PowerLoss,
		family:    Disks,
		summary:   "crashes lose only some of the unsynced writes, and may tear or reorder them",
		standsFor: "power failure while the disk writes its cache",
		generator: generator{each: wholeCluster, make: func(d *draw) Fault {
			return PowerLoss{Lose: d.upTo(choice.Always), Tear: d.upTo(choice.Always / 2), Reorder: d.N(2) == 1}
		}},
		worst: func(sim.NodeID, Shape) Fault { return PowerLoss{Lose: choice.Always} },
	}
}

func (f DiskSlow) String() string {
	return fmt.Sprintf("slow down the disk of node %v by up to %v per write or sync", f.Node, f.By)
}
func (f SyncFailure) String() string {
	return fmt.Sprintf("fail %v of syncs on node %v", f.Rate, f.Node)
}
func (f SyncIgnored) String() string {
	return fmt.Sprintf("ignore %v of syncs on node %v", f.Rate, f.Node)
}
func (f DiskFull) String() string { return fmt.Sprintf("fill the disk of node %v", f.Node) }
func (f DiskLimit) String() string {
	if f.Free == 1 {
		return fmt.Sprintf("leave 1 %s free on the disk of node %v", strings.TrimSuffix(f.Unit, "s"), f.Node)
	}
	return fmt.Sprintf("leave %d %s free on the disk of node %v", f.Free, f.Unit, f.Node)
}
func (f BitRot) String() string {
	if f.LastWrite {
		return fmt.Sprintf("flip a bit in the last synced write of a file on node %v, at %v of its reads", f.Node, f.Rate)
	}
	return fmt.Sprintf("flip a bit in %v of sectors read on node %v", f.Rate, f.Node)
}
func (f Unreadable) String() string {
	return fmt.Sprintf("make %v of sectors read on node %v unreadable", f.Rate, f.Node)
}
func (f Misdirect) String() string {
	return fmt.Sprintf("misdirect %v of writes on node %v", f.Rate, f.Node)
}
func (f PowerLoss) String() string {
	var what []string
	if f.Lose > 0 {
		what = append(what, "lose "+f.Lose.String())
	}
	if f.Tear > 0 {
		what = append(what, "tear "+f.Tear.String())
	}
	order := ""
	if f.Reorder {
		order = ", in any order"
	}
	return strings.Join(what, " and ") + " of unsynced writes in crashes" + order
}

func (f DiskSlow) inject(in *Injector) func() {
	return in.changeDisk(f.Node, func(c *storage.Conditions) {
		c.WriteLatency.Extra += time.Duration(f.By)
		c.SyncLatency.Extra += time.Duration(f.By)
	})
}
func (f SyncFailure) inject(in *Injector) func() {
	return in.changeDisk(f.Node, func(c *storage.Conditions) { c.SyncFailure = max(c.SyncFailure, f.Rate) })
}
func (f SyncIgnored) inject(in *Injector) func() {
	return in.changeDisk(f.Node, func(c *storage.Conditions) { c.SyncIgnored = max(c.SyncIgnored, f.Rate) })
}
func (f DiskFull) inject(in *Injector) func() {
	return in.changeDisk(f.Node, func(c *storage.Conditions) { c.Full = true })
}
func (f DiskLimit) inject(in *Injector) func() {
	used := in.world.Disk(f.Node).Used()
	return in.changeDisk(f.Node, func(c *storage.Conditions) {
		limit, to := &c.Capacity, max(used.Blocks*simdisk.BlockSize+f.Free, 1) // 0 would be no limit
		if f.Unit == "inodes" {
			limit, to = &c.Inodes, used.Inodes+f.Free
		}
		if *limit <= 0 || to < *limit {
			*limit = to
		}
	})
}
func (f BitRot) inject(in *Injector) func() {
	if f.LastWrite {
		return in.changeDisk(f.Node, func(c *storage.Conditions) { c.LastWriteRot = max(c.LastWriteRot, f.Rate) })
	}
	return in.changeDisk(f.Node, func(c *storage.Conditions) { c.BitRot = max(c.BitRot, f.Rate) })
}
func (f Unreadable) inject(in *Injector) func() {
	return in.changeDisk(f.Node, func(c *storage.Conditions) { c.Unreadable = max(c.Unreadable, f.Rate) })
}
func (f Misdirect) inject(in *Injector) func() {
	return in.changeDisk(f.Node, func(c *storage.Conditions) { c.Misdirect = max(c.Misdirect, f.Rate) })
}
func (f PowerLoss) inject(in *Injector) func() {
	return each(slices.Concat(in.nodes, in.world.Clients()), func(node sim.NodeID) (heal func()) {
		return in.changeDisk(node, func(c *storage.Conditions) {
			c.Lose, c.Tear, c.Reorder = f.Lose, f.Tear, f.Reorder
		})
	})
}

// DamagedDisk returns the node on whose disk a fault damages synced data, or 0.
func DamagedDisk(f Fault) sim.NodeID {
	if !kindOfFault(f).damagesData {
		return 0
	}
	return victimsOf(f)[0]
}

func (f PowerLoss) check(Shape) error {
	if f.Lose == 0 && f.Tear == 0 {
		return fmt.Errorf("lose and tear: both are missing or 0%%: want one of them more than 0%%")
	}
	return nil
}

// damaging makes no fault if the cluster needs the disks of all nodes.
func damaging(make func(d *draw) Fault) func(d *draw) Fault {
	return func(d *draw) Fault {
		if !d.shape.mayLoseDisk(d.badDisk) {
			return nil
		}
		return make(d)
	}
}
