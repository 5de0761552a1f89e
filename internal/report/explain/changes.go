package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/record/sketch"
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
	changes := n.changesBetween(before, last.After)
	for i, c := range changes {
		if n.terse && c.New == moment(last.At).String() && last.At > 0 { // such as when a peer was last heard
			changes[i].Old, changes[i].New = "", "now"
		}
	}
	return changes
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

// removeTwins finds the paths that change in just the same way in all lines, as a copy or a cache does. It keeps only the first
// of each such group, and returns the sentence that says so, or "".
func removeTwins(lines []Line) string {
	const fewest = 3
	var all []*Line
	for i := range lines {
		all = append(all, &lines[i])
		for j := range lines[i].Nested {
			all = append(all, &lines[i].Nested[j])
		}
	}
	var paths []string
	histories := make(map[string][]string)
	for i, l := range all {
		for _, c := range l.Changes {
			if histories[c.Path] == nil {
				paths = append(paths, c.Path)
			}
			histories[c.Path] = append(histories[c.Path], fmt.Sprint(i, " ", strings.TrimPrefix(c.Old, "…"), " ", c.New))
		}
	}

	// Two truth values easily change together by chance, and an abridged value may hide a difference.
	isTelling := func(change string) bool {
		return !strings.Contains(change, "…") && !strings.HasSuffix(change, "true") && !strings.HasSuffix(change, "false") &&
			!strings.HasSuffix(change, " now")
	}
	paths = slices.DeleteFunc(paths, func(path string) bool {
		isElement := strings.Contains(path, "[") // its neighbors are alike by nature
		return isElement || len(histories[path]) < fewest || len(prefixWhere(histories[path], isTelling)) < len(histories[path])
	})
	var equations []string
	removed := make(map[string]bool)
	for _, twins := range groupBy(paths, func(a, b string) bool { return slices.Equal(histories[a], histories[b]) }) {
		for _, path := range twins[1:] {
			removed[path] = true
		}
		if len(twins) > 1 {
			equations = append(equations, strings.Join(twins, " = "))
		}
	}
	if equations == nil {
		return ""
	}
	for _, l := range all {
		l.Changes = slices.DeleteFunc(l.Changes, func(c Change) bool { return removed[c.Path] })
	}
	return "These always change together, and the steps name only the first: " + strings.Join(equations, "; ") + "."
}
