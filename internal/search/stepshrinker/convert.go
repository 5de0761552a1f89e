package stepshrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

// A start is a way to turn a run into a list.
type start struct {
	candidate
	extent steplist.Extent // that a trial needs to show the failure
	until  time.Duration

	advances bool // see [minimizer.advanceLastingFaults]
}

func newStart(plan faults.Plan, steps []steplist.Step, extent steplist.Extent, until time.Duration) start {
	return start{candidate: candidate{plan: plan, steps: steps}, extent: extent, until: until}
}

// starts returns the lists that may have the failure of a run, those with the cheapest trials first. A list must end by
// the time latest.
func (m *minimizer) starts(failed *runner.Result, latest time.Duration) (starts []start) {
	steps := m.observe(failed)
	plan := slices.DeleteFunc(slices.Clone(failed.PlainPlan()), onlyTimesOperations)
	plans := []faults.Plan{without(plan, isStep)}
	// Steps can't stand for a fault that the freedoms lack, nor for a partition that lasts through the recovery.
	lasting := slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool {
		return isStep(faults.KindOf(e.Fault)) && !m.keepsAway(e)
	})
	if stalls(failed) && len(lasting) > len(plans[0]) {
		plans = append(plans, lasting)
	}
	withLinks := without(plan, endsNode)
	if len(withLinks) > len(plans[0]) {
		plans = append(plans, withLinks)
	}
	// Nor can they for a crash that puts off the first start of its node.
	lateStarts := slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool {
		return !endsNode(faults.KindOf(e.Fault)) || e.At > 0
	})
	if len(lateStarts) > 0 && len(lateStarts) < len(plan)-len(withLinks) {
		plans = append(plans, slices.Concat(lateStarts, plans[0]))
	}
	if len(plan) > len(withLinks) {
		plans = append(plans, plan)
	}

	if stalls(failed) {
		starts = startsOfStall(failed, plans, steps, latest)
	} else {
		// At first such a list may go on into the time of the recovery. Mostly it ends much earlier when it is short.
		for _, plan := range plans {
			starts = append(starts, newStart(plan, steps, extentOfList(failed), max(latest, failed.Simulated)))
		}
	}

	faultPhase := before(failed.Span(), steps)
	for _, plan := range plans {
		starts = append(starts, newStart(plan, faultPhase, steplist.WholeRun, latest))
	}
	return slices.DeleteFunc(starts, func(s start) bool { return len(s.steps) > mostSteps })
}

// extentOfList returns how much of a run shows its failure, if its list goes up to the violation.
func extentOfList(failed *runner.Result) steplist.Extent {
	if len(failed.World.Violations()) == 0 {
		return steplist.ListChecked
	}
	return steplist.ListOnly
}

// observe returns the steps of a run, each with its time.
func (m *minimizer) observe(failed *runner.Result) []steplist.Step {
	if failed.Config.Steps != nil {
		return failed.Config.Steps.Steps
	}
	config := m.config
	config.Steps = &steplist.List{Observe: true}
	observed := m.run(config)
	if observed == nil {
		return nil
	}
	return steplist.Timed(conduct.Of(observed.World).Taken())
}

// before returns the steps before the end of the faults, and those that admit later operations.
func before(end time.Duration, steps []steplist.Step) (kept []steplist.Step) {
	for _, s := range steps {
		if s.At < steplist.Time(end) || s.Do == steplist.Operation && s.N != steplist.LastReads {
			s.At = min(s.At, steplist.Time(end))
			kept = append(kept, s)
		}
	}
	return kept
}

// without returns a plan without the entries that inject some kinds of fault.
func without(plan faults.Plan, matches func(kind faultkind.ID) bool) faults.Plan {
	return slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool {
		switch aimed := e.Fault.(type) {
		case faults.Place:
			return matches(faultkind.ID(aimed.Then))
		case faults.Point:
			return matches(faultkind.ID(aimed.Then))
		}
		return matches(faults.KindOf(e.Fault))
	})
}

// onlyTimesOperations reports whether an entry only says when clients send, which a list says itself.
func onlyTimesOperations(e faults.Entry) bool {
	switch f := e.Fault.(type) {
	case faults.Steady:
		return true
	case faults.Cue:
		return !f.Read
	}
	return false
}

func endsNode(kind faultkind.ID) bool {
	return kind == faultkind.Crash || kind == faultkind.Kill || kind == faultkind.CrashLoop || kind == faultkind.ClientCrash
}

// isStep reports whether a kind of fault only decides which steps happen, and when.
func isStep(kind faultkind.ID) bool {
	known, _ := faults.FindKind(kind)
	return endsNode(kind) || kind == faultkind.Pause || kind == faultkind.ClientPause ||
		known.Family == faults.Links && kind != faultkind.Corrupt
}
