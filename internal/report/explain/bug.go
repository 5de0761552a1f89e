package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Suspects returns the steps of a recorded run in which an injected bug may have acted, in order, by the events with
// which they took effect.
func Suspects(r *runner.Result) (events []uint64) {
	for _, s := range newNodeRun(newRun(r)).stepsSince(0) {
		events = append(events, s.Order)
	}
	return events
}

// stepsSince returns the steps from an event until the violation.
func (n *nodeRun) stepsSince(event uint64) []*steps.Step {
	return slices.DeleteFunc(slices.Clone(n.untilViolation()), func(s *steps.Step) bool {
		return s.Order < event || s.Trigger == steps.OnCrash
	})
}

// BugLines returns the steps in which an injected bug has acted. The repaired run is the failing one with the bug taken
// out before the last of its [Suspects] at which that prevents the failure, and that is the first step. If its messages
// don't show the bug, a second step may follow, in which the same node handles the same type of event otherwise because
// of it.
func BugLines(failing, repaired *runner.Result, suspect uint64) []Line {
	n, other := newNodeRun(newRun(failing)), newNodeRun(newRun(repaired))
	since := n.stepsSince(suspect)
	first, later := since[0], since[1:]
	repairedFirst := other.counterpart(n, first)
	lines := []Line{n.lineOf(first, repairedFirst)}
	if repairedFirst == nil || !slices.Equal(messagesOf(repairedFirst), messagesOf(first)) {
		return lines
	}
	for _, s := range later {
		if s.Node != first.Node || !n.hasDistinctTrigger(s) {
			continue
		}
		// Other kinds of step only show the results of the bug.
		if s.Event.Kind != first.Event.Kind || s.Event.Name != first.Event.Name {
			continue
		}
		if len(notesOf(s)) == 0 || slices.Equal(notesOf(s), notesOf(first)) {
			continue
		}
		same := other.counterpart(n, s)
		if same != nil && other.trigger(same) == n.trigger(s) && !slices.Equal(notesOf(same), notesOf(s)) {
			return append(lines, n.lineOf(s, same))
		}
	}
	return lines
}

// messagesOf returns the texts of the messages that a step sends.
func messagesOf(s *steps.Step) (texts []string) {
	for _, e := range s.Events(sim.SendEvent) {
		texts = append(texts, e.Name+" "+e.Detail)
	}
	return texts
}

// hasDistinctTrigger reports whether what began a step tells it from the other steps of its node. Messages without
// content look the same even if they are about different things.
func (n *nodeRun) hasDistinctTrigger(s *steps.Step) bool {
	if s.Trigger == steps.OnDelivery && s.Origin != nil {
		return n.message(n.event(s.Event.Cause)) != n.messages.Kind(s.Event.ID)
	}
	return s.Event.Kind == sim.BootEvent
}

// lineOf returns the line of a step in which two runs differ. Its counterpart in the other run may be nil.
func (n *nodeRun) lineOf(s, counterpart *steps.Step) Line {
	l := n.line(s)
	l.Routine = false
	// Where clients have a part in the protocol, they note their decisions too.
	if n.result.World.Client(s.Node) > 0 && len(notesOf(s)) > 0 {
		l.Brief = n.name(s.Node) + " " + strings.Join(notesOf(s), "; ")
	}
	if counterpart == nil || l.Brief == "" {
		return l
	}
	own := slices.DeleteFunc(notesOf(s), func(note string) bool { return slices.Contains(notesOf(counterpart), note) })
	if len(own) > 0 {
		l.Difference = n.name(s.Node) + " " + strings.Join(own, "; ")
	}
	return l
}

