package explain

import (
	"fmt"

	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// parting says where a run of nodes that passes does something else than a similar one that fails, or returns "".
func parting(failing, passing *run) string {
	const longest = 200_000 // events, since each step needs its text
	if isService(failing) || len(passing.events) == 0 || max(len(failing.events), len(passing.events)) > longest {
		return ""
	}
	n, other := newNodeRun(failing), newNodeRun(passing)
	instead := n.fork(other)
	if instead == nil {
		instead = other.firstStepNotIn(n)
	}
	if instead == nil {
		return ""
	}
	text := fmt.Sprintf("at %v, %s", moment(instead.At), other.content(instead))
	if instead.Acts == nil {
		text += ", and sends nothing"
	}
	return text
}

// fork returns the earliest step in which another run gets one of the messages that have led to the violation, and does
// something else with it.
func (n *nodeRun) fork(other *nodeRun) (instead *steps.Step) {
	const longestChain = 8
	s := n.violatingStep()
	for i := 0; i < longestChain && s != nil && s.Trigger == steps.OnDelivery; i++ {
		same := other.counterpart(n, s)
		if same != nil && other.trigger(same) == n.trigger(s) && other.content(same) != n.content(s) {
			instead = same
		}
		s = s.Origin
	}
	return instead
}

// firstStepNotIn returns the first step that receives or logs something and that another run does not have.
func (n *nodeRun) firstStepNotIn(other *nodeRun) *steps.Step {
	has := make(map[string]bool)
	for _, s := range other.Steps {
		has[other.content(s)] = true
	}
	for _, s := range n.Steps {
		if (s.Trigger == steps.OnDelivery || s.Has(sim.NoteEvent, sim.RoleEvent)) && !has[n.content(s)] {
			return s
		}
	}
	return nil
}
