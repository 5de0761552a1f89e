package models

import (
	"fmt"
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// A Model is a sequential specification.
type Model struct {
	ID        string          // its name, such as "register"
	Summary   string          // one line that describes it
	Porcupine porcupine.Model // partitions operations by key
	functions []history.Function
	validate  validateFunc
	general   bool
}

// General reports whether nothing may be assumed about the operations except what
// Porcupine says. Otherwise they are a [history.Input], and package checkers uses what
// it knows about them.
func (m Model) General() bool { return m.general }

// All returns all models.
func All() []Model {
	return []Model{
		newModel("register", "a single value: read, write", registers(store),
			history.Read, history.Write),
		newModel("cas-register", "a single value: read, write, compare-and-swap", registers(store),
			history.Read, history.Write, history.CAS),
		newModel("kv", "values by key: read, write, append, compare-and-swap, delete", registers(store),
			history.Read, history.Write, history.Append, history.CAS, history.Delete),
		newModel("append-list", "lists by key: append an element, read the whole list", lists(),
			history.Read, history.Append),
		newModel("consensus", "a value that is decided once: propose a value, read the decision", registers(consensus),
			history.Read, history.Propose),
		newModel("queue", "first-in, first-out queues by key: enqueue, dequeue", queues(),
			history.Enqueue, history.Dequeue),
		newModel("counter", "counters by key: add an amount, read the sum", counters(),
			history.Read, history.Add),
		newModel("bank", "bank accounts: deposit, transfer if the funds suffice, read all balances at once", banks(),
			history.Read, history.Deposit, history.Transfer),
		generally(newModel("mutex", "locks by key: acquire, release by the owner; fencing tokens grow", mutexes(),
			history.Acquire, history.Release)),
		generally(newModel("transactions", "transactions that read, write and append to several registers and lists at once", databases(),
			history.Txn)),
	}
}

// generally returns a model whose operations package checkers knows nothing about.
func generally(m Model) Model {
	m.general = true
	return m
}

// all is what Find searches, which each run calls.
var all = All()

// Find returns the model with an ID.
func Find(id string) (Model, bool) {
	for _, m := range all {
		if m.ID == id {
			return m, true
		}
	}
	return Model{}, false
}

// A specification defines the states of one key and the steps between them. The
// first state is [nothing].
type specification struct {
	step     stepFunc
	equal    func(a, b any) bool
	hash     func(state any) uint64
	describe func(state any) string
	validate validateFunc
}

// A validateFunc returns what is wrong with an operation, "" if nothing is. It may be nil.
type validateFunc func(in history.Input, out history.Output, known bool) string

// A stepFunc reports whether an operation, a [history.Input], can have an
// answer in a state, and returns the state after it. If the answer is not
// known, any answer will do.
type stepFunc func(state, input any, out history.Output, known bool) (bool, any)

// nothing is the state of a key before its first operation.
var nothing any

func newModel(id, summary string, spec specification, functions ...history.Function) Model {
	return Model{
		ID: id, Summary: summary, functions: functions, validate: spec.validate,
		Porcupine: porcupine.Model{
			Partition: partitionOperations,
			Init:      func() any { return nothing },
			Step: func(state, input, output any) (bool, any) {
				if _, ok := input.(history.Input); !ok {
					return false, state
				}
				out, known := output.(history.Output)
				return spec.step(state, input, out, known)
			},
			Equal:             spec.equal,
			Hash:              spec.hash,
			DescribeOperation: Describe,
			DescribeState:     spec.describe,
		},
	}
}

// Accepts returns an error that names the first operation of a history that the
// model does not support; nil if it supports all. A model that [New] returned accepts
// every history.
func (m Model) Accepts(h *history.History) error {
	if m.functions == nil {
		if m.general {
			return nil
		}
		return fmt.Errorf("model %q: want one that models.New or models.Find returned", m.ID)
	}
	operations := h.Operations()
	for i := range operations {
		op := &operations[i]
		in, ok := op.Input.(history.Input)
		if !ok {
			return fmt.Errorf("operation %d: the input is a %T, want a history.Input", i+1, op.Input)
		}
		if !slices.Contains(m.functions, in.F) {
			return fmt.Errorf("operation %d, %v: the model %s supports only %s", i+1, in, m.ID, m.supported())
		}
		out, known := op.Output.(history.Output)
		if !known && op.Outcome == history.OK {
			return fmt.Errorf("operation %d, %v: the output is a %T, want a history.Output", i+1, in, op.Output)
		}
		if m.validate != nil {
			if wrong := m.validate(in, out, known); wrong != "" {
				return fmt.Errorf("operation %d, %v: %s", i+1, in, wrong)
			}
		}
	}
	return nil
}

func (m Model) supported() string {
	return prose.Join(m.functions, ", ")
}
