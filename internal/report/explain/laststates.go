package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/selection"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// maxRoutines is how many of the things that a node keeps doing are printed.
const maxRoutines = 4

// last returns the states of the nodes that the violation involves, without the fields that are constants.
func (st *states) last(story *selection.Story) (all []State) {
	for _, b := range st.nodes {
		if !st.isInvolved(b) {
			continue
		}
		varying := slices.DeleteFunc(sketch.Parts(b.last), func(part sketch.Item) bool {
			// A restart replaces the whole of a library, and most of it is the same as before.
			replaced := b.lastChange(part.Name).order > 0 && !sketch.Equal(part.Value, b.first.At(part.Name))
			return !st.varying[part.Name] && !replaced
		})
		state := State{Nodes: st.name(b.id), Fields: st.fields(varying, b.lastChange)}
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
	case checkname.Is(st.violation.Checker, checkname.Panic) && st.asserter() != 0:
		return b.id == st.asserter()
	}
	return b.printed || st.violatingStep() == nil
}

// status returns what the method Status of a node has last said, unless the report has that elsewhere.
func (st *states) status(b *biography) []string {
	if b.down || st.stalled() || st.recording.Summarized[int(b.id)] || st.recording.Drawn[int(b.id)] {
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
		changes := st.changesBetween(r.Last.Previous, r.Last.After)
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
