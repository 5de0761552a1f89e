package web

import (
	"errors"
	"io/fs"
	"net"
	"net/http"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// An operation is an entry of the history that has not ended.
type operation struct {
	sim.Operation
	process *sim.Process
	request runner.Request
}

func invoke(p *sim.Process, request runner.Request) operation {
	request.Text = abbreviate(request.Text)
	return operation{p.Invoke(request), p, request}
}

// fail ends the operation with an error, which the trace and a diagnosis of the set-up show.
func (o operation) fail(err error) {
	p := o.process
	engine.Invocation(o.Operation).End(outcomeOf(err), abbreviate(err.Error()))
	driver := surroundings.Of(worldOf(p).World).Driver
	if driver != nil {
		driver.NoteError(o.request, err)
	}
}

// outcomeOf says whether an operation that has ended with an error can have had an effect.
func outcomeOf(err error) history.Outcome {
	status, answered := errors.AsType[*statusError](err)
	refused := answered && status.code < http.StatusInternalServerError || errors.Is(err, fs.ErrNotExist)
	if refused || failedToConnect(err) {
		return history.Failed
	}
	return history.Unknown
}

func failedToConnect(err error) bool {
	failure, ofSocket := errors.AsType[*net.OpError](err)
	return ofSocket && failure.Op == "dial"
}
