package faults

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// ReadError makes reads of files fail with EIO, or [storage.ErrIO]. Unlike with [Unreadable], the data is unharmed.
type ReadError struct {
	Node sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate choice.Rate `json:"rate" doc:"share of reads that fail"`
	Once bool        `json:"once,omitempty" doc:"whether the fault ends with the first read that fails"`
}

func (ReadError) row() row {
	return row{
		id:        faultkind.ReadError,
		family:    Disks,
		summary:   "reads fail with an I/O error, but the data is unharmed",
		standsFor: "network volume that is briefly unreachable",
		relative:  faultkind.Unreadable,
		takesDown: true,
		lingers:   true,
		generator: generator{max: 2, brief: true, make: func(d *draw) Fault {
			f := ReadError{Node: d.node()}
			f.Rate, f.Once = d.failures()
			return f
		}},
		aim: &aim{
			verb:   "fail",
			before: []opkind.ID{opkind.Read},
			fault:  func(f Place) Fault { return ReadError{Node: f.Node, Rate: choice.Always} },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return ReadError{Node: node, Rate: choice.Always} },
	}
}

// WriteError makes writes to files fail with EIO, or [storage.ErrIO]. Unlike with [SyncFailure], a call that fails has
// no effect, so it can be repeated.
type WriteError struct {
	Node     sim.NodeID  `json:"node" doc:"the node with the bad disk"`
	Rate     choice.Rate `json:"rate" doc:"share of writes that fail"`
	Metadata bool        `json:"metadata,omitempty" doc:"whether creations, truncations, renames and removals fail too"`
	Once     bool        `json:"once,omitempty" doc:"whether the fault ends with the first call that fails"`
}

func (WriteError) row() row {
	return row{
		id:        faultkind.WriteError,
		family:    Disks,
		summary:   "writes fail with an I/O error, and have no effect",
		standsFor: "network volume that is briefly unreachable",
		relative:  faultkind.DiskFull,
		takesDown: true,
		lingers:   true,
		generator: generator{max: 2, brief: true, make: func(d *draw) Fault {
			f := WriteError{Node: d.node()}
			f.Rate, f.Once = d.failures()
			f.Metadata = d.N(2) == 1
			return f
		}},
		aim: &aim{
			verb: "fail", lingers: true,
			before: append([]opkind.ID{opkind.Write}, metadata...),
			fault: func(f Place) Fault {
				return WriteError{Node: f.Node, Rate: choice.Always, Metadata: f.op() != opkind.Write}
			},
		},
		worst: func(node sim.NodeID, _ Shape) Fault {
			return WriteError{Node: node, Rate: choice.Always, Metadata: true}
		},
	}
}

func (f ReadError) String() string { return describeFailures("reads", f.Node, f.Rate, f.Once) }

func (f WriteError) String() string {
	if f.Metadata {
		return describeFailures("writes and other changes of files", f.Node, f.Rate, f.Once)
	}
	return describeFailures("writes", f.Node, f.Rate, f.Once)
}

func describeFailures(calls string, node sim.NodeID, rate choice.Rate, once bool) string {
	switch {
	case once && rate == choice.Always:
		return fmt.Sprintf("fail the first of the %s on node %v with an I/O error", calls, node)
	case once:
		return fmt.Sprintf("fail one of the %s on node %v with an I/O error, each with a chance of %v",
			calls, node, rate)
	}
	return fmt.Sprintf("fail %v of %s on node %v with an I/O error", rate, calls, node)
}

func (f ReadError) inject(in *Injector) func() {
	return in.failCalls(f.Node, f.Once, []opkind.ID{opkind.Read}, func(c *storage.Conditions) {
		c.ReadFailure = max(c.ReadFailure, f.Rate)
	})
}

func (f WriteError) inject(in *Injector) func() {
	classes := []opkind.ID{opkind.Write}
	if f.Metadata {
		classes = append(classes, opkind.Metadata)
	}
	return in.failCalls(f.Node, f.Once, classes, func(c *storage.Conditions) {
		if c.WriteFailure = max(c.WriteFailure, f.Rate); f.Metadata {
			c.MetadataFailure = max(c.MetadataFailure, f.Rate)
		}
	})
}

// failCalls is changeDisk for conditions that make some classes of operations fail: see [vfs.Disk].
func (in *Injector) failCalls(node sim.NodeID, once bool, classes []opkind.ID, apply func(*storage.Conditions)) func() {
	effect := &in.effects[in.current]
	heal := in.changeDisk(node, apply)
	effect.waits = true
	in.disks[node][len(in.disks[node])-1].failed = func(class opkind.ID) {
		if slices.Contains(classes, class) {
			if effect.waits = false; once {
				heal()
			}
		}
	}
	in.world.Disk(node).OnFailure(func(class opkind.ID) {
		for _, c := range slices.Clone(in.disks[node]) {
			if c.failed != nil {
				c.failed(class)
			}
		}
	})
	return heal
}