// counterpart returns the step that stands for one of another run, or nil: the same server handles the same type of
// event at nearly the same time. One with the very same message goes first.
func (n *nodeRun) counterpart(other *nodeRun, s *steps.Step) *steps.Step {
	const near = 100 * time.Millisecond
	var alike, same []*steps.Step
	for _, own := range n.Steps {
		if own.Node != s.Node || own.Trigger != s.Trigger || own.Event.Name != s.Event.Name || own.Event.Peer != s.Event.Peer ||
			(own.At-s.At).Abs() > near {
			continue
		}
		alike = append(alike, own)
		if n.trigger(own) == other.trigger(s) {
			same = append(same, own)
		}
	}
	if len(same) > 0 {
		alike = same
	}
	if len(alike) == 0 {
		return nil
	}
	eventsBetween := func(own *steps.Step) uint64 { return max(own.Order, s.Order) - min(own.Order, s.Order) }
	return slices.MinFunc(alike, func(a, b *steps.Step) int {
		return cmp.Or(cmp.Compare((a.At-s.At).Abs(), (b.At-s.At).Abs()), cmp.Compare(eventsBetween(a), eventsBetween(b)))
	})
}

// Instead returns what the correct code does otherwise than a failing run: in place of the [BugLines], of which there
// may be none, and for the clients. If neither differs, it returns the step at which the runs part. No single step
// misses an objective, so for such a failure it compares the figures of the runs.
func Instead(failing, correct *runner.Result, bug []Line) []Line {
	if checkname.Is(failing.Violations[0].Checker, checkname.Objectives) {
		return otherFigures(failing, correct)
	}
	n, other := newNodeRun(newRun(failing)), newNodeRun(newRun(correct))
	var lines []Line
	for _, l := range bug {
		s := n.Of[l.Event]
		same := other.counterpart(n, s)
		if same != nil && cmp.Or(other.brief(same), other.content(same)) != cmp.Or(n.brief(s), n.content(s)) {
			lines = append(lines, other.lineOf(same, s))
		}
	}
	lines = append(lines, other.otherAnswers(n)...)
	if len(lines) > 0 {
		sorted.StableFunc(lines, func(a, b Line) int { return cmp.Compare(a.At, b.At) })
		return lines
	}
	parting := other.firstStepNotIn(n)
	if parting == nil {
		return nil
	}
	return []Line{other.lineOf(parting, nil)}
}

// otherFigures returns a line with the figures of a correct run's sections that differ from those of a failing one.
func otherFigures(failing, correct *runner.Result) []Line {
	failed := make(map[string]string)
	for _, section := range Sections(failing) {
		for _, f := range section.Figures {
			failed[f.Name] = f.Value
		}
	}
	var differences []string
	for _, section := range Sections(correct) {
		for _, f := range section.Figures {
			if value, ok := failed[f.Name]; ok && value != f.Value {
				differences = append(differences, fmt.Sprintf("%s %s in place of %s", f.Name, f.Value, value))
			}
		}
	}
	if len(differences) == 0 {
		return nil
	}
	return []Line{{At: correct.Simulated, Text: "the run has " + sketch.And(differences)}}
}

// otherAnswers returns a line for the first operation that ends otherwise than it does in another run.
func (n *nodeRun) otherAnswers(other *nodeRun) []Line {
	theirs := make(map[int][]history.Operation) // by client
	for _, op := range other.result.World.History().Operations() {
		theirs[op.Client] = append(theirs[op.Client], op)
	}
	for _, op := range n.result.World.History().Operations() {
		left := theirs[op.Client]
		if len(left) == 0 || fmt.Sprint(left[0].Input) != fmt.Sprint(op.Input) {
			theirs[op.Client] = nil // the client has gone another way
			continue
		}
		theirs[op.Client] = left[1:]
		// An operation without an end in the other run was only cut short by the violation.
		if left[0].Returned == 0 || endOf(&left[0]) == endOf(&op) {
			continue
		}
		call, end := n.calls.Events(&op)
		e := cmp.Or(end, call)
		if e != nil {
			return []Line{{At: e.At, Event: e.ID, Text: n.name(e.Node) + " " + endOf(&op)}}
		}
	}
	return nil
}

// endOf says how an operation has ended, in words that follow the name of its client.
func endOf(op *history.Operation) string {
	switch op.Outcome {
	case history.OK:
		return "gets " + models.Describe(op.Input, op.Output)
	case history.Failed:
		return fmt.Sprintf("is refused: %v", op.Input)
	}
	return fmt.Sprintf("gets no answer to %v", op.Input)
}
