package runner

import (
	"slices"
	"time"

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
	entry  faults.Entry  // the outage that ends last, or else the entry that waits longest; it may have no fault
	began  time.Duration // the end of the span, once the fault phase has lasted beyond it
	lasted time.Duration // the whole outage or wait, once it is over; 0 if it has ended with the span

	// idleEvents is the least number of events in an idleWindow before the outage. A server that is down costs nothing,
	// but will be as busy again while the others wait for the end of their backoff.
	idleEvents uint64
}

// outage makes one server unavailable for minutes, which is when clients of real services give up.
func (p *planner) outage() faults.Plan {
	alone := p.shape.Nodes == 1 && p.setup.readyMade() // no code of the test would wait for the server
	if !p.allowsOvertime() || alone {
		return nil
	}
	var possible []faults.Outage
	for id := sim.NodeID(1); int(id) <= p.shape.Nodes; id++ {
		for _, kind := range p.outageKinds(id) {
			possible = append(possible, faults.Outage{Node: id, Then: kind, Events: outageEvents})
		}
	}
	if len(possible) == 0 {
		return nil
	}
	length := drawOne(p, 2*time.Minute, 4*time.Minute, longestOutage)
	return faults.Plan{{At: p.during(20, 70), For: length, Fault: drawOne(p, possible...)}}
}

// allowsOvertime reports whether the test leaves it to the search to make the fault phase longer.
func (p *planner) allowsOvertime() bool {
	return !p.setup.spanIsSet && p.setup.Bound >= defaultBound && !p.allowed.Excludes("outage")
}

// outageKinds returns the ways in which a server may be unavailable.
func (p *planner) outageKinds(server sim.NodeID) []string {
	var kinds []string
	if p.shape.MaxDelay == 0 { // TCP delivers what was sent during a partition, minutes later
		kinds = append(kinds, "isolate")
	}
	ending := p.ending(server)
	if ending != nil {
		kinds = append(kinds, faults.KindOf(ending))
	}
	if slices.Contains(p.shape.Databases, server) {
		kinds = append(kinds, "dbrestart")
	}
	if slices.Contains(p.shape.APIs, server) {
		kinds = append(kinds, "api")
	}
	return slices.DeleteFunc(kinds, func(kind string) bool { return !p.draws(kind) })
}

func newOvertime(plan faults.Plan, span time.Duration) (o overtime) {
	end := span
	for _, e := range plan {
		if _, ok := e.Fault.(faults.Outage); ok && e.At+e.For > end {
			o.entry, end = e, e.At+e.For
		}
	}
	if o.planned() {
		return o
	}
	for _, e := range plan {
		if faults.Waits(e) > faults.Waits(o.entry) {
			o.entry = e
		}
	}
	return o
}

func (o *overtime) planned() bool { return o.entry.Fault != nil }

// measureIdleCost runs the world until just before the outage.
func (r *run) measureIdleCost() {
	w, o := r.world, &r.overtime
	const mostWindows = 100
	var counts []uint64
	for len(counts) < mostWindows && w.Now()+idleWindow < r.origin+o.entry.At && !r.over() {
		before := w.Counts().Events
		w.RunFor(idleWindow)
		counts = append(counts, w.Counts().Events-before)
	}
	if len(counts) > 0 {
		o.idleEvents = slices.Min(counts)
	}
}

// runOvertime runs the world from the end of the span to that of the outage, or as far as its budget allows. It reports
// whether there was no violation.
func (r *run) runOvertime() bool {
	w, o := r.world, &r.overtime
	began := r.origin + o.entry.At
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
		if r.isControl && r.isHasty() && r.isService() {
			// Nothing happens but that time passes. A freeze could make things disappear, or keep a job from removing them,
			// so the control first waits for as long as the budget of the outage allows twice.
			lastEvent := w.Counts().Events + patientEvents
			w.RunWhile(func() bool { return w.Counts().Events < lastEvent }, end)
			r.skipUntil(end)
		}
		w.RunUntil(end)
	}
	for limit := r.cost() + budget; w.Now() < end && r.cost() < limit && !r.over(); {
		r.stepOvertime(began, end, limit)
	}
	return r.endOvertime(began)
}

