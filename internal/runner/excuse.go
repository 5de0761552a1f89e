package runner

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/faults"
	"seedbed.example/internal/watch"
	"seedbed.example/internal/watch/evidence"
	"seedbed.example/sim"
)

// Only the test can excuse a violation. But the search gives some runs minutes of time for which the test has not asked, and
// a correct system may let things expire. So Seedbed's own checks pass over a thing that is absent in such a run, and go on
// looking for all other symptoms. A control then lets things get about as old without any fault. If none is absent there, a
// fault was the cause, and the run is made again without the excuse.

// excuses describes the first absence that a run has passed over. The later ones are of older things.
type excuses struct {
	used      bool
	age       time.Duration // that no thing has exceeded by then
	afterRest bool          // otherwise it has followed an outage
}

// ExcusesAbsence reports whether the client may pass over a thing that is absent now. If so, the run counts that.
func (c *Client) ExcusesAbsence() bool { return c.workload.run.excuseAbsence() }

func (r *run) excuseAbsence() bool {
	var advice string
	switch {
	case r.strict:
		return false
	case r.rest.over && r.setup.Rest == 0:
		advice = "If they must last, set Setup.Rest to how long"
	case r.hasUnaskedOutage():
		advice = `If they must outlast an outage, add "outage" to Setup.With`
	default:
		return false
	}
	if !r.excused.used {
		r.excused = excuses{used: true, age: r.world.Now() - r.origin, afterRest: r.rest.over && r.setup.Rest == 0}
		w := r.world
		watch.Examined(w).Count("", evidence.ExcusedExpiry, 1)
		watch.Examined(w).Omit("whether things last for minutes, since some disappear even without a fault. " + advice)
	}
	return true
}

// hasUnaskedOutage reports whether it is only the search that has made the fault phase last for minutes.
func (r *run) hasUnaskedOutage() bool {
	isDrawn := r.drawsPlan && r.setup.ownPlan == nil
	return r.overtime.lasted > 0 && (isDrawn || r.isControl) && !slices.Contains(r.setup.With, "outage")
}

func (s *series) needsControl(r *Result) bool {
	return r.run != nil && r.run.excused.used && !s.upheld && !r.hurried
}

// controlExcuses returns the result that it has got if a control needs the excuse too.
func (s *series) controlExcuses(r *Result) (*Result, error) {
	// A failure is shrunk and saved with its plan, and a given plan asks for its outage. So a failure can't rest on an
	// excuse for that.
	if r.Verdict != checkers.Violated || r.overtime.lasted == 0 {
		earliest, err := s.earliestAbsence(r)
		if err != nil {
			return nil, err
		}
		control, err := s.aside(s.controlOf(earliest), untilWaited)
		if err != nil {
			return nil, err
		}
		s.upheld = control.run.excused.used
	}
	if s.upheld {
		return r, nil
	}
	s.start.strict = true
	return s.begin()
}

// earliestAbsence returns the same run with a shorter rest if a thing is absent even then, and otherwise the run that it has
// got. A fault may have lost a thing long before it would have expired.
func (s *series) earliestAbsence(r *Result) (*Result, error) {
	// A wrong wall clock makes things seem minutes older, which only the whole rest leaves room for.
	hadWrongClock := r.run.HasInjected("clockjump", "clockoffset", "clockfreeze")
	if !r.run.excused.afterRest || r.rest.earlier >= r.rest.lasted || hadWrongClock {
		return r, nil
	}
	sooner := s.latest.unread()
	sooner.restLimit = r.rest.earlier
	result, err := s.aside(sooner, untilSettled)
	if err != nil || result.run.excused.used {
		return result, err
	}
	return r, nil
}

// controlFactor is how many times as old things get in a control as in its run. A restart shifts the turns of a job that
// removes what has expired, so without one it may take up to twice as long.
const controlFactor = 2

// controlOf returns the run that has the minutes of another, and no fault.
func (s *series) controlOf(r *Result) attempt {
	control := s.latest.unread()
	control.isControl, control.around.Sabotage = true, ""
	control.config.Plan, control.config.Steps = faults.Plan{}, nil
	control.restEvents = max(control.restEvents, restEvents) // things must get older than in a patient run that was cut short

	if r.run.excused.afterRest {
		control.mustRest = true
		control.restLimit = controlFactor * min(r.run.excused.age, sim.MaxTime/2/controlFactor)
		if r.run.longestValue > 0 { // a cache evicts things by their size
			control.config.Plan = faults.Plan{{Fault: faults.LongValues{Bytes: r.run.longestValue}}}
		}
		return control
	}

	// The control has the time of the outage, and does not inject it.
	outage, isOutage := r.overtime.entry.Fault.(faults.Outage)
	if !isOutage { // a fault has waited, and any outage lets that time pass
		outage = faults.Outage{Node: 1, Then: "isolate"}
	}
	outage.Events = 0
	withBackoff := r.Simulated - r.rest.lasted
	length := max(controlFactor*min(r.overtime.lasted, sim.MaxTime/controlFactor), withBackoff)
	control.config.Plan = faults.Plan{{At: r.overtime.entry.At, For: length, Fault: outage}}
	control.restLimit = noRest
	return control
}
