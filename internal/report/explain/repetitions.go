package explain

import (
	"fmt"

	"seedbed.example/sim"
)

// withoutRepetitions returns the first of steps that are the same. Of many that differ only in numbers, as a retry with a
// counter does, it returns the first two and the last.
func (x *explainer) withoutRepetitions(steps []*step) (kept []*step) {
	const most = 6
	seen := make(map[string]bool)
	alike := make(map[string][]*step)
	var first []*step
	for _, s := range steps {
		text := x.identity(s)
		if !seen[text] {
			seen[text] = true
			first = append(first, s)
			alike[x.shape(s)] = append(alike[x.shape(s)], s)
		}
	}
	for _, s := range first {
		same := alike[x.shape(s)]
		if len(same) <= most || s == same[0] || s == same[1] || s == same[len(same)-1] {
			kept = append(kept, s)
		}
	}
	return kept
}

func (x *explainer) shape(s *step) string {
	return s.Node.String() + numbers.ReplaceAllString(x.content(s), "")
}

// lifeOf returns how often the node of a step had gone down before it.
func (x *explainer) lifeOf(s *step) (life int) {
	for i := range x.episodes {
		e := &x.episodes[i]
		if e.Kind == DownEpisode && e.Node == s.Node && e.event < s.ID {
			life++
		}
	}
	return life
}

// identity returns a text that only the repetitions of a step share with it. A step may mean something else in each life
// of its node, and if a fault hits it. A change of role or an operation is never a mere repetition.
func (x *explainer) identity(s *step) string {
	if s.has(sim.RoleEvent, sim.InvokeEvent, sim.ReturnEvent) {
		return fmt.Sprint(s.ID)
	}
	return fmt.Sprint(x.content(s), x.lifeOf(s), x.isHit(s), x.isLate(s), s.duplicate)
}

// repetitionsOf returns a step and, if it is the first of its kind, those that repeat it before the violation.
func (x *explainer) repetitionsOf(s *step) []*step {
	if len(x.events) > longestCompared {
		return []*step{s}
	}
	own := x.identity(s)
	same := x.stepsWhere(func(other *step) bool {
		return other.Node == s.Node && other.Name == s.Name && x.content(other) == x.content(s) && x.identity(other) == own
	})
	if len(same) == 0 || same[0] != s {
		return []*step{s}
	}
	return same
}
