package historyfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// A recorder makes a history of the events of a file. It returns an error for events that are
// impossible after the previous ones.
type recorder struct {
	// The operations are in blocks until their number is known: a slice that grows would leave
	// four times its size as garbage.
	blocks   [][]history.Operation
	sequence uint64
	open     perClient[history.Operation] // the current operation of each client
	shared   *shared                      // nil while the history is smaller than its tables
	Remarks
	doubted []string // the kinds
	hasNil  bool     // nil is written to a register, or a cas expects it
}

func newRecorder() *recorder { return new(recorder) }

// invoke adds a call.
func (r *recorder) invoke(client int, at time.Duration, in *history.Input) error {
	if before := r.open.get(client); before != nil {
		return fmt.Errorf("client %d calls %v before its %v returns", client, *in, before.Input)
	}
	// The blocks become large, so that the slices of a check fit in the memory that they leave.
	const firstBlock, doublings, blocksUnshared = 16, 14, 6
	if n := len(r.blocks); n == 0 || len(r.blocks[n-1]) == cap(r.blocks[n-1]) {
		r.blocks = append(r.blocks, make([]history.Operation, 0, firstBlock<<min(n, doublings)))
		if n == blocksUnshared {
			r.shared = new(shared)
		}
	}
	r.sequence++
	block := &r.blocks[len(r.blocks)-1]
	*block = append(*block, history.Operation{Client: client, Input: r.shared.input(in), Call: at, Invoked: r.sequence})
	r.open.set(client, &(*block)[len(*block)-1])
	return nil
}

// current returns the current operation of a client that returns.
func (r *recorder) current(client int) (*history.Operation, error) {
	op := r.open.get(client)
	if op == nil {
		return nil, fmt.Errorf("client %d returns without a call", client)
	}
	return op, nil
}

// end adds the return of the current operation of a client.
func (r *recorder) end(op *history.Operation, at time.Duration, outcome history.Outcome, out history.Output) {
	r.open.set(op.Client, nil)
	r.sequence++
	op.Outcome, op.Return, op.Returned = outcome, at, r.sequence
	switch {
	case outcome != history.OK:
	case len(out.Value) > sharedLength && op.Input.(history.Input).F == history.Txn: // which hardly ever repeats
		op.Output = out
	default:
		op.Output = r.shared.output(out)
	}
}

// operations yields the operations so far.
func (r *recorder) operations(yield func(*history.Operation) bool) {
	for _, block := range r.blocks {
		for i := range block {
			if !yield(&block[i]) {
				return
			}
		}
	}
}

func (r *recorder) notef(format string, values ...any) {
	r.Notes = append(r.Notes, fmt.Sprintf(format, values...))
}

// doubt notes, once for each kind, that something in a line was left out or may be misread, so that no verdict is
// certain.
func (r *recorder) doubt(kind string, line int, format string, values ...any) {
	if slices.Contains(r.doubted, kind) {
		return
	}
	reason := atLine(line, fmt.Errorf(format, values...)).Error()
	r.doubted, r.Notes = append(r.doubted, kind), append(r.Notes, reason)
	r.Doubts.Holds = cmp.Or(r.Doubts.Holds, reason)
	if kind != ignoredRead {
		r.Doubts.Violated = cmp.Or(r.Doubts.Violated, reason)
	}
}

// ignoredRead is the kind of doubt that leaves a violation certain, because a read changes nothing.
const ignoredRead = "read"

// recording returns the recording of a file with that number of lines.
func (r *recorder) recording(format Format, model string, line int) (*Recording, error) {
	if len(r.blocks) == 0 {
		if r.Doubts.Holds != "" {
			return nil, atLine(max(line, 1), fmt.Errorf("the history has no operations (%s)", r.Doubts.Holds))
		}
		return nil, &LineError{max(line, 1), errors.New("the history has no operations")}
	}
	h := history.Of(slices.Concat(r.blocks...))
	r.blocks = nil
	return &Recording{Format: format, Model: model, History: h, Remarks: r.Remarks}, nil
}

// sinceEpoch is the least time that is taken for one since 1970. No recording begins that late.
const sinceEpoch = 30 * 365 * 24 * time.Hour

// countFrom makes times since the epoch count from the earliest one. Missing times stay 0.
func (r *Recording) countFrom(earliest time.Duration) {
	faults := r.Faults
	for i := 0; earliest >= sinceEpoch && i < len(faults); i++ {
		faults[i].At = max(0, faults[i].At-earliest)
	}
	for _, h := range []*history.History{r.History, r.ByTime} {
		for i := 0; earliest >= sinceEpoch && h != nil && i < h.Len(); i++ {
			op := &h.Operations()[i]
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
		names = append(names, prose.Excerpt(name))
	}
	if s.more {
		names = append(names, "and others")
	}
	if len(names) > 0 {
		r.notef("ignored %s: %s", what, strings.Join(names, ", "))
	}
}
