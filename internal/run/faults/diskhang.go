package faults

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// DiskHang keeps all writes and syncs of a disk waiting until the fault ends. The other goroutines of its server go on, so a
// leader may keep sending heartbeats while it can store nothing. An entry with a DiskHang needs a duration.
type DiskHang struct {
	Node sim.NodeID `json:"node" doc:"the node whose disk hangs"`
}

func (DiskHang) row() row {
	return row{
		id:        faultkind.DiskHang,
		family:    Disks,
		summary:   "writes and syncs hang, while the rest of the process goes on",
		standsFor: "network volume that loses its server, controller that resets",
		effects:   []faultkind.ID{faultkind.DiskSlow, faultkind.Pause},
		relative:  faultkind.DiskSlow,
		takesDown: true,
		needsEnd:  true,
		generator: generator{max: 1, needs: hasThreads, make: func(d *draw) Fault {
			node := d.node()
			if slices.Contains(d.shape.Databases, node) && len(d.shape.Databases) < d.shape.Nodes { // those have "dbslow"
				node = without(d.others(0), d.shape.Databases)[0]
			}
			return DiskHang{node}
		}},
	}
}

func (f DiskHang) String() string { return fmt.Sprintf("let the disk of node %v hang", f.Node) }

func (f DiskHang) inject(in *Injector) func() {
	disk, key := in.world.Disk(f.Node), holding{faultkind.DiskHang, f.Node}
	in.held[key]++
	disk.Hang(max(in.ends, disk.HangsUntil()), in.awaitHit())
	return func() {
		in.held[key]--
		if in.held[key] == 0 {
			disk.Hang(0, nil)
		}
	}
}
