//go:build long || slow

package porcupinecheck

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/anishathalye/porcupine"
)

type request struct {
	Write      bool
	Key, Value int
}

// A system draws an operation, and executes it correctly.
type system func(r *rand.Rand) (input, output any)

// A style is a way to write a model, with a system that it specifies. All models assert the types of their arguments.
type style struct {
	name  string
	model porcupine.Model
	start func() system
}

func registers(keys int) func() system {
	return func() system {
		values := make([]int, keys)
		return func(r *rand.Rand) (any, any) {
			in := request{Write: r.IntN(2) == 0, Key: r.IntN(keys), Value: r.IntN(5)}
			if !in.Write {
				return in, values[in.Key]
			}
			values[in.Key] = in.Value
			return in, nil
		}
	}
}

func registerStep(state, input, output any) (bool, any) {
	if input.(request).Write {
		return output == nil, input.(request).Value
	}
	return output.(int) == state.(int), state
}

func register(change func(m *porcupine.Model)) porcupine.Model {
	m := porcupine.Model{Init: func() any { return 0 }, Step: registerStep}
	change(&m)
	return m
}

// operationsByKey leaves its last part empty, as does eventsByKey.
func operationsByKey(operations []porcupine.Operation) [][]porcupine.Operation {
	parts := make([][]porcupine.Operation, 3)
	for _, op := range operations {
		key := op.Input.(request).Key
		parts[key] = append(parts[key], op)
	}
	return parts
}

func eventsByKey(events []porcupine.Event) [][]porcupine.Event {
	parts, keys := make([][]porcupine.Event, 3), make(map[int]int)
	for _, e := range events {
		if e.Kind == porcupine.CallEvent {
			keys[e.Id] = e.Value.(request).Key
		}
		parts[keys[e.Id]] = append(parts[keys[e.Id]], e)
	}
	return parts
}

// lossyRegister may ignore a write of 0.
var lossyRegister = porcupine.NondeterministicModel{
	Init: func() []any { return []any{0, 1} },
	Step: func(state, input, output any) []any {
		fits, after := registerStep(state, input, output)
		switch {
		case !fits:
			return nil
		case after == 0:
			return []any{state, after}
		default:
			return []any{after}
		}
	},
	Hash: func(state any) uint64 { return uint64(state.(int)) },
}

var styles = []style{
	{"typed", register(func(*porcupine.Model) {}), registers(1)},
	{"nondeterministic", lossyRegister.ToModel(), registers(1)},
	{"Partition", register(func(m *porcupine.Model) { m.Partition = operationsByKey }), registers(2)},
	{"PartitionEvent", register(func(m *porcupine.Model) { m.PartitionEvent = eventsByKey }), registers(2)},
	{"described", register(func(m *porcupine.Model) {
		m.DescribeState = func(state any) string { return fmt.Sprint(state.(int)) }
		m.DescribeOperationMetadata = func(number any) string { return fmt.Sprint("#", number.(int)) }
		m.DescribeOperation = func(input, output any) string {
			if input.(request).Write {
				return fmt.Sprint("put ", input.(request).Value)
			}
			return fmt.Sprint("get ", output.(int))
		}
	}), registers(1)},
	{"StepContext", register(func(m *porcupine.Model) {
		m.Step = func(_, _, _ any) (bool, any) { panic("StepContext takes precedence") }
		m.StepContext = func(_ context.Context, state, input, output any) (bool, any) {
			return registerStep(state, input, output)
		}
	}), registers(1)},
	{"Equal and Hash", porcupine.Model{
		Init: func() any { return map[int]int{} },
		Step: func(state, input, output any) (bool, any) {
			values, key := maps.Clone(state.(map[int]int)), input.(request).Key
			fits, after := registerStep(values[key], input, output)
			values[key] = after.(int)
			return fits, values
		},
		Equal: func(a, b any) bool { return maps.Equal(a.(map[int]int), b.(map[int]int)) },
		Hash:  func(state any) uint64 { return uint64(state.(map[int]int)[0]) },
	}, registers(2)},
	{"slices", porcupine.Model{ // each operation swaps the state for its input
		Init:  func() any { return []int(nil) },
		Step:  func(state, input, output any) (bool, any) { return slices.Equal(state.([]int), output.([]int)), input },
		Equal: func(a, b any) bool { return slices.Equal(a.([]int), b.([]int)) },
	}, func() system {
		var state []int
		return func(r *rand.Rand) (any, any) {
			old := state
			state = r.Perm(r.IntN(3))
			return state, old
		}
	}},
	{"nil and pointers", porcupine.Model{ // each operation returns another token than the one before
		Init: func() any { return nil },
		Step: func(state, _, output any) (bool, any) { return state != output, output.(*int) },
	}, func() system {
		tokens, n := []*int{new(0), new(0)}, 0
		return func(*rand.Rand) (any, any) {
			n++
			return nil, tokens[n%2]
		}
	}},
}
