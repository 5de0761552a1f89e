package faults

import (
	"time"

	"seedbed.example/sim"
)

// If a run waits until its service is ready, the times of its plan count from that moment, the origin. A plan then means
// the same however long the start takes, also after a change of the service.

// Prepare is the part of [Inject] that must precede the boot of the nodes. It is for a new injector.
func (in friendInjector) Prepare(w *sim.World, nodes []sim.NodeID, plan Plan, o operator) {
	in.init(w, nodes, plan, o)
	for i, e := range plan {
		if e.atBoot() {
			in.schedule(i)
		}
	}
}

// Begin is the rest of [Inject], with now as the origin.
func (in friendInjector) Begin() {
	in.origin = in.world.Now()
	in.plan = make(Plan, len(in.given))
	for i, e := range in.given {
		in.plan[i] = in.Timed(e)
	}
	for i, e := range in.plan {
		if !e.atBoot() {
			in.schedule(i)
		}
	}
}

// Origin returns the time of the world at which those of the plan begin.
func (in friendInjector) Origin() time.Duration { return in.origin }

// Timed returns an entry with the time of the world at which it begins.
func (in friendInjector) Timed(e Entry) Entry {
	if !e.atBoot() {
		e.At += in.origin
	}
	return e
}

// atBoot reports whether the entry is about how a node boots, and so can't wait for the origin.
func (e Entry) atBoot() bool {
	_, offset := e.Fault.(ClockOffset)
	return offset
}
