package faults

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/sim"
)

// EmptyDisk crashes a node. When the fault ends, the node comes back with the disk that it had before its first start. Plans
// have it only if [Shape.With] requests it, and only for one server of each run.
type EmptyDisk struct {
	Node sim.NodeID `json:"node" doc:"the node that loses its disk"`
}

func (EmptyDisk) row() row {
	return row{
		id:        faultkind.EmptyDisk,
		family:    Disks,
		summary:   "a node crashes, and comes back with an empty disk",
		standsFor: "replaced disk, pod without a persistent volume",
		onRequest: true,
		effects:   []faultkind.ID{faultkind.Crash},
		takesDown: true,
		lingers:   true,
		generator: generator{max: 1, make: func(d *draw) Fault {
			// No system survives the loss of data on more servers than one, so this is the server whose disk may be damaged.
			if slices.Contains(d.shape.Databases, d.badDisk) {
				return nil
			}
			return EmptyDisk{d.badDisk}
		}},
	}
}

func (f EmptyDisk) String() string { return fmt.Sprintf("crash node %v and empty its disk", f.Node) }

func (f EmptyDisk) prepare(in *Injector) {
	if in.firstDisks == nil {
		in.firstDisks = make(map[sim.NodeID]func())
	}
	in.firstDisks[f.Node] = life.Of(in.world, f.Node).Snapshot()
}

func (f EmptyDisk) inject(in *Injector) func() {
	life.Of(in.world, f.Node).BeforeNextStart(in.firstDisks[f.Node])
	if !slices.Contains(in.emptied, f.Node) {
		in.emptied = append(in.emptied, f.Node)
	}
	return in.down(f.Node)
}

// EmptiedDisks returns the nodes that have lost their disks so far.
func (in *Injector) EmptiedDisks() []sim.NodeID { return in.emptied }
