package explain

import (
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
)

// changesIn returns what one of the printed steps changes in the state of its node.
//
// A library often leaves work for itself in a queue, and does it at once. So in a terse story the steps with one number have
// their net changes, at the last of them.
func (n *nodeRun) changesIn(printed []*steps.Step, i int) []Change {
	last := printed[i]
	continues := func(i int) bool {
		if !n.terse || i == 0 || i == len(printed) {
			return false
		}
		s, previous := printed[i], printed[i-1]
		return n.numbers[s] > 0 && n.numbers[s] == n.numbers[previous] && s.Node == previous.Node && s.Previous == previous.After
	}
	if continues(i + 1) {
		return nil
	}
	for continues(i) {
		i--
	}
	first := printed[i]
	before := first.Before
	switch first.Trigger {
	case steps.OnRestart:
		before = first.Previous
	case steps.OnStart:
		before = first.After
	}
	return n.changesBetween(before, last.After)
}

func (n *nodeRun) changesBetween(before, after *sketch.Value) []Change {
	if len(after.Fields()) == 0 {
		return nil
	}
	if n.terse {
		return n.changeTexts(sketch.TerseSummary(before, after))
	}
	return n.changeTexts(sketch.Summary(before, after))
}

// changeTexts returns changes as text. Of very many, each collection keeps its first ones.
func (n *nodeRun) changeTexts(all []sketch.Change) (changes []Change) {
	if slices.ContainsFunc(all, sketch.Change.IsStatistic) {
		n.hasStatistics = true
		all = slices.DeleteFunc(slices.Clone(all), sketch.Change.IsStatistic)
	}
	for len(all) > 0 {
		group := prefixWhere(all, func(c sketch.Change) bool { return c.Collection() == all[0].Collection() })
		for _, c := range group[:min(len(group), maxParts)] {
			before, after := n.printer.Change(c)
			changes = append(changes, Change{n.printer.Path(c.Path), before, after})
		}
		if len(group) > maxParts {
			path := n.printer.Path(all[0].Collection() + "[…]")
			changes = append(changes, Change{Path: path, New: prose.Count(len(group)-maxParts, "more change")})
		}
		all = all[len(group):]
	}
	return changes
}
