package workload

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A system draws a request, and a function that answers it. The answers are often wrong.
type system func(client int) (history.Input, func() history.Output)

// randomHistory returns a few operations of three clients. Some fail, time out or never return.
func randomHistory(r *rand.Rand, next system) *history.History {
	h := new(history.History)
	var ids [3]history.ID
	var answers [3]func() history.Output
	for now, calls := time.Duration(1), 2+r.IntN(6); h.Len() < calls || r.IntN(12) > 0; now++ {
		client := r.IntN(3)
		switch outcome := r.IntN(10); {
		case answers[client] == nil && h.Len() < calls:
			var in history.Input
			in, answers[client] = next(client)
			ids[client] = h.Invoke(client, now, in)
			continue
		case answers[client] == nil:
		case outcome < 8:
			h.Return(ids[client], now, history.OK, answers[client]())
		default:
			answers[client]() // it may take effect all the same
			h.Return(ids[client], now, []history.Outcome{history.Failed, history.Unknown}[outcome-8], nil)
		}
		answers[client] = nil
	}
	return h
}

// agree compares the verdicts of a property with those of an oracle. Each verdict and kind must occur.
func agree(
	t *testing.T, p Property, newSystem func(*rand.Rand) system, oracle func([]operation) checkers.Verdict,
	kinds ...string,
) {
	t.Helper()
	seen := make(map[string]bool)
	for _, seed := range slow.Seeds(4000, 200_000) {
		r := rand.New(rand.NewPCG(seed, 1))
		h := randomHistory(r, newSystem(r))
		got, err := Check(t.Context(), h, p)
		if want := oracle(h.Operations()); err != nil || got.Verdict != want {
			t.Fatalf("%+v, seed %d: got %+v, %v; want %s\n%s", p, seed, got, err, want, describe(h))
		}
		if (got.Reason != "") != (got.Verdict == checkers.Unknown) {
			t.Fatalf("seed %d: %s with the reason %q", seed, got.Verdict, got.Reason)
		}
		seen[string(got.Verdict)] = true
		for _, v := range got.Violations {
			seen[v.Kind] = true
			if c := v.Counterexample; len(c.Operations) > 4 || !slices.Contains(c.Operations, c.Unexplained) ||
				c.Unexplained.Outcome != history.OK && v.Kind != "nonmonotonic send" { // a poll shows its offset
				t.Fatalf("seed %d: want a few operations, with the wrong answer among them: %s", seed, v.Message)
			}
		}
	}
	for _, want := range append(kinds, "holds", "unknown") {
		if !seen[want] {
			t.Errorf("%+v: no history has the result %q", p, want)
		}
	}
}

func describe(h *history.History) string {
	var b strings.Builder
	for _, op := range h.Operations() {
		fmt.Fprintf(&b, "%d [%d, %d] %v: %s\n", op.Client, op.Invoked, op.Returned, op.Outcome,
			models.Describe(op.Input, op.Output))
	}
	return b.String()
}

// The oracles share no code with the checkers, so they have their own helpers.

func in(op operation) history.Input   { return op.Input.(history.Input) }
func out(op operation) history.Output { return op.Output.(history.Output) }

func verdict(legal, tested bool) checkers.Verdict {
	switch {
	case !legal:
		return checkers.Violated
	case !tested:
		return checkers.Unknown
	default:
		return checkers.Holds
	}
}

// with returns the operations that have one of the functions and have not failed.
func with(all []operation, functions ...history.Function) []operation {
	return slices.DeleteFunc(slices.Clone(all), func(op operation) bool {
		return op.Outcome == history.Failed || !slices.Contains(functions, in(op).F)
	})
}

func succeeded(all []operation) []operation {
	return slices.DeleteFunc(slices.Clone(all), func(op operation) bool { return op.Outcome != history.OK })
}

func before(a, b operation) bool { return a.Outcome == history.OK && a.Returned < b.Invoked }

// views yields each subset of the updates that a read can have seen. If fresh, it misses none that came before.
func views(updates []operation, read operation, fresh bool) iter.Seq[[]operation] {
	return func(yield func([]operation) bool) {
		for bits := range 1 << len(updates) {
			var view []operation
			legal := true
			for i, u := range updates {
				if bits>>i&1 == 1 {
					view, legal = append(view, u), legal && !before(read, u)
				} else if fresh && before(u, read) {
					legal = false
				}
			}
			if legal && !yield(view) {
				return
			}
		}
	}
}

func elements(op operation) []string {
	all, _ := history.ParseElements(out(op).Value)
	return all
}

func nothing() history.Output { return history.Output{} }
