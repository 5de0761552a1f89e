package whatif

import (
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// recordInTime is recordChange for a run whose crashes and restarts keep their times. A list has only their order, and
// after a change, a step before them may wait for seconds. None overtakes the step with the ID added, unless that is 0.
func (s *Session) recordInTime(ctx context.Context, before *runner.Result, config runner.Config, added int) (*runner.Result, error) {
	changed, err := s.recordChange(ctx, before, config)
	if err != nil {
		return nil, err
	}
	for _, old := range crashesAndRestarts(before) {
		l := newEditor(changed)
		if !l.keepTime(old, added) {
			continue
		}
		config.Steps = changed.Config.Steps.With(l.steps)
		changed, err = s.recordChange(ctx, changed, config)
		if err != nil {
			return nil, err
		}
	}
	return changed, nil
}

// keepDelays returns the steps of a changed list, in which the late messages of the run before arrive no earlier than they did,
// except for that of the edit. A message is often late only because it follows a timer, which a change may stop.
func keepDelays(before *runner.Result, steps []steplist.Step, e edit) []steplist.Step {
	steps = slices.Clone(steps)
	l := newEditor(before)
	for _, m := range conduct.Of(before.World).Account().Mishaps {
		isLate := m.Kind == steplist.Delay || m.Kind == steplist.Pause
		old, hasArrived := l.takenAs(m.Delivery)
		i := slices.IndexFunc(steps, func(s steplist.Step) bool { return s.ID == old.ID })
		if isLate && hasArrived && i >= 0 && m.Event != e.Event {
			steps[i].At = steplist.Time(old.Time)
		}
	}
	return steps
}

func endsOrStarts(s steplist.Step) bool { return s.Do.EndsNode() || s.Do == steplist.Restart }

func crashesAndRestarts(r *runner.Result) []steplist.Taken {
	return slices.DeleteFunc(slices.Clone(conduct.Of(r.World).Taken()), func(t steplist.Taken) bool { return !endsOrStarts(t.Step) })
}

// keepTime moves a step to the time that it had in another run, and reports whether that has changed the list.
func (l *editor) keepTime(old steplist.Taken, added int) bool {
	now, isTaken := l.takenAs(old.Step)
	if !isTaken || now.Time == old.Time || old.Within != "" { // that crash belongs to the step before it
		return false
	}
	after := 0
	for _, s := range l.steps {
		if s.ID == old.ID {
			break
		}
		t, isTaken := l.takenAs(s)
		mustPrecede := s.ID == added || s.Node == old.Node && endsOrStarts(s)
		if mustPrecede || isTaken && t.Time <= old.Time {
			after = s.ID
		}
	}
	now.At = steplist.Time(old.Time)
	l.delete(old.ID)
	l.insert(after, now.Step)
	return true
}

// takenAs returns what has become of a step of another run.
func (l *editor) takenAs(step steplist.Step) (_ steplist.Taken, isTaken bool) {
	for _, t := range l.taken {
		if t.ID == step.ID && t.Do == step.Do && t.Node == step.Node {
			return t, true
		}
	}
	return steplist.Taken{}, false
}

// sideEffects names the crashes and restarts that an edit has moved, and the other faults that it has prevented.
func (s *Session) sideEffects(ctx context.Context, before, changed *runner.Result, e edit) (all []string) {
	for _, old := range crashesAndRestarts(before) {
		l := newEditor(changed)
		what := fmt.Sprintf("the %s of %s at %v", old.Do, before.World.Name(sim.NodeID(old.Node)), old.Time.Round(time.Microsecond))
		now, isTaken := l.takenAs(old.Step)
		isListed := slices.ContainsFunc(l.steps, func(s steplist.Step) bool { return s.ID == old.ID && s.Do == old.Do })
		switch {
		case isTaken && now.Time != old.Time:
			all = append(all, fmt.Sprint(what, " moves to ", now.Time.Round(time.Microsecond)))
		case !isTaken && isListed && old.Do.EndsNode():
			all = append(all, what+" no longer happens")
		}
	}
	for _, f := range messageFaults(before, s.causes(ctx)) {
		isSame := func(m steplist.Mishap) bool {
			return m.Kind == f.mishap.Kind && m.Delivery.Sending() == f.mishap.Delivery.Sending()
		}
		if f.Event != e.Event && !slices.ContainsFunc(conduct.Of(changed.World).Account().Mishaps, isSame) {
			all = append(all, f.Text+" no longer happens")
		}
	}
	return all
}
