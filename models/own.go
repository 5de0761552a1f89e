package models

import (
	"context"
	"fmt"
	"reflect"

	"github.com/anishathalye/porcupine"

	"seedbed.example/sim/history"
)

// New returns a model of operations of any type, such as those of a lock service or
// of an inventory. Only the fields Init and Step of p are required. Without Partition,
// PartitionEvent splits the history; it must keep the IDs of the events.
//
// If the outcome of an operation is unknown, Step gets the output [history.Unknown]. It
// then returns whether the operation can take effect in that state, and the state after
// it. An operation that failed does not reach Step, and one that was answered only with
// its own output.
func New(id string, p porcupine.Model) Model {
	if p.Init == nil || p.Step == nil && p.StepContext == nil {
		panic(fmt.Sprintf("models: model %q: want the fields Init and Step", id))
	}
	step, withContext, describe := p.Step, p.StepContext, p.DescribeOperation
	if withContext != nil { // which takes precedence, as in Porcupine
		step = bind(context.Background(), withContext)
		p.StepContext = func(ctx context.Context, state, input, output any) (bool, any) {
			if output == any(history.Unknown) {
				return true, afterUnknown(id, bind(ctx, withContext), state, input)
			}
			return withContext(ctx, state, input, output)
		}
	}
	if p.Partition == nil && p.PartitionEvent != nil {
		p.Partition = partitionAsEvents(p.PartitionEvent)
	}
	if p.Partition == nil {
		p.Partition = unpartitioned
	}
	if p.Equal == nil {
		p.Equal = reflect.DeepEqual
	}
	if p.DescribeState == nil {
		p.DescribeState = text
	}
	if describe == nil {
		describe = Describe
	}
	p.Step = func(state, input, output any) (bool, any) {
		if output == any(history.Unknown) {
			return true, afterUnknown(id, step, state, input)
		}
		return step(state, input, output)
	}
	p.DescribeOperation = func(input, output any) string {
		if output == any(history.Unknown) {
			return Describe(input, output)
		}
		return describe(input, output)
	}
	return Model{ID: id, Porcupine: p, general: true}
}

func bind(ctx context.Context, step func(context.Context, any, any, any) (bool, any)) func(state, input, output any) (bool, any) {
	return func(state, input, output any) (bool, any) { return step(ctx, state, input, output) }
}

func unpartitioned(operations []porcupine.Operation) [][]porcupine.Operation {
	if len(operations) == 0 {
		return nil
	}
	return [][]porcupine.Operation{operations}
}

// afterUnknown returns the state after an operation of unknown outcome, which has no
// effect if it is impossible in that state.
func afterUnknown(id string, step func(state, input, output any) (bool, any), state, input any) any {
	defer func() {
		if problem := recover(); problem != nil {
			panic(fmt.Sprintf("models: model %q: Step must support the output history.Unknown, of operations whose outcome is unknown: %v", id, problem))
		}
	}()
	if possible, after := step(state, input, history.Unknown); possible {
		return after
	}
	return state
}
