package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
	"seedbed.example/sim"
)

// A [faults.Outage] makes the fault phase longer than the span. Clients have sent their operations by then, so the
// overtime is nearly free unless the servers are busy on their own. Its cost is counted in events. A fault that waits
// for background work has an overtime too: see latework.go.
const (
	outageEvents = 10_000 // the budget of a drawn outage
	waitEvents   = 20_000 // and that of the faults that wait
	startEvents  = 200    // what the start of a program counts as

	idleWindow    = 250 * time.Millisecond // short enough to fit between two bursts of operations
	leastOvertime = 30 * time.Second       // less is not worth the budget
	longestOutage = 6 * time.Minute
)

// An overtime is the part of the fault phase that follows the span.
type overtime struct {
	*basis
	phases  *phases
	skipper *skipper

	entry  faults.Entry  // the outage that ends last, or else the entry that waits longest; it may have no fault
	began  time.Duration // the end of the span, once the fault phase has lasted beyond it
	lasted time.Duration // the whole outage or wait, once it is over; 0 if it has ended with the span

	// idleEvents is the least number of events in an idleWindow before the outage. A server that is down costs nothing,
	// but will be as busy again while the others wait for the end of their backoff.
	idleEvents uint64
}

// plan finds the entry that makes the fault phase longer, if there is one.
func (o *overtime) plan(plan faults.Plan) {
	end := o.setup.Span
	for _, e := range plan {
		if _, ok := e.Fault.(faults.Outage); ok && e.At+e.For > end {
			o.entry, end = e, e.At+e.For
		}
	}
	if o.planned() {
		return
	}
	for _, e := range plan {
		if faults.Waits(e) > faults.Waits(o.entry) {
			o.entry = e
		}
	}
}

func (o *overtime) planned() bool { return o.entry.Fault != nil || o.idlesFor > 0 }

// faulty returns how long the overtime has lasted, unless it has had no fault.
func (o *overtime) faulty() time.Duration {
	if o.idlesFor > 0 {
		return 0
	}
	return o.lasted
}

// finishFaultPhase runs the world to the end of the span, and then through the overtime if the run has one. It reports
// whether there was no violation.
func (o *overtime) finishFaultPhase() bool {
	w := o.world
	switch {
	case !o.planned():
		return w.RunUntil(o.phases.faultsEnd)
	case o.idlesFor > 0:
		return w.RunUntil(o.phases.faultsEnd) && o.idle()
	case faults.Waits(o.entry) > 0:
		return w.RunUntil(o.phases.faultsEnd) && o.awaitStrikes()
	default:
		o.measureIdleCost()
		return w.RunUntil(o.phases.faultsEnd) && o.runOutage()
	}
}

// measureIdleCost runs the world until just before the outage.
func (o *overtime) measureIdleCost() {
	w := o.world
	const mostWindows = 100
	var counts []uint64
	for len(counts) < mostWindows && w.Now()+idleWindow < o.phases.origin+o.entry.At && !o.phases.over() {
		before := w.Counts().Events
		w.RunFor(idleWindow)
		counts = append(counts, w.Counts().Events-before)
	}
	if len(counts) > 0 {
		o.idleEvents = slices.Min(counts)
	}
}

// runOutage runs the world from the end of the span to that of the outage, or as far as its budget allows. It reports
// whether there was no violation.
func (o *overtime) runOutage() bool {
	w := o.world
	began := o.phases.origin + o.entry.At
	end := min(began+o.entry.For, sim.MaxTime)
	budget := uint64(o.entry.Fault.(faults.Outage).Events)
	if budget > 0 && o.idleEvents > 0 {
		affordable := idleWindow * time.Duration(budget/o.idleEvents)
		if affordable < leastOvertime {
			return true
		}
		end = min(end, w.Now()+affordable)
	}

	if budget == 0 {
		w.RunUntil(end)
	}
	for limit := o.cost() + budget; w.Now() < end && o.cost() < limit && !o.phases.over(); {
		o.step(began, end, limit)
	}
	return o.end(began)
}

// idle lets the time of a control pass, and reports whether there was no violation. It skips what its budget does not cover, and
// ends there if the world has only nodes, which can't skip.
func (o *overtime) idle() bool {
	w := o.world
	began := w.Now()
	end := min(began+o.idlesFor, sim.MaxTime)
	for limit := o.cost() + patientEvents; w.Now() < end && o.cost() < limit && !o.phases.over(); {
		o.step(began, end, limit)
	}
	if w.Now() < end && ability.Any(w, ability.RunThreads) {
		o.skipper.skipUntil(end)
	}
	return o.end(began)
}

// awaitStrikes runs the world from the end of the span until the faults that wait have struck, or as far as their time and
// the budget allow. It reports whether there was no violation.
func (o *overtime) awaitStrikes() bool {
	w, began := o.world, o.phases.faultsEnd
	end := min(began+faults.Waits(o.entry), sim.MaxTime)
	limit := o.cost() + waitEvents
	for o.hasWaitingFault() && w.Now() < end && o.cost() < limit && !o.phases.over() {
		o.step(began, end, limit)
	}
	return o.end(began)
}

// hasWaitingFault reports whether a fault that may strike after the span has not done so yet.
func (o *overtime) hasWaitingFault() bool {
	return slices.ContainsFunc(o.injector.NotInjected(), func(e faults.Entry) bool { return faults.Waits(e) > 0 })
}

// step runs the world for a part of the time until an end, unless its cost reaches a limit first.
func (o *overtime) step(began, end time.Duration, limit uint64) {
	w := o.world
	// Starts are too costly to count after each event. The steps grow, so that an idle year takes few of them.
	step := max(time.Second, (w.Now()-began)/16)
	lastEvent := w.Counts().Events + limit - o.cost()
	w.RunWhile(func() bool { return w.Counts().Events < lastEvent }, min(w.Now()+step, end))
}

// end makes now the end of the fault phase, and reports whether there was no violation.
func (o *overtime) end(began time.Duration) bool {
	w := o.world
	o.began, o.lasted = o.phases.faultsEnd, w.Now()-began
	o.phases.faultsEnd = w.Now()
	guests.Of(w).ExpectStarts(o.phases.faultsEnd+o.setup.Bound, o.setup.Bound, o.setup.MayExit)
	return len(w.Violations()) == 0
}

// cost returns the work of the run so far, in events.
func (o *overtime) cost() uint64 {
	cost := o.world.Counts().Events
	for _, id := range o.servers {
		cost += startEvents * uint64(len(life.Of(o.world, id).Endings()))
	}
	return cost
}
