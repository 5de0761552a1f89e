package sim

import "seedbed.example/sim/history"

// An Operation is a client's operation on the system under test, such as a read
// or a write. Call OK, Failed or Unknown when it ends; without that, its outcome
// is unknown.
type Operation struct {
	process *Process
	id      history.ID
}

// Invoke records in the history that the client begins an operation. It panics
// if the process is a server.
func (p *Process) Invoke(input any) Operation {
	p.enter()
	w := p.world
	if p.client == 0 {
		panic("sim: Invoke called by a server: only clients, added with World.Go, have operations")
	}
	if w.trace != nil {
		text := w.describe(input)
		event := w.trace.add(w.now, InvokeEvent, w.cause, p.id, 0, text, "")
		w.recordValue(event, input, text)
	}
	id := w.history.Invoke(p.client, w.now, input)
	w.observers.invoked(p.actor, int(id))
	return Operation{p, id}
}

// OK records that the operation took effect and returned output.
func (o Operation) OK(output any) { o.end(history.OK, output) }

// Failed records that the operation did not take effect and never will.
func (o Operation) Failed() { o.end(history.Failed, nil) }

// Unknown records that the client stopped waiting for the result. The operation
// may have taken effect, or may still do so.
func (o Operation) Unknown() { o.end(history.Unknown, nil) }

func (o Operation) end(outcome history.Outcome, output any) {
	o.process.enter()
	w := o.process.world
	if w.trace != nil {
		text := w.describe(output)
		event := w.trace.add(w.now, ReturnEvent, w.cause, o.process.id, 0, outcome.String(), text)
		w.recordValue(event, output, text)
	}
	w.hash.add(uint64(w.now), uint64(o.process.id)<<48|4<<8|uint64(outcome))
	if outcome != history.OK {
		output = nil
	}
	w.history.Return(o.id, w.now, outcome, output)
	if outcome == history.OK {
		w.observers.succeeded(o.process.actor, int(o.id))
	}
}
