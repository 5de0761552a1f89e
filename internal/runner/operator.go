package runner

import (
	"slices"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/engine"
	"seedbed.example/sim"
)

// An operator carries out the [Setup.Actions] that the plan asks for, one after the other.
type operator struct {
	queue     []order // the first is in progress if busy is set
	busy      bool
	acted     bool     // an action has begun
	completed []string // the names of the actions that have ended
	dismissed bool     // the faults have ended, so no further one begins
}

// An order is an entry of the plan whose time has come.
type order struct {
	action string
	began  func()
}

func (s *Setup) actionNames() []string {
	if len(s.Actions) == 0 {
		return nil
	}
	return sorted.Keys(s.Actions)
}

// startOperator adds a client for each action. They don't share one, since a machine can either run functions or
// execute binaries.
func (r *run) startOperator() {
	for _, name := range r.setup.actionNames() {
		(*sim.World)(r.world).Go(name, func(p *sim.Process) { r.operate(p, name) })
	}
}

// order queues an action.
func (r *run) order(action string, began func()) {
	if r.setup.Actions[action] == nil { // a saved plan may be older than the test
		return
	}
	r.operator.queue = append(r.operator.queue, order{action, began})
	r.world.Notify()
}

// operate carries out an action whenever it is its turn.
func (r *run) operate(p *sim.Process, action string) {
	w, o := r.world, &r.operator
	due := func() bool { return len(o.queue) > 0 && o.queue[0].action == action }
	for {
		(*engine.Process)(p).Await("a pause between actions", func() bool { return o.dismissed || due() })
		if o.dismissed {
			if r.drawsPlan { // a long search that could have had the action, and never has, is unknown
				w.Sometimes(completesAction+action+"”", slices.Contains(o.completed, action))
			}
			return
		}
		o.busy, o.acted = true, true
		o.queue[0].began()
		r.setup.Actions[action](p)
		p.Log("has completed the action")
		o.completed = append(o.completed, action)
		o.busy = false
		o.queue = o.queue[1:]
		w.Notify()
	}
}

// dismissOperator is called when the faults end.
func (r *run) dismissOperator() {
	r.operator.dismissed = true
	if len(r.setup.Actions) > 0 {
		r.world.Notify()
	}
}
