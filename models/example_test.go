package models_test

import (
	"context"
	"fmt"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A step of a model takes an operation and its answer. It reports whether the
// answer is possible, and returns the next state.
func Example() {
	model, _ := models.Find("cas-register")
	state := model.Porcupine.Init()
	for _, op := range []struct {
		in  history.Input
		out any
	}{
		{history.Input{F: history.Write, Value: "1"}, history.Output{}},
		{history.Input{F: history.CAS, Old: "1", Value: "2"}, history.Output{Applied: true}},
		{history.Input{F: history.CAS, Old: "1", Value: "3"}, nil}, // the outcome is unknown
		{history.Input{F: history.Read}, history.Output{Value: "2", Found: true}},
		{history.Input{F: history.Read}, history.Output{Value: "3", Found: true}},
	} {
		ok, after := model.Porcupine.Step(state, op.in, op.out)
		fmt.Printf("%-26s possible: %-5v %s\n", models.Describe(op.in, op.out), ok, model.Porcupine.DescribeState(after))
		state = after
	}
	// Output:
	// write "1"                  possible: true  "1"
	// cas "1" to "2" -> done     possible: true  "2"
	// cas "1" to "3" -> ?        possible: true  "2"
	// read -> "2"                possible: true  "2"
	// read -> "3"                possible: false "2"
}

// The model register does not support delete.
func ExampleModel_Accepts() {
	var h history.History
	h.Invoke(1, 0, history.Input{F: history.Delete, Key: "x"})
	register, _ := models.Find("register")
	fmt.Println(register.Accepts(&h))
	kv, _ := models.Find("kv")
	fmt.Println(kv.Accepts(&h))
	// Output:
	// operation 1, delete x: the model register supports only read, write
	// <nil>
}

// Balances returns the answer that the model of a bank expects.
func ExampleBalances() {
	bank, _ := models.Find("bank")
	state := bank.Porcupine.Init()
	_, state = bank.Porcupine.Step(state, history.Input{F: history.Deposit, To: "alice", Amount: 10}, history.Output{})
	_, state = bank.Porcupine.Step(state, history.Input{F: history.Transfer, From: "alice", To: "bob", Amount: 4}, history.Output{Applied: true})
	read := models.Balances(map[string]int64{"bob": 4, "alice": 6})
	possible, _ := bank.Porcupine.Step(state, history.Input{F: history.Read}, read)
	fmt.Println(read.Value, possible)
	// Output:
	// alice=6 bob=4 true
}

type (
	Acquire struct{ Client int }
	Release struct{ Client int }
)

// The state is the client that holds the lock, or 0.
var lock = models.New("lock", porcupine.Model{
	Init: func() any { return 0 },
	Step: func(holder, input, output any) (bool, any) {
		if in, ok := input.(Acquire); ok {
			return holder == 0, in.Client
		}
		return holder == input.(Release).Client, 0
	},
})

// Operations that a lock refuses are recorded as failed, so that the model does not need
// their answers.
func ExampleNew() {
	var h history.History
	h.Return(h.Invoke(1, 0, Acquire{1}), 0, history.OK, nil)
	h.Return(h.Invoke(1, 0, Release{1}), 0, history.Unknown, nil) // timeout
	h.Return(h.Invoke(2, 0, Acquire{2}), 0, history.OK, nil)
	h.Return(h.Invoke(3, 0, Acquire{3}), 0, history.OK, nil)
	result := checkers.Linearizable(context.Background(), &h, lock, 0)
	fmt.Println(result.Counterexample)
	// Output:
	// Acquire{Client:3}, although the state was 2
	//   client 2: Acquire{Client:2}  [event 5, event 6]
	//   client 3: Acquire{Client:3}  [event 7, event 8]
	//   Porcupine confirms this violation.
}
