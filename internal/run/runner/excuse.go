package runner

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// Only the test can excuse a violation. But the search lets things get older than the test has asked for (see age.go), and
// a correct system may let them expire. So Seedbed's own checks pass over a thing that is absent in such a run, and go on
// looking for all other symptoms. A control then lets things get about as old without any fault. If none is absent there, a
// fault was the cause, and the run is made again without the excuse. So it is if one is absent without the added time too.

// An expiry decides whether things may have expired because of time that Seedbed has added to the run.
type expiry struct {
	*basis
	phases   *phases
	overtime *overtime
	rest     *rest

	excused excuses
}

// excuses describes the first absence that a run has passed over. The later ones are of older things.
type excuses struct {
	used bool
	age
	byRest bool // it has followed the default rest, which a run with a given plan has too
}

// ExcusesAbsence reports whether the client may pass over a thing that has been absent since a time. If so, the run counts that.
func (c *Client) ExcusesAbsence(since time.Duration) bool {
	r := c.workload.run
	a := r.expiry.ageAt(since)
	// A thing that is late for a good reason may expire before it appears.
	waited := min(r.world.Now()-since, r.patience.length())
	a.waited = max(waited-r.setup.Bound, 0)
	if !r.expiry.mayHaveExpired(a) {
		return false
	}
	r.expiry.excuseAbsence(a)
	return true
}

// mayHaveExpired reports whether the run may pass over a thing that is absent at an age.
func (e *expiry) mayHaveExpired(a age) bool {
	switch {
	case e.strict:
		return false
	case e.isControl: // the time that it was given must have passed
		return a.afterRest || e.overtime.lasted > 0 && a.stated > 0
	case e.followsDefaultRest(a):
		return true
	}
	return e.choosesFaults() && a.hasGrown() && !e.scenario.general // nothing expires in a bundled scenario
}

func (e *expiry) followsDefaultRest(a age) bool { return a.afterRest && e.setup.Rest == 0 }

// excuseAbsence counts the first absence that the run passes over.
func (e *expiry) excuseAbsence(a age) {
	if e.excused.used {
		return
	}
	e.excused = excuses{used: true, age: a, byRest: e.followsDefaultRest(a)}
	advice := "Faults delay the checks and set clocks wrong, so let things last longer in the test"
	switch {
	case e.excused.byRest:
		advice = "If they must last, set Setup.Rest to how long"
	case e.overtime.lasted > 0 && a.stated == 0:
		advice = `If they must outlast an outage, add "outage" to Setup.With`
	}
	examined := watch.Examined(e.world)
	examined.Count("", evidence.ExcusedExpiry, 1)
	examined.Omit("whether things last for minutes, since some disappear even without a fault. " + advice)
}

func (s *series) needsControl(r *Result) bool {
	return r.run != nil && r.run.expiry.excused.used && !s.upheld && !r.hurried
}

// controlExcuses returns the result that it has got if controls show that things expire.
func (s *series) controlExcuses(r *Result) (*Result, error) {
	// A failure is shrunk and saved with its plan, and a given plan asks for all that its faults do. So a failure can rest
	// only on the excuse for the default rest.
	survivesSaving := r.run.expiry.excused.byRest && r.run.overtime.lasted == 0
	if r.Verdict != checkers.Violated || survivesSaving {
		var err error
		s.upheld, err = s.showsExpiry(r)
		if err != nil {
			return nil, err
		}
	}
	if s.upheld {
		return r, nil
	}
	s.start.strict = true
	return s.begin()
}

// controlFactor is how many times as old things get in a control as in its run. A restart shifts the turns of a job that
// removes what has expired, so without one it may take up to twice as long.
const controlFactor = 2

// showsExpiry reports whether a thing is absent without any fault, and only because of time that Seedbed has added.
func (s *series) showsExpiry(r *Result) (bool, error) {
	r, err := s.earliestAbsence(r)
	if err != nil {
		return false, err
	}
	excused := r.run.expiry.excused
	unasked := min(excused.span+excused.added, sim.MaxTime/4/controlFactor)
	older, err := s.aside(s.latest.controlOf(r, excused.stated+controlFactor*unasked+excused.waited), untilWaited)
	if err != nil || !older.run.expiry.excused.used {
		return false, err
	}
	if excused.byRest && excused.stated == 0 { // the checks before the rest have passed
		return true, nil
	}

	// A bug that needs no fault is no expiry, and neither is a lifetime that is shorter than the test demands.
	asked := s.latest.controlOf(r, excused.stated)
	asked.strict = true
	younger, err := s.aside(asked, untilWaited)
	if err != nil {
		return false, err
	}
	return younger.Verdict != checkers.Violated, nil
}

// earliestAbsence returns the same run with a shorter rest if a thing is absent even then, and otherwise the run that it has
// got. A fault may have lost a thing long before it would have expired.
func (s *series) earliestAbsence(r *Result) (*Result, error) {
	if !r.run.expiry.excused.byRest || r.rest.earlier >= r.rest.lasted {
		return r, nil
	}
	sooner := s.latest.unread()
	sooner.restLimit = r.rest.earlier
	result, err := s.aside(sooner, untilSettled)
	if err != nil || result.run.expiry.excused.used {
		return result, err
	}
	return r, nil
}

// controlOf returns a run without faults in which some time passes after the span, before the check that has missed a thing.
func (a attempt) controlOf(r *Result, length time.Duration) attempt {
	control := a.unread()
	control.isControl, control.around.Sabotage = true, ""
	control.config.Plan, control.config.Steps, control.config.LimitPlan = faults.Plan{}, nil, false
	control.restLimit = noRest
	control.restEvents = max(control.restEvents, restEvents) // things must get older than in a patient run that was cut short

	excused := r.run.expiry.excused
	length = min(length, sim.MaxTime/2)
	switch {
	case length == 0:
	case excused.afterRest:
		control.mustRest, control.restLimit = true, length
	default: // the control has the time of an outage, and does not inject it
		control.config.Plan = faults.Plan{{For: excused.span + length, Fault: faults.Outage{Node: 1, Then: faultkind.Isolate}}}
	}
	if excused.afterRest && r.run.planning.longestValue > 0 { // a cache evicts things by their size
		control.config.Plan = faults.Plan{{Fault: faults.LongValues{Bytes: r.run.planning.longestValue}}}
	}
	return control
}
