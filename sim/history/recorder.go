package history

import (
	"errors"
	"fmt"
	"time"
)

// A recorder adds the events of a file to a history. It returns an error for
// events that are impossible after the previous ones.
type recorder struct {
	history History
	open    map[int]ID // the current operation of each client; nothing ranges over it

	unusedKey string // the first :key in a format that has its keys elsewhere
}

func newRecorder() *recorder { return &recorder{open: make(map[int]ID)} }

// invoke adds a call.
func (r *recorder) invoke(client int, at time.Duration, in Input) error {
	if before, err := r.current(client); err == nil {
		return fmt.Errorf("client %d calls %v before its %v returns", client, in, before)
	}
	r.open[client] = r.history.Invoke(client, at, in)
	return nil
}

// current returns the current operation of a client that returns.
func (r *recorder) current(client int) (Input, error) {
	id, ok := r.open[client]
	if !ok {
		return Input{}, fmt.Errorf("client %d returns without a call", client)
	}
	return r.history.operations[id].Input.(Input), nil
}

// returns checks that the current operation of a client is an f. In Jepsen's histories a
// transaction may be called a read or a write.
func (r *recorder) returns(client int, f Function) error {
	in, err := r.current(client)
	if err == nil && in.F != f && (in.F != Txn || f != Read && f != Write) {
		err = fmt.Errorf("client %d returns from a %v, but has called %v", client, f, in)
	}
	return err
}

// repeats checks that a return repeats its call correctly.
func (r *recorder) repeats(client int, repeated Input) error {
	in, err := r.current(client)
	if err == nil && in != repeated {
		err = fmt.Errorf("client %d returns from %v, but has called %v", client, repeated, in)
	}
	return err
}

// end adds the return of the current operation of a client.
func (r *recorder) end(client int, at time.Duration, outcome Outcome, out Output) error {
	if _, err := r.current(client); err != nil {
		return err
	}
	id := r.open[client]
	delete(r.open, client)
	if outcome == OK {
		r.history.Return(id, at, outcome, out)
	} else {
		r.history.Return(id, at, outcome, nil)
	}
	return nil
}

// recording returns the recording of a file with that number of lines.
func (r *recorder) recording(format Format, model string, line int) (*Recording, error) {
	if r.history.Len() == 0 {
		return nil, &LineError{max(line, 1), errors.New("the history has no operations")}
	}
	return &Recording{Format: format, Model: model, History: &r.history}, nil
}
