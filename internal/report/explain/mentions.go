package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/selection"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// This file tells only the steps that mention a text. It searches all steps, also those that the whole story leaves out.

// legendOfMentions says how many steps mention the text that a reader has asked for.
func (r *run) legendOfMentions(count int) string {
	if count == 0 {
		return fmt.Sprintf("No step before the violation mentions %q.", r.sought)
	}
	return fmt.Sprintf("%q is in %s. Only those are shown, with their causes.", r.sought, prose.LargeCount(count, "step"))
}

// tellMentions tells the steps of nodes. They keep their numbers from the whole story, and have none if that leaves them out.
func (n *nodeRun) tellMentions(all selection.Nodes) *Explanation {
	mentions := selection.Mentioner(n.sought)
	matches := make(map[*steps.Step]bool)
	for _, s := range all.Steps {
		var l Line
		n.printer.InFull(func() {
			l = n.lineWithoutChanges(s)
			l.Changes = n.changesIn([]*steps.Step{s}, 0)
		})
		texts := slices.Concat([]string{l.Text, s.Printed}, prose.Texts(l.Changes))
		if mentions(strings.Join(texts, "\n")) {
			matches[s] = true
		}
	}
	isNeeded := func(sent *sim.TraceEvent) bool { return n.needed[sent.ID] } // the list of faults refers to its step
	story := all.Matching(func(s *steps.Step) bool {
		return matches[s] || len(matches) > 0 && slices.ContainsFunc(s.Events(sim.SendEvent), isNeeded)
	})

	n.printer = new(sketch.Printer) // which abridges nothing, so the text is in sight wherever it was found
	e := &Explanation{Lines: n.lines(story, newStates(n))}
	e.Legend = strings.TrimSpace(n.legendOfMentions(len(matches)) + "\n" + n.legend(story.Steps))
	if n.violation != nil {
		e.Headline, e.finding = n.headline(), n.finding()
	}
	return e
}

// tellMentions tells the actions of a service.
func (t *actionTeller) tellMentions(service *steps.Service) *Explanation {
	mentions := selection.Mentioner(t.sought)
	t.focus.Values = slices.Insert(t.focus.Values, 0, t.sought) // so that a long value is cut around it
	matching := make(map[*steps.Task]bool)
	shown := selection.Matching(service, func(a *steps.Action) bool {
		isSeen := a.Kind != steps.Answers && a.Kind != steps.Returns // the line of a request has its answer
		matches := isSeen && (mentions(a.Content()) || mentions(t.text(a)))
		if matches {
			matching[a.Task] = true
		}
		return matches
	})
	o := newOutline(t, service, shown)
	return &Explanation{Lines: o.lines, Headline: o.headline(), Legend: t.legendOfMentions(len(matching))}
}
