package explain

import (
	"cmp"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// states follows the states of the nodes through a run, up to the violation.
type states struct {
	*nodeRun
	nodes   []*biography // in the order of their first steps
	byID    map[sim.NodeID]*biography
	varying map[string]bool // the paths in which something has changed in some node
	changes int
	foreign map[*steps.Step][]sketch.Change // what the test has changed before a printed step
}

// A biography is what has become of one node.
type biography struct {
	id          sim.NodeID
	first, last *sketch.Value
	changedIn   map[string]change // the last change of something at or below a path
	replacedIn  map[string]change // the last that has replaced all at a path
	unprinted   []sketch.Change   // by the test, since its last printed step
	role        string
	down        bool
	printed     bool // some of its steps are
}

// A change says when a part of a state has changed.
type change struct {
	order int // among the changes of all nodes, from 1
	step  int // its number; 0 if that is not printed
}

// lastChange returns that of a part of the last state, or zero.
func (b *biography) lastChange(path string) change {
	last := b.changedIn[path]
	for _, prefix := range sketch.Prefixes(path) {
		if b.replacedIn[prefix].order > last.order {
			last = b.replacedIn[prefix]
		}
	}
	return last
}

func newStates(n *nodeRun) *states {
	st := &states{
		nodeRun: n, byID: make(map[sim.NodeID]*biography),
		varying: make(map[string]bool), foreign: make(map[*steps.Step][]sketch.Change),
	}
	for _, s := range n.untilViolation() {
		st.follow(s)
	}
	if len(n.untilViolation()) == len(n.Steps) {
		for _, b := range st.nodes {
			st.change(b, cmp.Or(n.recording.States[int(b.id)], b.last), 0)
		}
	}
	return st
}

func (st *states) follow(s *steps.Step) {
	b := st.byID[s.Node]
	if b == nil {
		b = &biography{id: s.Node, first: s.After, last: s.After, changedIn: make(map[string]change), replacedIn: make(map[string]change)}
		st.nodes, st.byID[s.Node] = append(st.nodes, b), b
	}
	if s.Before != nil && !s.Drawn {
		changes := sketch.Summary(b.last, s.Before)
		st.change(b, s.Before, 0)
		for _, c := range changes {
			if !st.isShared(b, c.Collection()) {
				b.unprinted = netted(b.unprinted, c)
			}
		}
	}
	st.change(b, s.After, st.numbers[s])
	if st.numbers[s] > 0 && s.Trigger != steps.OnCrash {
		st.foreign[s], b.unprinted = b.unprinted, nil
	}
	b.printed = b.printed || st.numbers[s] > 0
	b.down = s.Trigger == steps.OnCrash
	if b.down {
		b.role = ""
	}
	for _, e := range s.Events(sim.RoleEvent) {
		b.role = ""
		if e.Name != "" {
			b.role = st.note(e) + " (" + st.cite(e) + ")"
		}
	}
}

// change gives a node a new state in a step.
func (st *states) change(b *biography, state *sketch.Value, step int) {
	for _, c := range sketch.Diff(b.last, state) {
		if c.IsStatistic() {
			continue
		}
		st.changes++
		now := change{st.changes, step}
		b.replacedIn[c.Path] = now
		for _, prefix := range sketch.Prefixes(c.Path) {
			b.changedIn[prefix] = now
			st.varying[prefix] = st.varying[prefix] || c.New != nil || c.Path != c.Field
		}
	}
	b.last = state
}

// netted adds a change to earlier ones. If it goes on where one of those has ended, the two become one.
func netted(earlier []sketch.Change, c sketch.Change) []sketch.Change {
	i := slices.IndexFunc(earlier, func(e sketch.Change) bool { return e.Path == c.Path && sketch.Equal(e.New, c.Old) })
	if i < 0 {
		return append(earlier, c)
	}
	earlier[i].New = c.New
	if sketch.Equal(earlier[i].Old, c.New) {
		return slices.Delete(earlier, i, i+1)
	}
	return earlier
}

// isShared reports whether a printed step of another node has given a part of the state the value that it has now.
func (st *states) isShared(b *biography, path string) bool {
	return slices.ContainsFunc(st.nodes, func(other *biography) bool {
		return other != b && other.changedIn[path].step > 0 && sketch.Equal(other.last.At(path), b.last.At(path))
	})
}

// mostFields is how many parts of a state are printed together. Of more, only half as many are.
const mostFields = 64

// fields returns parts of a state as text. Of too many it keeps those that have changed last.
func (st *states) fields(parts []sketch.Item, lastChange func(path string) change) (fields []Field) {
	ranked := slices.Clone(parts)
	sorted.StableFunc(ranked, func(a, b sketch.Item) int { return lastChange(b.Name).order - lastChange(a.Name).order })
	if len(ranked) > mostFields {
		ranked = ranked[:mostFields/2]
	}
	for _, part := range parts {
		if slices.Contains(ranked, part) {
			fields = append(fields, Field{st.printer.Path(part.Name), st.printer.Text(part.Value), lastChange(part.Name).step})
		}
	}
	if len(parts) > len(ranked) {
		fields = append(fields, Field{Name: "and", Value: prose.Count(len(parts)-len(ranked), "more field")})
	}
	return fields
}

// undated is [states.fields] without steps.
func (st *states) undated(parts []sketch.Item) []Field {
	return st.fields(parts, func(string) change { return change{} })
}

// remarks returns further rows for the line of a step: what others have changed, or what has survived a crash.
func (st *states) remarks(s *steps.Step) (text string) {
	foreign := st.changeTexts(st.foreign[s])
	if foreign != nil {
		text = "\nchanged from outside before this step: " + wrapped(foreign, indent)
	}
	if s.Trigger != steps.OnRestart {
		return text
	}
	if s.After != nil && len(s.After.Fields()) == 0 && len(s.Previous.Fields()) > 0 {
		return text + "\nhas none of its fields any more"
	}
	kept := slices.DeleteFunc(sketch.Parts(s.After), func(part sketch.Item) bool {
		return !sketch.Equal(part.Value, s.Previous.At(part.Name)) || sketch.Equal(part.Value, st.byID[s.Node].first.At(part.Name))
	})
	if len(kept) > 0 {
		text += "\nkeeps " + wrapped(st.undated(kept), indent)
	}
	return text
}

func (s State) isEmpty() bool { return s.Fields == nil && s.Notes == nil }

// groupBy returns the classes of elements that are the same, in the order of their first members.
func groupBy[T any](all []T, same func(a, b T) bool) (groups [][]T) {
	for _, element := range all {
		i := slices.IndexFunc(groups, func(group []T) bool { return same(group[0], element) })
		if i < 0 {
			groups = append(groups, []T{element})
		} else {
			groups[i] = append(groups[i], element)
		}
	}
	return groups
}
