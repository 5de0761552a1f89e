package engine

import "seedbed.example/sim/history"

// An Invocation is a client's operation on the system under test, while it lasts.
type Invocation struct {
	process *Process
	id      history.ID
}

// Invoke records in the history that the client begins an operation.
func (p *Process) Invoke(input any) Invocation {
	p.actor.Enter()
	w := p.actor.world
	if p.actor.Client == 0 {
		panic("sim: Invoke called by a server: only clients, added with World.Go, have operations")
	}
	event := w.Record(w.now, InvokeEvent, w.current.cause, p.actor.id, 0, "", "")
	id := w.history.Invoke(p.actor.Client, w.now, input)
	if w.Wants(Invoked) {
		w.Tell(Event{Kind: Invoked, Actor: p.actor, ID: event, Value: input})
	}
	return Invocation{p, id}
}

// A Result says how an operation of a client has ended.
type Result struct {
	ID      history.ID
	Outcome history.Outcome
	Output  any // the history has it only if the outcome is OK
}

// End records how the operation has ended.
func (o Invocation) End(outcome history.Outcome, output any) {
	a := o.process.actor
	a.Enter()
	w := a.world
	event := w.Record(w.now, ReturnEvent, w.current.cause, a.id, 0, outcome.String(), "")
	w.hash.add(uint64(w.now), uint64(a.id)<<48|4<<8|uint64(outcome))
	var kept any
	if outcome == history.OK {
		kept = output
	}
	w.history.Return(o.id, w.now, outcome, kept)
	if w.Wants(Returned) {
		w.Tell(Event{Kind: Returned, Actor: a, ID: event, Value: &Result{o.id, outcome, output}})
	}
}
