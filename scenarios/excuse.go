package scenarios

import (
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// Only the test can excuse a violation. But the search gives some runs minutes of time or long values, for which the test has
// not asked, and a correct system may let things expire or cut values short. So Seedbed's own checks pass over these two
// symptoms in such a run, and go on looking for all others. A control then has the same stress without any fault. If it
// lacks the symptom, a fault was the cause, and the run is made again without the excuse.

// excuses is a set of the two.
type excuses uint8

const (
	expired  excuses = 1 << iota // a thing is absent after minutes
	cutShort                     // a long value was refused, or cut short
)

// ExcusesAbsence reports whether the client may pass over a thing that is absent now. If so, the run counts that.
func (c friendClient) ExcusesAbsence() bool { return c.workload.run.excuseAbsence() }

// ExcusesCut is the same for a long value that was refused or cut short.
func (c friendClient) ExcusesCut() bool { return c.workload.run.excuseCut() }

// IsControl reports whether the run is the control of an excuse.
func (c friendClient) IsControl() bool { return c.workload.run.isControl }

func (r *run) excuseAbsence() bool {
	const omission = "whether things last for minutes, since some disappear even without a fault. "
	switch {
	case r.rest.over && r.setup.Rest == 0:
		return r.grant(expired, evidence.ExcusedExpiry, omission+"If they must last, set Setup.Rest to how long")
	case r.overtime.lasted > 0 && r.isUnasked("outage"):
		return r.grant(expired, evidence.ExcusedExpiry, omission+`If they must outlast an outage, add "outage" to Setup.With`)
	}
	return false
}

func (r *run) excuseCut() bool {
	const omission = "long values, since the system refuses them or cuts them short even without a fault. " +
		`If it must keep them whole, add "longvalues" to Setup.With`
	return r.longestValue > 0 && r.isUnasked("longvalues") && r.grant(cutShort, evidence.ExcusedCuts, omission)
}

// isUnasked reports whether it is only the search that has put a kind of stress into the plan.
func (r *run) isUnasked(kind string) bool {
	isDrawn := r.drawsPlan && r.setup.ownPlan == nil
	return (isDrawn || r.isControl) && !slices.Contains(r.setup.With, kind)
}

// grant reports whether the run may use an excuse, and then counts that.
func (r *run) grant(excuse excuses, counted, omission string) bool {
	if r.strict&excuse != 0 {
		return false
	}
	if r.excused&excuse == 0 {
		r.excused |= excuse
		w := friend.Of(r.world)
		w.Count("", counted, 1)
		w.Omit(omission)
	}
	return true
}

func (s *series) needsControl(r *Result) bool {
	return r.run != nil && r.run.excused&^s.upheld != 0 && !r.hurried
}

// controlExcuses returns the result that it has got if a control needs the same excuses.
func (s *series) controlExcuses(r *Result) (*Result, error) {
	used := r.run.excused
	refuted := used

	// A failure is shrunk and saved with its plan, and a given plan asks for its outage and its long values. So a
	// failure can't rest on an excuse for those.
	needsDrawnPlan := used&cutShort != 0 || r.overtime.lasted > 0
	if r.Verdict != checkers.Violated || !needsDrawnPlan {
		control, err := s.aside(s.controlOf(r), untilWaited)
		if err != nil {
			return nil, err
		}
		refuted = used &^ control.run.excused
	}
	if refuted == 0 {
		s.upheld = used
		return r, nil
	}
	s.start.strict |= refuted
	return s.begin()
}

// controlFactor is how many times as long a control lasts as its run, since things may expire at random times.
const controlFactor = 4

// controlOf returns the run with the long values and the minutes of another, and without any fault.
func (s *series) controlOf(r *Result) attempt {
	control := s.latest.unread()
	control.isControl, control.around.Sabotage = true, ""
	control.config.Plan, control.config.Steps = faults.Plan{}, nil
	control.mustRest = r.rest.began > 0 && r.run.excused&expired != 0
	if !control.mustRest {
		control.restLimit = noRest
	}

	if r.run.longestValue > 0 {
		control.config.Plan = faults.Plan{{Fault: faults.LongValues{Bytes: r.run.longestValue}}}
	}
	if r.overtime.lasted > 0 { // the control has the time of the outage, and does not inject it
		outage, isOutage := r.overtime.entry.Fault.(faults.Outage)
		if !isOutage { // a fault has waited, and any outage lets that time pass
			outage = faults.Outage{Node: 1, Then: "isolate"}
		}
		outage.Events = 0
		withBackoff := r.Simulated - r.rest.lasted
		length := max(controlFactor*min(r.overtime.lasted, sim.MaxTime/controlFactor), withBackoff)
		control.config.Plan = faults.Plan{{At: r.overtime.entry.At, For: length, Fault: outage}}
	}
	return control
}
