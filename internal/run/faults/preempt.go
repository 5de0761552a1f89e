package faults

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
)

// Preempt pauses single goroutines of machines for long, at call sites that they rarely pass, while their other
// goroutines go on. The code of an election is then as likely to be interrupted as that of a heartbeat. Each pause is a
// choice, and ends with the fault at the latest. Preempt has no effect on nodes that are no machines.
type Preempt struct {
	Nodes []sim.NodeID `json:"nodes" doc:"the machines whose goroutines pause"`
	By    Duration     `json:"by" doc:"the longest pause; the shortest is a sixteenth of it" range:"1ms..1h"`
}

func (Preempt) row() row {
	return row{
		id:        faultkind.Preempt,
		family:    Machines,
		summary:   "single goroutines of a machine pause for long, at call sites that are rarely passed",
		standsFor: "page fault on a busy disk, thread that gets no CPU",
		effects:   []faultkind.ID{faultkind.Pause},
		relative:  faultkind.Pause,
		takesDown: true,
		harmless:  true,
		notesHits: true,
		generator: generator{needs: hasThreads, series: (*draw).preemptions, make: (*draw).preempt},
	}
}

func (f Preempt) String() string {
	return fmt.Sprintf("pause goroutines of %s at rare call sites for up to %v", nodes(f.Nodes), f.By)
}

func (f Preempt) prepare(in *Injector) {
	for _, node := range f.Nodes {
		threads := in.partsOf(node).Threads
		if threads != nil {
			threads.CountSites()
		}
	}
}

func (f Preempt) inject(in *Injector) func() {
	hit := in.awaitHit()
	return each(f.Nodes, func(node sim.NodeID) (heal func()) {
		return atPart(in.partsOf(node).Threads, func(threads ability.Threads) func() {
			return threads.Preempt(time.Duration(f.By), in.ends, hit)
		})
	})
}

// preempt draws the fault for as many nodes as may be paused.
func (d *draw) preempt() Fault {
	nodes := d.others(0)
	if len(d.shape.Databases) < len(nodes) { // they have no goroutines
		nodes = slices.DeleteFunc(nodes, func(node sim.NodeID) bool { return slices.Contains(d.shape.Databases, node) })
	}
	if most := d.shape.MaxDown; 0 < most && most < len(nodes) {
		nodes = slices.Sorted(slices.Values(d.shuffled(nodes)[:most]))
	}
	return Preempt{nodes, Duration(min(max(d.shape.Span/5<<d.N(3)/2, time.Millisecond), time.Hour))}
}

// preemptions draws one entry that lasts, since nobody knows when a rare site is passed. It mostly spares the first
// start, in which every site is rare. If few servers may be paused, it must leave time for other faults.
func (d *draw) preemptions() Plan {
	if d.N(8) == 0 {
		return nil
	}
	e := Entry{Fault: d.preempt()}
	if d.N(8) > 0 {
		e.At = d.between(0, d.shape.Span/20)
	}
	if d.shape.MaxDown > 0 {
		e.At, e.For = d.between(0, d.shape.Span*9/10), d.length()
	}
	return Plan{e}
}
