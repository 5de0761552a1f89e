package shrinker

import (
	"context"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

// A cause says what a shrunk failure needs. Plans are a poor guide to that: a partition, a pause, and even a crash may
// all serve only to keep one message away. So it is read from the list of steps, if there is one.
type cause struct {
	families string // of the faults that do more than to reorder steps, sorted and joined
	timing   bool   // there are none of those, but something must be lost, late or repeated

	// lateStart says that the timing is a node which is down from the beginning. The bug may need only its silence, or
	// that it is down, as after any crash.
	lateStart bool
}

// fits reports whether two failures may have the same cause.
func (c cause) fits(other cause) bool {
	isCrash := func(a, b cause) bool { return a.lateStart && b.families == faults.Machines }
	return c.families == other.families && c.timing == other.timing || isCrash(c, other) || isCrash(other, c)
}

// orderKinds are the kinds of fault that only decide the order of steps, besides most of those of links.
var orderKinds = []faultkind.ID{
	faultkind.Pause, faultkind.ClientPause, faultkind.Preempt, faultkind.Slow, faultkind.DiskSlow, faultkind.DiskHang,
}

func onlyReorders(kind faults.Kind) bool {
	id := faultkind.ID(kind.ID)
	return kind.Family == faults.Links && id != faultkind.Corrupt || slices.Contains(orderKinds, id)
}

// putsOffStart reports whether an entry crashes nodes before they have started, so that they lose nothing.
func putsOffStart(r *runner.Result, e faults.Entry) bool {
	return faults.KindOf(e.Fault) == faultkind.Crash && r.Timed(e).At == 0
}

// causeOf returns the cause of a shrunk failure.
func (s Shrink) causeOf(ctx context.Context, shrunk *runner.Result) cause {
	told := shrunk.Listed()
	list := told.Config.Steps

	var families []string
	timing, lateStart := false, false
	for _, e := range told.Plan {
		kind := kindOf(e)
		switch {
		case slices.Contains(faultkind.Names(faultkind.Steady, faultkind.Cue, faultkind.HotKey, faultkind.Audit), kind.ID): // these are no faults
		case list != nil && onlyReorders(kind):
			timing = true
		case list != nil && putsOffStart(told, e):
			timing, lateStart = true, true
		default:
			families = append(families, kind.Family)
		}
	}
	if list == nil {
		return causeWith(families)
	}

	if slices.ContainsFunc(list.Steps, isCrash) {
		// Without its crash the node is only silent for that time, if the setup allows it.
		if s.failsWithout(ctx, told, isCrashOrRestart, nil) {
			timing = true
		} else {
			families = append(families, "machines")
		}
	}
	if len(families) > 0 {
		return causeWith(families)
	}
	return cause{timing: timing || !s.failsWithout(ctx, told, isMishap, steplist.Implicit), lateStart: lateStart}
}

func causeWith(families []string) cause {
	sorted.Strings(families)
	return cause{families: strings.Join(slices.Compact(families), " ")}
}

func isCrash(s steplist.Step) bool { return s.Do.EndsNode() }

func isCrashOrRestart(s steplist.Step) bool { return isCrash(s) || s.Do == steplist.Restart }

func isMishap(s steplist.Step) bool { return s.Again || s.Do == steplist.Drop }

// failsWithout reports whether a list still has its symptom without some steps, and without some [steplist.Implicit] kinds
// of fault.
func (s Shrink) failsWithout(ctx context.Context, listed *runner.Result, deleted func(steplist.Step) bool, kinds []string) bool {
	config := listed.Config
	config.Steps = config.Steps.With(slices.DeleteFunc(slices.Clone(config.Steps.Steps), deleted))
	config.Steps.Without = kinds
	result, err := s.executor().Try(ctx, config)
	if err != nil || result.Verdict != checkers.Violated {
		return false
	}
	return SymptomOf(&result.Violations[0]) == SymptomOf(&listed.Violations[0])
}
