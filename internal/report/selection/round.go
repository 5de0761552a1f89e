package selection

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/sketch"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// longRound is how many different steps a round has at most.
const longRound = 32

// A round is the end of a run that has stalled, in which each step is like many others.
type round struct {
	steps  []*steps.Step   // up to the violation; nil if the run has no such end
	series [][]*steps.Step // those that are alike
}

func (r round) has(s *steps.Step) bool { return r.steps != nil && s.Order >= r.steps[0].Order }

// fold marks all steps but the first of each series as repeated, and returns the series. Rare variants are left out.
func (r round) fold(repeated stepSet) [][]*steps.Step {
	sorted.StableFunc(r.series, func(a, b []*steps.Step) int { return len(b) - len(a) })
	for rank, alike := range r.series {
		isRare := len(alike) < often || rank >= longRound
		for i, s := range alike {
			repeated[s] = i > 0 || isRare
		}
	}
	return r.series
}

// round finds what repeats for ever after a list that ends in a stall.
func (n Nodes) round(shapes map[*steps.Step]shape) round {
	if n.Stall == nil || n.ListEnd == 0 {
		return round{}
	}
	r := round{steps: n.steadyEnd()}
	r.series = seriesOf(r.steps, func(s *steps.Step) shape { return shapes[s] })
	if len(r.series) > longRound { // gossip picks other peers each time, and a role may move from one server to the next
		r.series = seriesOf(r.steps, gistOf)
	}
	return r
}

// steadyEnd returns the steps after the last one that does something new. It returns nil if that is late in the stall.
func (n Nodes) steadyEnd() []*steps.Step {
	// What keeps happening is known by its number too, since the changes of a large state go unseen late in a long run.
	const fewestLate, fewest = 3, 10
	middle := n.Stall.From + (n.Stall.To-n.Stall.From)/2
	late, all := make(map[shape]int), make(map[shape]int)
	for _, s := range n.Steps {
		if n.isListed(s) {
			continue
		}
		for _, effect := range effectsOf(s) {
			all[effect]++
			if s.At >= middle {
				late[effect]++
			}
		}
	}
	isRare := func(effect shape) bool { return late[effect] < fewestLate && (all[effect] < fewest || !n.Partial) }
	first := len(n.Steps)
	for ; first > 0; first-- {
		s := n.Steps[first-1]
		if n.isListed(s) || s.Trigger == steps.OnStart || slices.ContainsFunc(effectsOf(s), isRare) {
			break
		}
	}
	if first == len(n.Steps) || n.Steps[first].At > middle {
		return nil
	}
	return n.Steps[first:]
}

// effectsOf returns a shape for each field of its node that a step changes, and its gist if it does more than that.
func effectsOf(s *steps.Step) (effects []shape) {
	for _, field := range s.After.Fields() {
		if !sketch.Equal(s.Before.Field(field.Name), field.Value) {
			effects = append(effects, shape{node: s.Node, changes: field.Name})
		}
	}
	if effects == nil && hasEffect(s) || isEventful(s) {
		effects = append(effects, gistOf(s))
	}
	return effects
}

// seriesOf groups the steps that may matter by their shapes.
func seriesOf(all []*steps.Step, shapeOf func(*steps.Step) shape) (series [][]*steps.Step) {
	index := make(map[shape]int)
	for _, s := range all {
		if !hasEffect(s) && !mayMatter(s) {
			continue
		}
		known := shapeOf(s)
		i, ok := index[known]
		if !ok {
			i, index[known] = len(series), len(series)
			series = append(series, nil)
		}
		series[i] = append(series[i], s)
	}
	return series
}

// gistOf returns what begins a step and which sorts of things it does, but not with whom or how often.
func gistOf(s *steps.Step) shape {
	var acts []string
	for _, act := range s.Acts {
		e := act.Event
		switch {
		case e == nil:
			acts = append(acts, act.Report.Sequence+act.Report.Callback)
		case e.Kind == sim.SendEvent:
			acts = append(acts, e.Name+act.Kind)
		default:
			acts = append(acts, string(e.Kind))
		}
	}
	sorted.Strings(acts)
	outline := fmt.Sprintln(s.Trigger, s.Event.Name, s.Kind, s.Timer.Name, hasEffect(s), slices.Compact(acts))
	return shape{node: s.Node, outline: outline}
}
