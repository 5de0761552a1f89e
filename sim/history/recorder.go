package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A recorder makes a history of the events of a file. It returns an error for events that are
// impossible after the previous ones.
type recorder struct {
	// The operations are in blocks until their number is known: a slice that grows would leave
	// four times its size as garbage.
	blocks   [][]Operation
	sequence uint64
	open     map[int]*Operation // the current operation of each client; nothing ranges over it
	shared   *shared            // nil while the history is smaller than its tables
	notes    []string
	hasNil   bool // nil is written to a register, or a cas expects it
}

func newRecorder() *recorder { return &recorder{open: make(map[int]*Operation)} }

// invoke adds a call.
func (r *recorder) invoke(client int, at time.Duration, in *Input) error {
	if before := r.open[client]; before != nil {
		return fmt.Errorf("client %d calls %v before its %v returns", client, *in, before.Input)
	}
	const firstBlock, doublings, blocksUnshared = 16, 9, 6
	if n := len(r.blocks); n == 0 || len(r.blocks[n-1]) == cap(r.blocks[n-1]) {
		r.blocks = append(r.blocks, make([]Operation, 0, firstBlock<<min(n, doublings)))
		if n == blocksUnshared {
			r.shared = new(shared)
		}
	}
	r.sequence++
	block := &r.blocks[len(r.blocks)-1]
	*block = append(*block, Operation{Client: client, Input: r.shared.input(in), Call: at, Invoked: r.sequence})
	r.open[client] = &(*block)[len(*block)-1]
	return nil
}

// current returns the current operation of a client that returns.
func (r *recorder) current(client int) (*Operation, error) {
	op := r.open[client]
	if op == nil {
		return nil, fmt.Errorf("client %d returns without a call", client)
	}
	return op, nil
}

// end adds the return of the current operation of a client.
func (r *recorder) end(op *Operation, at time.Duration, outcome Outcome, out Output) {
	delete(r.open, op.Client)
	r.sequence++
	op.Outcome, op.Return, op.Returned = outcome, at, r.sequence
	if outcome == OK {
		op.Output = r.shared.output(out)
	}
}

// operations yields the operations so far.
func (r *recorder) operations(yield func(*Operation) bool) {
	for _, block := range r.blocks {
		for i := range block {
			if !yield(&block[i]) {
				return
			}
		}
	}
}

func (r *recorder) notef(format string, values ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, values...))
}

// recording returns the recording of a file with that number of lines.
func (r *recorder) recording(format Format, model string, line int) (*Recording, error) {
	if len(r.blocks) == 0 {
		return nil, &LineError{max(line, 1), errors.New("the history has no operations")}
	}
	h := &History{operations: slices.Concat(r.blocks...), sequence: r.sequence}
	r.blocks = nil
	notes := r.notes // without the recorder, which is large
	return &Recording{Format: format, Model: model, History: h, notes: &notes}, nil
}

// sinceEpoch is the least time that is taken for one since 1970. No recording begins that late.
const sinceEpoch = 30 * 365 * 24 * time.Hour

// countFrom makes times since the epoch count from the earliest one. Missing times stay 0.
func (r *Recording) countFrom(earliest time.Duration) {
	for _, h := range []*History{r.History, r.ByTime} {
		for i := 0; earliest >= sinceEpoch && h != nil && i < h.Len(); i++ {
			op := &h.operations[i]
			op.Call, op.Return = max(0, op.Call-earliest), max(0, op.Return-earliest)
		}
	}
}

// A nameSet has the first few of the names of what a reader has passed over.
type nameSet struct {
	names []string
	more  bool
}

func (s *nameSet) add(name []byte) {
	const most = 8
	for _, known := range s.names {
		if known == string(name) {
			return
		}
	}
	if s.more = len(s.names) == most; !s.more {
		s.names = append(s.names, string(name))
	}
}

// note adds a note with the names, if there are any.
func (s *nameSet) note(r *recorder, what string) {
	var names []string
	for _, name := range s.names {
		names = append(names, excerpt(name))
	}
	if s.more {
		names = append(names, "and others")
	}
	if len(names) > 0 {
		r.notef("ignored %s: %s", what, strings.Join(names, ", "))
	}
}
