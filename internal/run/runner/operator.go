package runner

import (
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// mostOperators limits [Setup.Operators], each of which costs a client for each action.
const mostOperators = 64

// An operator carries out the [Setup.Actions] that the plan asks for. They begin in that order.
type operator struct {
	*basis

	ordered int         // how many orders it has got
	inSteps map[int]int // the numbers of the orders that have begun in a step of a list, by the ID of that step

	queue      []order // that have no desk yet
	desks      []*desk
	completed  []string // the names of the actions that have ended
	dismissed  bool     // the faults have ended, so no further one begins
	overlapped bool     // an action has begun during another one
}

// A desk is a client that carries out one of the actions.
type desk struct {
	action string
	client sim.NodeID
	order  *order // nil while it is free
	busy   bool   // it has begun its order
	begun  int    // how many so far
}

// busy reports whether an action is in progress.
func (o *operator) busy() bool {
	return slices.ContainsFunc(o.desks, func(d *desk) bool { return d.busy })
}

// hasClient reports whether a client is that of an action.
func (o *operator) hasClient(id sim.NodeID) bool {
	return slices.ContainsFunc(o.desks, func(d *desk) bool { return d.client == id })
}

// An order is an entry of the plan whose time has come.
type order struct {
	action string
	began  func()
	number int // among all orders of the run, from 0
}

func (s *Setup) actionNames() []string {
	if len(s.Actions) == 0 {
		return nil
	}
	return sorted.Keys(s.Actions)
}

// start adds the clients of each action. Actions don't share one, since a machine can either run functions or
// execute binaries.
func (o *operator) start() {
	faults.UseActions(o.world, o.setup.actionNames())
	for _, action := range o.setup.actionNames() {
		for i := range max(o.setup.Operators, 1) {
			d, name := &desk{action: action}, action
			if i > 0 {
				name += " " + strconv.Itoa(i+1)
			}
			d.client = (*sim.World)(o.world).Go(name, func(p *sim.Process) { o.operate(p, d) })
			o.desks = append(o.desks, d)
		}
	}
}

// order queues an action.
func (o *operator) order(action string, began func()) {
	if o.setup.Actions[action] == nil { // a saved plan may be older than the test
		return
	}
	o.queue = append(o.queue, order{action: action, began: began, number: o.ordered})
	o.ordered++
	o.dispatch()
}

// dispatch gives the first order of the queue to a desk, unless all operators have one.
func (o *operator) dispatch() {
	taken := 0
	for _, d := range o.desks {
		if d.order != nil {
			taken++
		}
	}
	if len(o.queue) > 0 && taken < max(o.setup.Operators, 1) {
		free := slices.IndexFunc(o.desks, func(d *desk) bool { return d.order == nil && d.action == o.queue[0].action })
		o.desks[free].order = new(o.queue[0])
		o.queue = o.queue[1:]
	}
	o.world.Notify()
}

// operate carries out the orders of a desk.
func (o *operator) operate(p *sim.Process, d *desk) {
	w := o.world
	for {
		(*engine.Process)(p).Await("a pause between actions", func() bool { return o.dismissed || d.order != nil })
		if o.dismissed {
			if o.drawsPlan { // a long search that could have had the action, and never has, is unknown
				w.Sometimes(completesAction+d.action+"”", slices.Contains(o.completed, d.action))
			}
			return
		}
		o.overlapped = o.overlapped || o.busy()
		d.busy = true

		// In a list of steps, the beginning is a step, to which the messages of the action belong. The plan alone decides
		// whether the action takes place.
		d.begun++
		conduct.Of(w).Admit((*engine.Process)(p), d.begun)
		o.noteStep(conduct.Of(w).Taken(), d)
		d.order.began()
		o.setup.Actions[d.action](p)
		p.Log("has completed the action")
		o.completed = append(o.completed, d.action)
		d.order, d.busy = nil, false
		o.dispatch()
	}
}

// noteStep is called when the action of a desk begins. The last step of the run may be the one that has admitted it.
func (o *operator) noteStep(taken []steplist.Taken, d *desk) {
	if len(taken) == 0 {
		return
	}
	last := taken[len(taken)-1]
	if last.Do == steplist.Operation && last.Node == int(d.client) && last.N == d.begun {
		if o.inSteps == nil {
			o.inSteps = make(map[int]int)
		}
		o.inSteps[last.ID] = d.order.number
	}
}

// ActionsInSteps says which of the actions of the plan, counted from 0, have begun in which steps of a list, by their IDs.
func (r *Result) ActionsInSteps() map[int]int {
	run, _ := runOf(r.World)
	return run.operator.inSteps
}

// dismiss is called when the faults end. It reports whether an action has begun by then.
func (o *operator) dismiss() (hasActed bool) {
	o.dismissed = true
	if len(o.setup.Actions) > 0 {
		o.world.Notify()
	}
	return o.busy() || len(o.completed) > 0
}

// completesAction begins the name of the situation that Seedbed has for each action.
const completesAction = "the operator completes “"

// countActions adds how often the operator has completed each action.
func (o *operator) countActions(all *evidence.Evidence) {
	for _, name := range o.setup.actionNames() {
		var times uint64
		for _, completed := range o.completed {
			if completed == name {
				times++
			}
		}
		all.CountReach(evidence.Action, name, times)
	}
	all.Reached = slices.DeleteFunc(all.Reached, func(reach evidence.Reach) bool {
		return reach.Sort == evidence.Sometimes && strings.HasPrefix(reach.Name, completesAction)
	})
}
