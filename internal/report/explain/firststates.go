package explain

import (
	"slices"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// first returns the states after the first starts. Nodes with the same fields share a line for the values that are equal.
func (st *states) first() (all []State) {
	sameName := func(a, b sketch.Item) bool { return a.Name == b.Name }
	for _, alike := range groupBy(st.nodes, func(a, b *biography) bool { return slices.EqualFunc(a.first.Fields(), b.first.Fields(), sameName) }) {
		isCommon := func(f sketch.Item) bool {
			return !slices.ContainsFunc(alike, func(b *biography) bool { return !sketch.Equal(b.first.At(f.Name), f.Value) })
		}
		all = append(all, st.firstOf(alike, alike, isCommon))
		for _, equal := range groupBy(alike, func(a, b *biography) bool { return sketch.Equal(a.first, b.first) }) {
			all = append(all, st.firstOf(equal, alike, func(f sketch.Item) bool { return !isCommon(f) }))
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
		all = append(all, st.name(id)+" = "+id.String())
	}
	if !needed || len(all) < 2 {
		return ""
	}
	return "Node IDs: " + strings.Join(all, ", ") + "."
}

// firstOf returns some fields in which the first states of nodes agree. They are among those that are alike.
func (st *states) firstOf(nodes, alike []*biography, selected func(sketch.Item) bool) State {
	var ids []sim.NodeID
	for _, b := range nodes {
		ids = append(ids, b.id)
	}
	first := nodes[0].first
	parts := slices.DeleteFunc(sketch.Parts(first), func(part sketch.Item) bool {
		isNested := first.Field(part.Name) == nil
		// A zero says something if another node has something else there.
		isNews := len(nodes) < len(alike) || !isNested && !st.terse
		return !selected(part) || part.Value.IsEmpty() && !isNews
	})
	return State{Nodes: st.names(ids), Fields: st.undated(parts)}
}
