// Package workload checks histories for the properties of Jepsen's workloads: counters, sets, queues,
// banks, unique IDs, long forks and Kafka-style logs. They are weaker than linearizability, so they suit
// systems that promise less, and they take about linear time in the size of the history.
//
// [Check] checks a history for a [Property]. In a world, use
//
//	Check: scenarios.Satisfies(w, workload.Set{}),
//
// Operations with different keys are on independent objects. One that failed has no effect, and one of
// unknown outcome may take effect at any time after its call, or never.
package workload

import (
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/checklog"
	"seedbed.example/sim/history"
)

// A Property is one of the types of this package that [Check] takes. Its fields are its settings.
type Property interface {
	// Checker returns the name of the property, as "seedbed list checkers" has it.
	Checker() string

	functions() []history.Function
	// check examines the operations on one key, which are in the order of their calls.
	check(c *check, operations []*operation)
}

// A Result is what [Check] found out.
type Result struct {
	Verdict    checkers.Verdict     // whether the property holds
	Violations []checkers.Violation // the first of each kind; Counts says how many there are
	Reason     string               // why the verdict is unknown
	Keys       int                  // the number of independent objects in the history
	Counts     []Count              // what the check has counted, such as the violations of each kind
	Latencies  []Latency            // the times that the check has measured, if any
}

// A Count says how often something occurred, such as a kind of violation.
type Count struct {
	Name  string // what occurred
	Count int    // how often
}

// A Latency is the distribution of a time, such as that until an element of a set was stable.
type Latency struct {
	Name                       string        // what was measured
	Min, Median, P95, P99, Max time.Duration // P95 and P99 are percentiles
}

// Check checks a history for a property. It returns an error if an operation is not one that the property is
// about. The verdict is unknown if the history does not test the property, or if ctx ends before a violation
// is found.
func Check(ctx context.Context, h *history.History, p Property) (Result, error) {
	checklog.Of(h).NoteCheck(checklog.Check{Name: p.Checker()})
	c := &check{ctx: ctx, checker: p.Checker()}
	keys := c.partition(h, p.functions())
	for _, operations := range each(c, keys) {
		c.key = input(operations[0]).Key
		p.check(c, operations)
	}
	if c.err != nil {
		return Result{}, c.err
	}
	r := Result{Verdict: checkers.Unknown, Violations: c.violations, Keys: len(keys)}
	if !c.stopped { // otherwise they would be of a part of the history
		r.Counts, r.Latencies = c.counts, c.latencies(h)
	}
	switch {
	case len(c.violations) > 0:
		r.Verdict = checkers.Violated
	case c.stopped:
		r.Reason = "undecided: out of time"
	case c.untested != "":
		r.Reason = c.untested
	case !c.tested:
		r.Reason = "no answer in the history tests the property"
	default:
		r.Verdict = checkers.Holds
	}
	return r, nil
}

// partition returns the operations on each key. They must have one of the functions.
func (c *check) partition(h *history.History, functions []history.Function) (keys [][]*operation) {
	index := make(map[string]int)
	all := h.Operations()
	for i := range each(c, all) {
		op := &all[i]
		in, ok := op.Input.(history.Input)
		_, answered := op.Output.(history.Output)
		switch {
		case !ok:
			c.refuse(op, fmt.Errorf("the input is a %T, want a history.Input", op.Input))
		case !slices.Contains(functions, in.F):
			c.refuse(op, fmt.Errorf("the model %s supports only %s", c.checker, prose.Join(functions, ", ")))
		case op.Outcome == history.OK && !answered:
			c.refuse(op, fmt.Errorf("the output is a %T, want a history.Output", op.Output))
		}
		at, known := index[in.Key]
		if !known {
			at, index[in.Key], keys = len(keys), len(keys), append(keys, nil)
		}
		keys[at] = append(keys[at], op)
	}
	return keys
}
