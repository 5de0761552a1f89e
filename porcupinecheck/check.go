// Package porcupinecheck checks the models and histories of [Porcupine] as they are. It gives Porcupine's verdict, and
// for a violation the few operations that prove it, as text and as a page. It needs no simulation.
//
// A search remembers about 200 MB of states at most. Beyond that it repeats work, so give a hard history a deadline.
//
// The functions of a model get only the inputs, outputs and metadata of the history, and the model's own states.
//
// [Porcupine]: https://github.com/anishathalye/porcupine
package porcupinecheck

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// Operations checks whether operations are linearizable, as [porcupine.CheckOperations] does. They may be in any order,
// and two are concurrent unless one returns strictly before the other is called. Only the model's Partition splits them.
//
// The verdict is unknown if ctx ends first. It is an error if an operation returns before its call.
func Operations(ctx context.Context, model porcupine.Model, operations []porcupine.Operation) (*Result, error) {
	parts := [][]porcupine.Operation{operations}
	if model.Partition != nil {
		parts = model.Partition(slices.Clone(operations))
	}
	return check(ctx, model, parts)
}

// Events checks whether events are linearizable, as [porcupine.CheckEvents] does. Only the model's PartitionEvent splits
// them. In the result, the times of an operation are the indexes of its events.
//
// The verdict is unknown if ctx ends first. It is an error if a call has no return, or a return no call.
func Events(ctx context.Context, model porcupine.Model, events []porcupine.Event) (*Result, error) {
	groups := [][]porcupine.Event{events}
	if model.PartitionEvent != nil {
		groups = model.PartitionEvent(slices.Clone(events))
	}
	indexes := indexEvents(events)
	var parts [][]porcupine.Operation
	for _, group := range groups {
		part, err := pair(group, indexes)
		if err != nil {
			return nil, fmt.Errorf("porcupinecheck: %w", err)
		}
		parts = append(parts, part)
	}
	return check(ctx, model, parts)
}

// An operation is one of the user's, with the index of its part of the history.
type operation struct {
	porcupine.Operation
	part int
}

// check checks the parts of a history. The model has split it already, so that it saw the user's own times and IDs.
func check(ctx context.Context, model porcupine.Model, parts [][]porcupine.Operation) (*Result, error) {
	if model.Init == nil || model.Step == nil && model.StepContext == nil {
		return nil, errors.New("porcupinecheck: the model is incomplete: want the field Init, and Step or StepContext")
	}
	var all []operation
	for i, part := range parts {
		for _, op := range part {
			if op.Return < op.Call {
				return nil, fmt.Errorf("porcupinecheck: the operation %v of client %d has Call %d and Return %d: want a "+
					"Return that is not before the Call, or math.MaxInt64 if it never returned", op.Input, op.ClientId, op.Call, op.Return)
			}
			all = append(all, operation{op, i})
		}
	}
	slices.SortStableFunc(all, func(a, b operation) int { return cmp.Compare(a.Call, b.Call) })

	// The check and the page have their own times, but these keep the order of the calls.
	model.Partition = func(operations []porcupine.Operation) [][]porcupine.Operation {
		split := make([][]porcupine.Operation, len(parts))
		for i, op := range operations {
			split[all[i].part] = append(split[all[i].part], op)
		}
		return split
	}
	if model.Equal == nil {
		model.Equal = equal
	}
	r := &Result{model: models.New("porcupine", model), operations: all, history: historyOf(all)}
	r.checked = checkers.Linearizable(ctx, r.history, r.model, 0)
	r.Verdict = r.checked.Verdict
	if r.Verdict == checkers.Violated {
		for _, op := range r.checked.Counterexample.Operations {
			r.Proof = append(r.Proof, r.original(&op))
		}
	}
	return r, nil
}

// equal compares states with ==, as Porcupine does, unless that would panic.
func equal(a, b any) bool {
	if a == nil || reflect.ValueOf(a).Comparable() {
		return a == b
	}
	return reflect.DeepEqual(a, b)
}

// historyOf returns a history of operations that are sorted by their calls. They have the same indexes in it.
func historyOf(operations []operation) *history.History {
	byReturn := make([]history.ID, len(operations))
	for i := range byReturn {
		byReturn[i] = history.ID(i)
	}
	slices.SortStableFunc(byReturn, func(a, b history.ID) int { return cmp.Compare(operations[a].Return, operations[b].Return) })
	h := new(history.History)
	for _, id := range byReturn {
		op := &operations[id]
		// Intervals are closed, so a call at the time of this return comes before it.
		for h.Len() < len(operations) && operations[h.Len()].Call <= op.Return {
			next := &operations[h.Len()]
			h.Invoke(next.ClientId, time.Duration(next.Call), next.Input)
		}
		h.Return(id, time.Duration(op.Return), history.OK, op.Output)
	}
	return h
}
