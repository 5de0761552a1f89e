package runner

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A run can play two scripts: [Setup.Script] before the fault phase, and [Config.Script] as that phase.

// scripts plays those, and a list of steps.
type scripts struct {
	*basis
	phases   *phases
	planning *planning
	operator *operator
	clients  *clients // nil without a workload

	prelude *conduct.Prelude // nil without [Setup.Script]
	playing int              // how many scripts have not ended yet
	refusal string           // why the system has refused a step of one that allows that, or ""
}

// scripted is what a client has to do with scripts.
type scripted struct {
	asked  bool                // it has come to the point at which it takes their operations
	queued []conduct.Operation // that it has not begun yet
	begun  []int               // the numbers of those of [Client.Each] that it has begun

	// inputs has the operations of a client of a store by their numbers, in a recorded run that follows a list.
	inputs map[int][]history.Input
}

// prepare is called before the clients are added.
func (sc *scripts) prepare() error {
	if sc.config.Script != nil {
		sc.playing++
	}
	if sc.setup.Script != nil {
		sc.playing++
		sc.prelude = conduct.NewPrelude(sc.world)
	}
	if sc.playing > 0 && ability.Any(sc.world, ability.RunThreads) {
		return errors.New("a script can't steer machines or programs: want only servers of World.AddNode and World.Serve, or else a plan of faults")
	}
	return nil
}

// playPrelude plays [Setup.Script].
func (sc *scripts) playPrelude() {
	var mostDelay time.Duration
	if sc.planning.allowance().Allows(faults.Delay{}) && sc.setup.MaxDelay == 0 {
		mostDelay = sc.ownSpan / 2
	}
	sc.endScript(sc.prelude.Play(sc.newPlay(sc.setup.Script), mostDelay))
}

// failureOfPrelude returns an error if [Setup.Script] has failed at one of its lines. No fault has caused that, so a search has
// nothing to shrink and save.
func (sc *scripts) failureOfPrelude() error {
	found := sc.world.Violations()
	if len(found) == 0 || !checkname.Is(found[0].Checker, checkname.Script) || sc.config.Script != nil {
		return nil
	}
	return fmt.Errorf("Setup.Script fails at %s\nTo see its steps, give the script to simtest.Play", found[0].Message)
}

// playScript plays [Config.Script].
func (sc *scripts) playScript(plan faults.Plan, limits conduct.Limits) {
	play := sc.newPlay(sc.config.Script)
	if sc.config.KeepLimits {
		play.Limits = &limits
	}
	sc.endScript(conduct.Of(sc.world).PlayScript(play))
	if !sc.config.KeepLimits && len(plan) == 0 { // no fault is left, so the rest of the phase would only make the report longer
		sc.phases.faultsEnd = sc.world.Now()
	}
}

func (sc *scripts) newPlay(script func(*sim.Script)) conduct.Play {
	return conduct.Play{
		Script:   func(s *conduct.Script) { script((*sim.Script)(s)) },
		Patience: sc.setup.Bound,
		Queue:    sc.queueOperation,
	}
}

func (sc *scripts) endScript(refusal string) {
	w := sc.world
	sc.playing--
	w.Notify()
	if refusal != "" {
		sc.refusal = refusal
		watch.Examined(w).Omit("the end of the script, since the system has refused the call at " + refusal)
		return
	}
	if sc.clients == nil || sc.phases.over() {
		return
	}
	for i, s := range sc.clients.scripted {
		if len(s.queued) > 0 && !s.asked {
			w.Violate(checkname.Script, "an operation is never begun", "%s has not begun its operation by the end of the script, "+
				"because its function has not called Client.Each", w.Name(sc.clients.ids[i]))
		}
	}
}

// HasPrelude reports whether the run has begun with a [Setup.Script].
func (r *Result) HasPrelude() bool {
	run, ok := runOf(r.World)
	return ok && run.scripts.prelude != nil
}

// Refusal returns the line at which the system has refused a step of a script that allows that, and the reason; or "".
func (r *Result) Refusal() string {
	run, ok := runOf(r.World)
	if !ok {
		return ""
	}
	return run.scripts.refusal
}

func (sc *scripts) queueOperation(client sim.NodeID, op conduct.Operation) error {
	l := sc.clients
	desk := slices.IndexFunc(sc.operator.desks, func(d *desk) bool { return d.client == client })
	switch {
	case desk >= 0 && op.Number != 0:
		sc.operator.order(sc.operator.desks[desk].action, func() {})
		return nil
	case l == nil || !slices.Contains(l.ids, client):
		return errors.New("want a client of Setup.Workload, or that of an action for Script.Begin; Script.Go adds one of the script's own")
	case l.Client != nil && op.Number == 0:
		return errors.New("the workload has a function Client and no Store: want Script.Begin")
	case l.Client == nil && op.Number != 0:
		return errors.New("the workload has a Store: want Script.Do")
	}
	s := &l.scripted[slices.Index(l.ids, client)]
	s.queued = append(s.queued, op)
	return nil
}

func (c *Client) scripted() *scripted { return &c.workload.scripted[c.Number-1] }

// obeyScripts calls send for each operation that a script gives to the client. It returns when they have all ended, and the fault
// phase has begun.
func (c *Client) obeyScripts(send func(conduct.Operation)) {
	r, s := c.workload.run, c.scripted()
	s.asked = true
	for {
		c.process().Await("a pause before its next operation", func() bool {
			return len(s.queued) > 0 || r.scripts.playing == 0 && !r.phases.pending
		})
		if len(s.queued) == 0 {
			return
		}
		op := s.queued[0]
		s.queued, s.begun = s.queued[1:], append(s.begun, op.Number)
		send(op)
	}
}

// noteInput keeps an operation for [Result.Inputs].
func (c *storeClient) noteInput(number int, in history.Input) {
	r, s := c.workload.run, c.scripted()
	if !r.followsList() || !r.config.Record || c.workload.run.phases.recovered && number == steplist.LastReads {
		return
	}
	if s.inputs == nil {
		s.inputs = make(map[int][]history.Input)
	}
	s.inputs[number] = append(s.inputs[number], in)
}

// IsOfWorkload reports whether a client belongs to the workload, unlike that of an action.
func (r *Result) IsOfWorkload(client sim.NodeID) bool {
	run, _ := runOf(r.World)
	return run.clients != nil && slices.Contains(run.clients.ids, client)
}

// Inputs returns what a client has sent to a store for a step of a recorded list that admits an operation. It reports false if the
// client has no store.
func (r *Result) Inputs(step steplist.Step) (inputs []history.Input, ofStore bool) {
	run, _ := runOf(r.World)
	l := run.clients
	if !r.IsOfWorkload(sim.NodeID(step.Node)) || l.Client != nil {
		return nil, false
	}
	return l.scripted[slices.Index(l.ids, sim.NodeID(step.Node))].inputs[step.N], true
}
