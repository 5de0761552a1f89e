package stepshrinker

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/steplist"
	"seedbed.example/sim/choice"
)

// avoidTimers deletes timers that can't simply be left out: they are there to let time pass, or they are due before
// their node's next step, and so fire whether the list has them or not.
func (m *minimizer) avoidTimers() {
	for i := len(m.best.steps) - 2; i >= 0 && m.running(); i = min(i-1, len(m.best.steps)-2) {
		if m.best.steps[i].Do != steplist.Timer {
			continue
		}
		for _, avoid := range []func(timer int) bool{m.waitInstead, m.setLonger, m.setLater, m.overtake} {
			if avoid(i) {
				break
			}
		}
	}
}

// waitInstead deletes a timer, and keeps the time of the next step.
func (m *minimizer) waitInstead(timer int) bool {
	steps := m.best.steps
	return m.trySteps(steps[:timer], steplist.Timed(m.taken[timer+1:timer+2]), steps[timer+2:])
}

// setterOf returns the index of the step that has set a timer, or -1.
func (m *minimizer) setterOf(timer int) int {
	steps := m.best.steps
	return slices.IndexFunc(steps[:timer], func(s steplist.Step) bool { return s.ID == steps[timer].By })
}

// setLonger deletes a timer, and gives a high answer to the last random number of the step that has set it. That is mostly
// its timeout.
func (m *minimizer) setLonger(timer int) bool {
	setter := m.setterOf(timer)
	if setter < 0 {
		return false
	}
	steps := slices.Concat(m.best.steps[:timer], m.best.steps[timer+1:])
	draws := slices.Clone(steps[setter].Draws)
	if len(draws) == 0 || draws[len(draws)-1].Range == 0 {
		return false
	}
	last := &draws[len(draws)-1]
	// The number may also be an ID. So it is not the highest one possible, which two steps would share.
	const tries = 32
	redraw := choice.NewStream(choice.Seed(last.Value), "shrink", fmt.Sprint("longer timeout in step ", steps[setter].ID))
	for range tries {
		last.Value = max(last.Value, redraw.N(last.Range))
	}
	steps[setter].Draws = draws
	return m.try(candidate{plan: m.best.plan, steps: steps})
}

// setLater deletes a timer, and puts off the step that has set it, with all that follows from that step meanwhile.
func (m *minimizer) setLater(timer int) bool {
	const farthest = 20
	setter := m.setterOf(timer)
	if setter < 0 {
		return false
	}
	steps := slices.Concat(m.best.steps[:timer], m.best.steps[timer+1:])
	var stay []steplist.Step
	moved := []steplist.Step{steps[setter]}
	for next := setter + 1; next < min(len(steps), timer+farthest); next++ {
		s := steps[next]
		follows := slices.ContainsFunc(moved, func(earlier steplist.Step) bool { return depends(s, earlier) })
		if follows {
			moved = append(moved, s)
			continue
		}
		stay = append(stay, s)
		takesTime := s.Do == steplist.Timer || s.At > 0
		if takesTime && m.trySteps(steps[:setter], stay, moved, steps[next+1:]) {
			return true
		}
	}
	return false
}

// overtake deletes a timer, and takes the next step of its node before it is due, with all that leads to that step.
func (m *minimizer) overtake(timer int) bool {
	node := m.best.steps[timer].Node
	steps := slices.Concat(m.best.steps[:timer], m.best.steps[timer+1:])
	next := timer + slices.IndexFunc(steps[timer:], func(s steplist.Step) bool { return s.Node == node })
	if next < timer {
		return false
	}
	var stay []steplist.Step
	moved := []steplist.Step{steps[next]}
	for i := next - 1; i > m.setterOf(timer); i-- {
		s := steps[i]
		leads := slices.ContainsFunc(moved, func(later steplist.Step) bool { return depends(later, s) })
		if leads {
			moved = slices.Insert(moved, 0, s)
			continue
		}
		stay = slices.Insert(stay, 0, s)
		takesTime := s.Do == steplist.Timer || s.At > 0
		if takesTime && m.trySteps(steps[:i], moved, stay, steps[next+1:]) {
			return true
		}
	}
	return false
}

// depends reports whether a step must stay after an earlier one.
func depends(later, earlier steplist.Step) bool {
	return later.Node == earlier.Node || later.By == earlier.ID
}
