package selection

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// often is from how many steps of one shape on they count as repetitions.
const often = 5

// A shape is what the repetitions of a step have in common.
type shape struct {
	node    sim.NodeID
	outline string // what begins it and what it does, without contents and numbers
	changes string // the parts of the state, and how they move
	// ticks is set if it changes nothing but times and counters, and goes back to a timer and not to a request. So it is
	// for the retries of a client, and for crashes that lose nothing.
	ticks bool
}

func shapesOf(all []*steps.Step) map[*steps.Step]shape {
	shapes := make(map[*steps.Step]shape, len(all))
	requested := make(stepSet)
	for _, s := range all {
		requested[s] = s.Client || s.Trigger == steps.OnCall || s.Trigger == steps.OnDelivery && requested[s.Origin]
		changes, onlyMoves := changesOf(s)
		retries := s.Client && changes == "" && !s.Has(sim.NoteEvent)
		ticks := !hasEffect(s) || onlyMoves && !isEventful(s) && (!requested[s] || retries)
		shapes[s] = shape{s.Node, outlineOf(s), changes, ticks}
	}
	return shapes
}

func outlineOf(s *steps.Step) string {
	var b strings.Builder
	fmt.Fprintln(&b, s.Trigger, s.Event.Name, s.Kind, s.Event.Peer, s.Timer.Name, s.Duplicate)
	for _, act := range s.Acts {
		e := act.Event
		switch {
		case e == nil:
			// A callback with other arguments is no repetition, since the test may remember each.
			fmt.Fprintln(&b, act.Report.Sequence, act.Report.Callback, act.Report.Arguments)
		case e.Kind == sim.NoteEvent || e.Kind == sim.RoleEvent:
			fmt.Fprintln(&b, withoutDigits(e.Detail))
		case e.Kind == sim.InvokeEvent:
			fmt.Fprintln(&b, e.Kind)
		default:
			fmt.Fprintln(&b, e.Kind, e.Name, act.Kind, e.Peer)
		}
	}
	return b.String()
}

func withoutDigits(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}

// changesOf describes the changes of a step, and reports whether all of them only move a number or a time.
func changesOf(s *steps.Step) (text string, onlyMoves bool) {
	// A counter that moves by another amount is news. Of a timestamp, only the direction is.
	const largestCount = 100_000
	var b strings.Builder
	for _, c := range sketch.Diff(cmp.Or(s.Before, s.Previous), s.After) {
		if c.Again {
			continue
		}
		by, moves := c.Moves()
		if !moves {
			return "", false
		}
		fmt.Fprintln(&b, c.Path, max(-largestCount, min(by, largestCount)))
	}
	return b.String(), true
}

// periodic finds the series of steps that tick in the same way while nothing else happens to their node. It marks all but
// the first of each as repeated, and but the last if they have an effect.
func (n Nodes) periodic(shapes map[*steps.Step]shape, repeated stepSet) (all [][]*steps.Step) {
	type key struct {
		shape
		period int
	}
	frequency := make(map[shape]int)
	for _, s := range n.Steps {
		frequency[shapes[s]]++
	}
	// A list is long if the Setup forces steps into it. In a short one, a step is there because the failure needs it.
	forced := count(n.Steps, func(s *steps.Step) bool { return n.isListed(s) && mayMatter(s) }) > shortStory
	periods := make(map[sim.NodeID]int)
	series := make(map[key][]*steps.Step)
	for _, s := range n.Steps {
		switch {
		case !shapes[s].ticks, hasEffect(s) && frequency[shapes[s]] < often:
			periods[s.Node]++
		case n.isForced(s): // see [Nodes.forced]
		case !n.isListed(s) || forced && !hasEffect(s):
			k := key{shapes[s], periods[s.Node]}
			series[k] = append(series[k], s)
		}
	}
	for _, alike := range series {
		if len(alike) < often {
			continue
		}
		for _, s := range alike[1:] {
			repeated[s] = true
		}
		last := alike[len(alike)-1]
		repeated[last] = !hasEffect(last)
		all = append(all, alike)
	}
	return all
}

// isForced reports whether a step is in a list only because its run has no fault that could leave it out.
func (n Nodes) isForced(s *steps.Step) bool {
	switch {
	case !n.isListed(s) || s.Duplicate:
		return false
	case s.Client: // it keeps retrying while the servers recover
		return isOpaque(s) && !isEventful(s) && !n.Free.ClientPause && n.Free.Forces(steplist.Deliver)
	case s.Trigger == steps.OnTimer:
		return n.Free.Forces(steplist.Timer) || slices.Contains(n.Punctual, int(s.Node))
	default:
		return s.Trigger == steps.OnDelivery && n.Free.Forces(steplist.Deliver)
	}
}

// forced is like periodic for the steps that were forced into a list, of which no experiment has shown that they matter. Each
// that ticks is printed once, and again only if it receives something else.
func (n Nodes) forced(shapes map[*steps.Step]shape, repeated stepSet) (all [][]*steps.Step) {
	type key struct {
		shape
		received string
	}
	series := make(map[key][]*steps.Step)
	for _, s := range n.Steps {
		if !n.isForced(s) || !shapes[s].ticks {
			continue
		}
		k := key{shape: shapes[s]}
		if s.Sending != nil && (s.Client || !hasEffect(s)) { // to ignore this very message can be the bug
			k.received = s.Sending.Detail
		}
		series[k] = append(series[k], s)
	}
	for _, alike := range series {
		if hasEffect(alike[0]) && !alike[0].Client && len(alike) < often {
			continue
		}
		for _, s := range alike[1:] {
			repeated[s] = true
		}
		all = append(all, alike)
	}
	return all
}

// A Fold stands for the repetitions that follow a printed step.
type Fold struct {
	Times int
	Last  *steps.Step
}

// addFolds counts the steps of a series that are not shown, each for the last one before it that is.
func (story *Story) addFolds(alike []*steps.Step, shown stepSet) {
	var printed *steps.Step
	for _, s := range alike {
		if shown[s] {
			printed = s
		} else if printed != nil {
			story.Folds[printed] = Fold{story.Folds[printed].Times + 1, s}
		}
	}
}

// A Routine is a step that a node keeps making until the end of a run.
type Routine struct {
	Times       int
	First, Last *steps.Step
}

// routines finds what nodes keep doing while the run stalls, the most frequent first. That may be a whole election or a
// crash, but it leads nowhere, so all but the first rounds are marked as repeated.
func (n Nodes) routines(shapes map[*steps.Step]shape, repeated stepSet) (all []Routine) {
	const rounds = 2
	series := make(map[shape][]*steps.Step)
	for _, s := range n.Steps {
		if s.At >= n.Stall.From && !n.isListed(s) && (hasEffect(s) || mayMatter(s)) {
			series[shapes[s]] = append(series[shapes[s]], s)
		}
	}
	middle := n.Stall.From + (n.Stall.To-n.Stall.From)/2
	for _, alike := range series {
		last := alike[len(alike)-1]
		if len(alike) < often || last.At < middle {
			continue
		}
		all = append(all, Routine{len(alike), alike[0], last})
		for i, s := range alike {
			repeated[s] = repeated[s] || i >= rounds || !hasEffect(s)
		}
	}
	sorted.Func(all, func(a, b Routine) int { return cmp.Or(b.Times-a.Times, cmp.Compare(a.First.Order, b.First.Order)) })
	return all
}
