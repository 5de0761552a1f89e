package faults

import "time"

// If a run waits until its service is ready, the times of its plan count from that moment, the origin. A plan then means
// the same however long the start takes, also after a change of the service.

// Begin is the rest of [Inject] after [Injector.Prepare], with now as the origin.
func (in *Injector) Begin() {
	in.origin = in.world.Now()
	in.plan = make(Plan, len(in.given))
	for i, e := range in.given {
		in.plan[i] = in.Timed(e)
	}
	for i := range in.plan {
		in.schedule(i)
	}
}

// Origin returns the time of the world at which those of the plan begin.
func (in *Injector) Origin() time.Duration { return in.origin }

// Timed returns an entry as it happens in the world.
func (in *Injector) Timed(e Entry) Entry {
	e.At += in.origin
	// The node has booted before the origin. With a wrong clock from then on, a correct service might never get ready.
	offset, atBoot := e.Fault.(ClockOffset)
	if atBoot && in.origin > 0 {
		e.Fault = ClockJump(offset)
	}
	return e.withPlainOutage()
}
