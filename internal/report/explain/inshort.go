package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/runner"
	"seedbed.example/sim"
)

const (
	// A story of more than longStory steps is worth a short form, which has at most shortSteps of them.
	longStory  = 25
	shortSteps = 14
)

// InShort returns the short form of a long explanation of a run, and "" for any other. As on a page, it keeps the faults and
// what the nodes decide. Its steps have the numbers that they have in the whole story.
func (e *Explanation) InShort(result *runner.Result) string {
	r := newRun(result)
	isLong := slices.ContainsFunc(e.Lines, func(l Line) bool { return l.Step > longStory })
	if !isLong || isService(r) || r.violation == nil {
		return ""
	}
	lines := newNodeRun(r).shortLines(e.Lines[:len(e.Lines)-1]) // the last repeats the violation
	lines, cut := withoutFirstSteps(lines, shortSteps)

	var b strings.Builder
	if cut > 0 {
		fmt.Fprintf(&b, "(This leaves out %s at the beginning.)\n", prose.Count(cut, "such step"))
	}
	for i := range lines {
		e.writeLine(&b, &lines[i], "")
	}
	return Fold(b.String())
}

// shortLines returns the faults of a story, and the gist of its decisive steps.
func (n *nodeRun) shortLines(story []Line) (short []Line) {
	byEvent := make(map[uint64]*steps.Step)
	for _, s := range n.Steps {
		byEvent[s.Event.ID] = s
	}
	for _, l := range story {
		s := byEvent[l.Event]
		switch {
		case s == nil || l.Step == 0 && s.Trigger != steps.OnStart: // a fault or a remark
		case l.Violation || l.Mark != "" || isDecisive(s):
			l.Text = n.gist(s)
		default:
			continue
		}
		short = append(short, Line{At: l.At, Text: l.Text, Violation: l.Violation, Step: l.Step, Mark: l.Mark})
	}
	return short
}

// isDecisive reports whether a node crashes or restarts in a step, says what it does, or ends an operation.
func isDecisive(s *steps.Step) bool {
	return s.Trigger == steps.OnCrash || s.Trigger == steps.OnRestart || len(notesOf(s)) > 0 || s.Has(sim.ReturnEvent)
}

// namedMessage matches the beginning of a mishap that goes on with the name of a message.
var namedMessage = regexp.MustCompile(`^(its|the) `)

// gist is [nodeRun.brief] for any node. The notes of a user's node need not continue a sentence, so they follow a colon.
func (n *nodeRun) gist(s *steps.Step) string {
	var acts []string
	for _, e := range s.Events(sim.NoteEvent, sim.RoleEvent, sim.ReturnEvent) {
		switch {
		case e.Kind == sim.ReturnEvent:
			acts = append(acts, n.outcome(e))
		case e.Detail != "":
			acts = append(acts, oneLine(e.Detail))
		}
	}
	text := n.name(s.Node) + ": " + strings.Join(acts, "; ")
	switch {
	case s.Trigger == steps.OnCrash:
		return n.content(s)
	case len(acts) == 0:
		text = n.outline(s)
	case s.Trigger == steps.OnRestart:
		text = n.name(s.Node) + " restarts: " + strings.Join(acts, "; ")
	}
	for _, mishap := range n.mishaps(s) {
		// The name of a user's message need not be a noun in the singular.
		text += "; " + namedMessage.ReplaceAllString(mishap, "$1 message ")
	}
	return text
}

// withoutFirstSteps removes the earliest steps until at most so many are left, and returns how many it has removed. Faults
// and the steps that are marked as causes stay.
func withoutFirstSteps(lines []Line, most int) (rest []Line, cut int) {
	isOptional := func(l Line) bool { return l.Step > 0 && l.Mark == "" && !l.Violation }
	excess := -most
	for _, l := range lines {
		if l.Step > 0 {
			excess++
		}
	}
	for _, l := range lines {
		if cut < excess && isOptional(l) {
			cut++
		} else {
			rest = append(rest, l)
		}
	}
	return rest, cut
}
