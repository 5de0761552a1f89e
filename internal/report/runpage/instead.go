package runpage

import (
	"fmt"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// instead returns what a correct run does otherwise, if it holds where the other one fails.
func instead(failing, correct *runner.Result, bug []explain.Line) []explain.Line {
	if failing.Verdict != checkers.Violated || correct.Verdict != checkers.Holds {
		return nil
	}
	lines := explain.Instead(failing, correct, bug)
	late, ok := lateAcknowledgement(failing, correct)
	if !ok {
		return lines
	}
	// The answer that was wrong is the same in both runs, so another answer that differs is beside the point.
	calls, events := steps.CallsOf(correct.World), correct.World.Trace().Events
	isAnswer := func(l explain.Line) bool { return l.Event != 0 && calls.Operation(&events[l.Event-1]) != nil }
	return append(slices.DeleteFunc(lines, isAnswer), late)
}

// lateAcknowledgement explains a correct run that gives the very answer which is wrong in the failing one. It returns the line of
// an operation that the answer contradicts, and which only in the failing run has returned before the answer was asked for.
func lateAcknowledgement(failing, correct *runner.Result) (explain.Line, bool) {
	example := failing.Violations[0].Counterexample
	if example == nil {
		return explain.Line{}, false
	}
	wrong := example.Unexplained
	allowed := answeredAlike(wrong, failing, correct)
	if allowed == nil {
		return explain.Line{}, false
	}
	w := correct.World
	for _, earlier := range example.Operations {
		late := answeredAlike(earlier, failing, correct)
		if late == nil || earlier.Returned > wrong.Invoked || late.Returned < allowed.Invoked {
			continue
		}
		call, _ := steps.CallsOf(w).Events(allowed)
		_, end := steps.CallsOf(w).Events(late)
		if call == nil || end == nil {
			continue
		}
		text := fmt.Sprintf("%s's %v is acknowledged. That is after %s's %v has begun, so %s is allowed",
			w.Name(end.Node), late.Input, w.Name(call.Node), allowed.Input, models.Describe(allowed.Input, allowed.Output))
		return explain.Line{At: end.At, Event: end.ID, Text: text}, true
	}
	return explain.Line{}, false
}

// answeredAlike returns the operation of another run that stands for a successful one of the first: its client sends it in the
// same place, and gets the same answer. It returns nil if there is none.
func answeredAlike(op history.Operation, first, other *runner.Result) *history.Operation {
	ofClient := func(r *runner.Result) []history.Operation {
		isOfOther := func(o history.Operation) bool { return o.Client != op.Client }
		return slices.DeleteFunc(slices.Clone(r.World.History().Operations()), isOfOther)
	}
	place := slices.IndexFunc(ofClient(first), func(o history.Operation) bool { return o.Invoked == op.Invoked })
	candidates := ofClient(other)
	if op.Outcome != history.OK || place < 0 || place >= len(candidates) {
		return nil
	}
	same := &candidates[place]
	if same.Outcome != history.OK || models.Describe(same.Input, same.Output) != models.Describe(op.Input, op.Output) {
		return nil
	}
	return same
}

// nameFinalCheck adds to the lines that tell of some operations that these belong to the final check.
func nameFinalCheck(lines []explain.Line, r *runner.Result, final []history.Operation) {
	calls := steps.CallsOf(r.World)
	for i := range final {
		_, end := calls.Events(&final[i])
		for j := range lines {
			if end != nil && lines[j].Event == end.ID {
				lines[j].Text += ", in the final check after the faults"
			}
		}
	}
}
