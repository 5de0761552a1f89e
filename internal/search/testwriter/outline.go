package testwriter

import (
	"cmp"
	"maps"
	"slices"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// An outline has what all drafts know about the list of steps of a failure.
type outline struct {
	steps      []steplist.Taken
	indexOf    map[int]int               // the index of each step, by its ID
	sends      map[int]bool              // the IDs of the steps that send a message which a later step delivers
	mayLose    bool                      // the Setup allows the loss of messages
	automatic  map[int]bool              // the IDs of the crashes that the plan or the test makes, and of the restarts after them
	duplicated map[steplist.Sending]bool // the messages that are delivered twice
	lost       map[int][]loss            // by the ID of the step after which they are dropped, or 0
	operations map[int][]steplist.Step   // that clients can begin, by the ID of the step that admits them
	actions    map[int]int               // see [runner.Result.ActionsInSteps]
	needs      map[place][]string        // the texts of the needed faults
}

// A place is before or after the step with an index.
type place struct {
	step  int
	after bool
}

// A loss is a message that the list has lost by having no step for it.
type loss struct {
	steplist.Mishap
	isNeeded bool
}

func newOutline(failure *runner.Result, neighbors []explain.Neighbor, explanation *explain.Explanation) *outline {
	log := conduct.Of(failure.World)
	o := &outline{
		steps: log.Taken(), automatic: make(map[int]bool), duplicated: make(map[steplist.Sending]bool),
		lost: make(map[int][]loss), needs: make(map[place][]string), actions: failure.ActionsInSteps(),
	}
	dropped := make(map[steplist.Sending]bool)
	free, _ := failure.Freedoms()
	o.mayLose, o.indexOf = free.Loss, make(map[int]int)
	o.sends = make(map[int]bool)
	for i, step := range o.steps {
		o.indexOf[step.ID] = i
		if step.Do == steplist.Deliver {
			o.sends[step.By] = true
		}
		o.automatic[step.ID] = step.Do.EndsNode() || step.Do == steplist.Restart
		o.duplicated[step.Sending()] = step.Again
		dropped[step.Sending()] = step.Do == steplist.Drop
	}
	for _, listed := range failure.Config.Steps.Steps {
		delete(o.automatic, listed.ID)
	}

	for _, m := range log.Account().Mishaps {
		isNeeded := func(n explain.Neighbor) bool {
			return (n.Event == m.Event || slices.Contains(n.Others, m.Event)) && n.IsCauseOf(failure)
		}
		if m.Kind != steplist.Loss || dropped[m.Delivery.Sending()] {
			continue
		}
		after := m.Delivery.By
		next, _ := o.stepFrom(m.Event)
		if after == 0 && next > 0 && next < len(o.steps) { // it is sent between two steps, and waits for certain after the second
			after = o.steps[next].ID
		}
		o.lost[after] = append(o.lost[after], loss{m, slices.ContainsFunc(neighbors, isNeeded)})
	}
	o.orderOperations(failure)
	o.placeNeeds(explanation.Needs.Faults, failure.World.Trace().Events)
	return o
}

// orderOperations fills in the operations. A client begins them in the order of their numbers, whatever order the list has, and
// its last reads after all others.
func (o *outline) orderOperations(failure *runner.Result) {
	o.operations = make(map[int][]steplist.Step)
	var steps []int // the indices of those that admit one
	for i, step := range o.steps {
		_, isAction := o.actions[step.ID]
		if isAction || step.Do == steplist.Operation && failure.IsOfWorkload(sim.NodeID(step.Node)) {
			steps = append(steps, i)
		}
	}
	slices.SortFunc(steps, func(i, j int) int { return cmp.Compare(uint(o.steps[i].N), uint(o.steps[j].N)) })
	latest := make(map[int]int) // by client
	for _, i := range steps {
		step := o.steps[i].Step
		latest[step.Node] = max(latest[step.Node], i)
		admits := o.steps[latest[step.Node]].ID
		o.operations[admits] = append(o.operations[admits], step)
	}
}

// withoutActions returns a plan without the actions that the script begins.
func (o *outline) withoutActions(plan faults.Plan) faults.Plan {
	rest, scripted, number := faults.Plan{}, slices.Collect(maps.Values(o.actions)), 0
	plan.Sort()
	for _, entry := range plan {
		_, isAction := entry.Fault.(faults.Action)
		if !isAction || !slices.Contains(scripted, number) {
			rest = append(rest, entry)
		}
		if isAction {
			number++
		}
	}
	return rest
}

// placeNeeds puts the text of each needed fault before the step in which it begins, or after that step if it has sent the message
// that the fault hits.
func (o *outline) placeNeeds(needs []explain.Needed, events []sim.TraceEvent) {
	for _, needed := range needs {
		next, isStep := o.stepFrom(needed.Event)
		at := place{step: next}
		if !isStep && next > 0 && events[needed.Event-1].Kind == sim.SendEvent {
			at = place{step: next - 1, after: true}
		}
		o.needs[at] = append(o.needs[at], neededText(needed))
	}
}

// stepFrom returns the index of the first step that does not begin before an event, and whether it begins with that.
func (o *outline) stepFrom(event uint64) (index int, begins bool) {
	return slices.BinarySearchFunc(o.steps, event, func(s steplist.Taken, event uint64) int { return cmp.Compare(s.Event, event) })
}
