package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/sketch"
	"seedbed.example/internal/report/selection"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// maxRoutines is how many of the things that a node keeps doing are printed.
const maxRoutines = 4

// states follows the states of the nodes through a run, up to the violation.
type states struct {
	*nodeRun
	nodes   []*biography // in the order of their first steps
	byID    map[sim.NodeID]*biography
	varying map[string]bool                 // the fields that have changed in some node
	foreign map[*steps.Step][]sketch.Change // what the test has changed before a printed step
}

// A biography is what has become of one node.
type biography struct {
	id          sim.NodeID
	first, last *sketch.Value
	changedIn   map[string]int  // the number of the last step that has changed a field; 0 if that is not printed
	unprinted   []sketch.Change // by the test, since its last printed step
	role        string
	down        bool
	printed     bool // some of its steps are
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
		b = &biography{id: s.Node, first: s.After, last: s.After, changedIn: make(map[string]int)}
		st.nodes, st.byID[s.Node] = append(st.nodes, b), b
	}
	if s.Before != nil && !s.Drawn {
		for _, c := range st.change(b, s.Before, 0) {
			if !st.isShared(b, c.Field) {
				b.unprinted = append(b.unprinted, c)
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

// change gives a node a new state in a step, and returns what differs.
func (st *states) change(b *biography, state *sketch.Value, step int) []sketch.Change {
	changes := sketch.Summary(b.last, state)
	for _, c := range changes {
		b.changedIn[c.Field] = step
		st.varying[c.Field] = st.varying[c.Field] || c.New != nil || c.Path != c.Field
	}
	b.last = state
	return changes
}

// isShared reports whether a printed step of another node has given a field the value that it has now.
func (st *states) isShared(b *biography, field string) bool {
	return slices.ContainsFunc(st.nodes, func(other *biography) bool {
		return other.changedIn[field] > 0 && sketch.Equal(other.last.Field(field), b.last.Field(field))
	})
}

// remarks returns further rows for the line of a step: what others have changed, or what has survived a crash.
func (st *states) remarks(s *steps.Step) (text string) {
	if st.foreign[s] != nil {
		text = "\nchanged from outside before this step: " + wrapped(changeTexts(st.foreign[s]), indent)
	}
	if s.Trigger != steps.OnRestart {
		return text
	}
	if s.After != nil && len(s.After.Fields()) == 0 && len(s.Previous.Fields()) > 0 {
		return text + "\nhas none of its fields any more"
	}
	var kept []Field
	for _, f := range s.After.Fields() {
		if sketch.Equal(f.Value, s.Previous.Field(f.Name)) && !sketch.Equal(f.Value, st.byID[s.Node].first.Field(f.Name)) {
			kept = append(kept, Field{Name: f.Name, Value: f.Value.String()})
		}
	}
	if kept != nil {
		text += "\nkeeps " + wrapped(kept, indent)
	}
	return text
}

// first returns the states after the first starts. Nodes with the same fields share a line for the values that are equal.
func (st *states) first() (all []State) {
	sameName := func(a, b sketch.Item) bool { return a.Name == b.Name }
	for _, alike := range groupBy(st.nodes, func(a, b *biography) bool { return slices.EqualFunc(a.first.Fields(), b.first.Fields(), sameName) }) {
		isCommon := func(f sketch.Item) bool {
			return !slices.ContainsFunc(alike, func(b *biography) bool { return !sketch.Equal(b.first.Field(f.Name), f.Value) })
		}
		all = append(all, st.firstOf(alike, isCommon))
		for _, equal := range groupBy(alike, func(a, b *biography) bool { return sketch.Equal(a.first, b.first) }) {
			all = append(all, st.firstOf(equal, func(f sketch.Item) bool { return !isCommon(f) }))
		}
	}
	return slices.DeleteFunc(all, State.isEmpty)
}

// numbering says which number each server has, if its name does not. Code that indexes a list by it, or makes a ballot of
// it, has only that number.
func (st *states) numbering() string {
	var all []string
	needed := false
	for _, id := range st.result.World.Servers() {
		b := st.byID[id]
		hasFields := b != nil && len(b.first.Fields()) > 0 && !st.recording.Drawn[int(id)]
		needed = needed || hasFields && !strings.HasSuffix(st.name(id), id.String())
		all = append(all, st.name(id)+" is "+id.String())
	}
	if !needed || len(all) < 2 {
		return ""
	}
	return "As a number, " + enumerate(all) + "."
}

// firstOf returns some fields in which the first states of nodes agree.
func (st *states) firstOf(nodes []*biography, selected func(sketch.Item) bool) State {
	var ids []sim.NodeID
	for _, b := range nodes {
		ids = append(ids, b.id)
	}
	state := State{Nodes: st.names(ids)}
	for _, f := range nodes[0].first.Fields() {
		if selected(f) {
			state.Fields = append(state.Fields, Field{Name: f.Name, Value: f.Value.String()})
		}
	}
	return state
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

// last returns the states of the nodes that the violation involves, without the fields that are constants.
func (st *states) last(story *selection.Story) (all []State) {
	for _, b := range st.nodes {
		if !st.isInvolved(b) {
			continue
		}
		state := State{Nodes: st.name(b.id)}
		for _, f := range b.last.Fields() {
			if st.varying[f.Name] {
				state.Fields = append(state.Fields, Field{f.Name, f.Value.String(), b.changedIn[f.Name]})
			}
		}
		switch {
		case b.down && state.Fields != nil:
			state.Nodes += ", before it went down"
		case b.role != "" && !st.recording.Drawn[int(b.id)]:
			state.Notes = append(state.Notes, b.role)
		}
		state.Notes = slices.Concat(state.Notes, st.status(b), st.routines(b.id, story.Routines))
		all = append(all, state)
	}
	return slices.DeleteFunc(all, State.isEmpty)
}

// isInvolved reports whether the violation is about a node. An assertion or a check may look at any of them.
func (st *states) isInvolved(b *biography) bool {
	switch {
	case st.recording.Finding.Nodes != nil:
		return slices.Contains(st.recording.Finding.Nodes, int(b.id))
	case st.violation.Checker == "panic" && st.asserter() != 0:
		return b.id == st.asserter()
	}
	return b.printed || st.violatingStep() == nil
}

// status returns what the method Status of a node has last said, unless the report has that elsewhere.
func (st *states) status(b *biography) []string {
	if b.down || st.stalled() || len(b.last.Fields()) == 1 && b.last.Field("status") != nil || st.recording.Drawn[int(b.id)] {
		return nil
	}
	end := st.end
	for st.Of[end+1] != nil && st.Of[end+1] == st.Of[end] { // a handler goes on after its assertion has failed
		end++
	}
	for _, s := range slices.Backward(st.result.World.Trace().Statuses) {
		if s.Node == b.id && s.Event <= end {
			return []string{"status: " + sketch.Abridge(s.Text, maxProse)}
		}
	}
	return nil
}

// routines says what a node keeps doing, by the last time that it did so.
func (st *states) routines(node sim.NodeID, all []selection.Routine) (notes []string) {
	for _, r := range all {
		if r.Last.Node != node {
			continue
		}
		text := withActs(r.Last, st.trigger(r.Last), st.acts(r.Last, st.receiver))
		text = strings.TrimPrefix(text, st.name(node)+" ")
		changes := changesBetween(r.Last.Previous, r.Last.After)
		switch {
		case changes != nil:
			text += "; " + oneLine(wrapped(changes, ""))
		case r.Last.Trigger == steps.OnDelivery && r.Last.Acts == nil:
			text += ", and does nothing"
		}
		notes = append(notes, fmt.Sprintf("%d times since %v, most recently: %s", r.Times, r.First.At.Round(time.Millisecond), text))
	}
	if len(notes) > maxRoutines+1 {
		notes = append(notes[:maxRoutines], fmt.Sprintf("and %d other steps, less often", len(notes)-maxRoutines))
	}
	return notes
}