// awaitStrikes runs the world from the end of the span until the faults that wait have struck, or as far as their time and
// the budget allow. It reports whether there was no violation.
func (r *run) awaitStrikes() bool {
	w, began := r.world, r.setup.Span
	end := min(began+faults.Waits(r.overtime.entry), sim.MaxTime)
	limit := r.cost() + waitEvents
	for r.hasWaitingFault() && w.Now() < end && r.cost() < limit && !r.over() {
		r.stepOvertime(began, end, limit)
	}
	return r.endOvertime(began)
}

// hasWaitingFault reports whether a fault that may strike after the span has not done so yet.
func (r *run) hasWaitingFault() bool {
	return slices.ContainsFunc(r.injector.NotInjected(), func(e faults.Entry) bool { return faults.Waits(e) > 0 })
}

// stepOvertime runs the world for a part of the time until an end, unless its cost reaches a limit first.
func (r *run) stepOvertime(began, end time.Duration, limit uint64) {
	w := r.world
	// Starts are too costly to count after each event. The steps grow, so that an idle year takes few of them.
	step := max(time.Second, (w.Now()-began)/16)
	lastEvent := w.Counts().Events + limit - r.cost()
	w.RunWhile(func() bool { return w.Counts().Events < lastEvent }, min(w.Now()+step, end))
}

// endOvertime makes now the end of the fault phase, and reports whether there was no violation.
func (r *run) endOvertime(began time.Duration) bool {
	w, o := r.world, &r.overtime
	o.began, o.lasted = r.setup.Span, w.Now()-began
	r.setup.Span = w.Now()
	guests.Of(w).ExpectStarts(r.setup.Span+r.setup.Bound, r.setup.Bound, r.setup.MayExit)
	return len(w.Violations()) == 0
}

// cost returns the work of the run so far, in events.
func (r *run) cost() uint64 {
	cost := r.world.Counts().Events
	for _, id := range r.servers {
		cost += startEvents * uint64(len(life.Of(r.world, id).Endings()))
	}
	return cost
}

// backoff returns for how long after an outage correct code may still be waiting for its next attempt.
//
// Pauses that double without a cap, like those of TCP, end within the length of the outage. Larger factors, jitter and
// layers that each back off take several times as long.
func (r *run) backoff() time.Duration {
	const factor = 10
	// If a fault has only waited, nothing was unavailable for long. The default bound still grows, since it says nothing
	// about a job that tries again in its next period.
	boundIsStated := r.ownBound != 0 || r.setup.Bound != defaultBound
	if faults.Waits(r.overtime.entry) > 0 && boundIsStated {
		return 0
	}
	// The factor shrinks with a bound below the default. The shrinker tries such bounds to make failing runs cheap.
	tenths := 10 * factor * min(r.setup.Bound, defaultBound) / defaultBound
	lasted := min(r.overtime.lasted, sim.MaxTime/factor)
	return (lasted / 10 * tenths).Round(time.Second)
}

// awaitBackoff runs the world while programs keep exiting, as they may until a server that they need has ended its backoff.
func (r *run) awaitBackoff() {
	w := r.world
	exitedLately := func(id sim.NodeID) bool {
		return !slices.Contains(r.setup.MayExit, id) && slices.ContainsFunc(life.Of(w, id).Endings(), func(e life.Ending) bool {
			return e.Err != nil && e.At > w.Now()-r.setup.Bound
		})
	}
	for w.Now() < r.setup.Span+r.backoff()+r.detection() && !r.over() && slices.ContainsFunc(r.servers, exitedLately) {
		w.RunFor(r.setup.Bound)
	}
}
