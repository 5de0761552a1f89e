package stepshrinker

import (
	"slices"

	"seedbed.example/internal/plugin/conduct/steplist"
)

// postponeOperations lets operations begin later. A client that begins while the servers have no leader, for example,
// tries again and again, and none of those attempts can be deleted alone.
func (m *minimizer) postponeOperations() {
	for op := len(m.best.steps) - 1; op >= 0 && m.running(); op = min(op, len(m.best.steps)) - 1 {
		if m.best.steps[op].Do == steplist.Operation {
			m.postpone(op)
		}
	}
}

// postpone moves an operation to the latest place with which the list is shorter, without what its client did before that.
func (m *minimizer) postpone(op int) {
	steps := m.best.steps
	client := steps[op].Node
	ofClient := func(s steplist.Step) bool { return s.Node == client || s.From == client }
	end := op + 1
	for end < len(steps) && (steps[end].Do != steplist.Operation || steps[end].Node != client) {
		end++
	}
	for to := end - 1; to > op && m.running(); to-- {
		between := slices.DeleteFunc(slices.Clone(steps[op+1:to+1]), ofClient)
		const attempt = 2 // a request and its answer
		if to-op-len(between) < attempt {
			return
		}
		moved := steps[op]
		moved.At = 0
		rest := steps[to+1:]
		if steps[to].Node == client { // the operation takes the place of a later attempt, also as the sender of its request
			moved.ID, moved.At = steps[to].ID, steplist.Time(m.taken[to].Time)
			if m.try(candidate{plan: m.best.plan, steps: slices.Concat(steps[:op], between, []steplist.Step{moved}, rest)}) {
				return
			}
		}
		if ofClient(steps[to]) { // the same place as before that step
			continue
		}
		if m.try(candidate{plan: m.best.plan, steps: slices.Concat(steps[:op], between, []steplist.Step{moved}, rest), eager: client}) {
			return
		}
		// The operation may now take another way, to which the later steps of its client don't belong.
		others := slices.DeleteFunc(slices.Clone(steps[to+1:end]), ofClient)
		if m.try(candidate{plan: m.best.plan, steps: slices.Concat(steps[:op], between, []steplist.Step{moved}, others, steps[end:]), eager: client}) {
			return
		}
	}
}
