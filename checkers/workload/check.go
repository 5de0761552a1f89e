package workload

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// A check collects the findings about a history.
type check struct {
	ctx     context.Context
	checker string
	key     string // of the operations that are being examined

	work    int
	stopped bool // by ctx or by err; what is found after that may rest on a part of the history
	err     error

	violations []checkers.Violation
	tested     bool   // whether any answer could have been wrong
	untested   string // the first thing that was not checked
	counts     []Count
	samples    []samples
}

type samples struct {
	name  string
	times []time.Duration
}

// each ranges over a slice until the check stops. After that, no such loop has another iteration.
func each[T any](c *check, all []T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		for i, v := range all {
			if c.work%1024 == 0 && c.ctx.Err() != nil {
				c.stopped = true
			}
			if c.work++; c.stopped || !yield(i, v) {
				return
			}
		}
	}
}

// refuse stops the check, because it does not understand an operation.
func (c *check) refuse(op *operation, err error) {
	if !c.stopped {
		c.stopped = true
		c.err = fmt.Errorf("%s of client %d, called in event %d: %w", abridge(fmt.Sprint(op.Input)), op.Client,
			op.Invoked, err)
	}
}

// leaveOpen notes something that the history does not test.
func (c *check) leaveOpen(format string, values ...any) {
	if c.untested != "" {
		return
	}
	if c.untested = fmt.Sprintf(format, values...); c.key != "" {
		c.untested = fmt.Sprintf("key %q: %s", c.key, c.untested)
	}
}

func (c *check) count(name string, n int) (total int) {
	at := slices.IndexFunc(c.counts, func(c Count) bool { return c.Name == name })
	if at < 0 {
		at, c.counts = len(c.counts), append(c.counts, Count{Name: name})
	}
	c.counts[at].Count += n
	return c.counts[at].Count
}

// found counts a violation, and reports whether it is the first of its kind, which the caller must show.
func (c *check) found(kind string) bool { return !c.stopped && c.count(kind, 1) == 1 }

// show reports a violation. The answer of the first operation is the wrong one. The others may be nil.
func (c *check) show(kind, reason string, operations ...*operation) {
	example := &checkers.Counterexample{Key: c.key, Kind: kind, Reason: kind + ": " + reason}
	example.Unexplained = *operations[0]
	operations = slices.DeleteFunc(operations, func(op *operation) bool { return op == nil })
	slices.SortFunc(operations, func(a, b *operation) int { return cmp.Compare(a.Invoked, b.Invoked) })
	short := *example // a read may have a million elements
	for _, op := range slices.Compact(operations) {
		example.Operations = append(example.Operations, *op)
		short.Operations = append(short.Operations, abridged(*op))
	}
	c.violations = append(c.violations, checkers.Violation{
		Checker: c.checker, Kind: kind, Message: short.String(), About: c.key, Counterexample: example,
	})
}

func abridged(op operation) operation {
	in := input(&op)
	in.Value = abridge(in.Value)
	op.Input = in
	if out, ok := op.Output.(history.Output); ok {
		out.Value = abridge(out.Value)
		op.Output = out
	}
	return op
}

// abridge leaves out the middle of a long text.
func abridge(text string) string {
	const kept = 40
	if len(text) <= 3*kept {
		return text
	}
	return strings.ToValidUTF8(text[:kept]+" ... "+text[len(text)-kept:], "")
}

func (c *check) measure(name string, d time.Duration) {
	at := slices.IndexFunc(c.samples, func(s samples) bool { return s.name == name })
	if at < 0 {
		at, c.samples = len(c.samples), append(c.samples, samples{name: name})
	}
	c.samples[at].times = append(c.samples[at].times, max(d, 0))
}

// latencies returns the distributions of the measured times, or none if the history has no times.
func (c *check) latencies(h *history.History) (all []Latency) {
	if !slices.ContainsFunc(h.Operations(), func(op operation) bool { return op.Return != 0 }) {
		return nil
	}
	for _, s := range c.samples {
		slices.Sort(s.times)
		percentile := func(p int) time.Duration { return s.times[min(len(s.times)*p/100, len(s.times)-1)] }
		all = append(all, Latency{s.name, s.times[0], percentile(50), percentile(95), percentile(99), percentile(100)})
	}
	return all
}
