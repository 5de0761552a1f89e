package checkers_test

import (
	"context"
	"fmt"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A client reads a value that had been overwritten.
func Example() {
	var h history.History
	do := func(client int, in history.Input, out history.Output) {
		now := time.Duration(h.Len()) * time.Millisecond
		h.Return(h.Invoke(client, now, in), now+time.Millisecond/2, history.OK, out)
	}
	do(1, history.Input{F: history.Write, Key: "x", Value: "old"}, history.Output{})
	do(1, history.Input{F: history.Write, Key: "y", Value: "other"}, history.Output{})
	do(1, history.Input{F: history.Write, Key: "x", Value: "new"}, history.Output{})
	do(2, history.Input{F: history.Read, Key: "x"}, history.Output{Value: "old", Found: true})

	model, _ := models.Find("kv")
	result := checkers.Linearizable(context.Background(), &h, model, time.Second)
	fmt.Println(result)
	fmt.Println(result.Counterexample)
	// Output:
	// not linearizable (key "x", one of 2)
	// key "x": client 2 read "old" after client 1's write of "new" had replaced it
	//   client 1: write x "old"  [0s, 500µs]
	//   client 1: write x "new"  [2ms, 2.5ms]
	//   client 2: read x -> "old"  [3ms, 3.5ms]
	//   Porcupine confirms this violation.
}

// An acknowledged write is lost.
func ExampleDurable() {
	var h history.History
	write := h.Invoke(1, 0, history.Input{F: history.Append, Key: "log", Value: "paid"})
	h.Return(write, 2*time.Millisecond, history.OK, history.Output{})
	read := h.Invoke(2, 3*time.Millisecond, history.Input{F: history.Read, Key: "log"})
	h.Return(read, 4*time.Millisecond, history.OK, history.Output{})
	for _, v := range checkers.Durable(&h) {
		fmt.Println(v.Message)
	}
	// Output:
	// key "log": client 1's append of "paid" was acknowledged but is missing at the end: client 2 read nothing
	//   client 1: append log "paid"  [0s, 2ms]
	//   client 2: read log -> nothing  [3ms, 4ms]
}

// Two nodes learn different decisions.
func ExampleAgreement() {
	proposed := []string{"blue", "green"}
	for _, v := range checkers.Agreement(proposed, []checkers.Decision{
		{Who: "node 1", Slot: 4, Value: "blue"},
		{Who: "node 3", Slot: 4, Value: "green"},
		{Who: "node 3", Slot: 5, Value: "red"},
	}) {
		fmt.Printf("%s: %s\n", v.Kind, v.Message)
	}
	// Output:
	// two values decided: slot 4: node 1 learned "blue", but node 3 learned "green"
	// never proposed: slot 5: node 3 learned "red", which was never proposed
}

// Two replicas applied the same updates in different orders.
func ExampleConverged() {
	for _, v := range checkers.Converged([]checkers.Replica{
		{Name: "node 1", State: map[string]string{"color": "blue", "size": "7"}},
		{Name: "node 2", State: map[string]string{"color": "green", "size": "7"}},
	}) {
		fmt.Println(v.Message)
	}
	// Output:
	// key "color": node 1 has "blue", but node 2 has "green"
}

// A client writes to the primary and reads from a backup.
func ExampleSessions() {
	var h history.History
	h.Return(h.Invoke(1, 0, history.Input{F: history.Write, Value: "a"}), 2*time.Millisecond, history.OK, history.Output{})
	h.Return(h.Invoke(1, 3*time.Millisecond, history.Input{F: history.Read}), 4*time.Millisecond, history.OK, history.Output{})
	for _, v := range checkers.Sessions(&h, checkers.ReadYourWrites, checkers.MonotonicReads) {
		fmt.Printf("%s: %s\n", v.Kind, v.Message)
	}
	// Output:
	// read your writes: client 1 read nothing after it had written "a"
	//   client 1: write "a"  [0s, 2ms]
	//   client 1: read -> nothing  [3ms, 4ms]
}

// Reads from a backup may be at most 5 ms behind.
func ExampleMeasureStaleness() {
	var h history.History
	do := func(at int, in history.Input, out history.Output) {
		now := time.Duration(at) * time.Millisecond
		h.Return(h.Invoke(1, now, in), now+time.Millisecond, history.OK, out)
	}
	do(0, history.Input{F: history.Write, Value: "a"}, history.Output{})
	do(2, history.Input{F: history.Write, Value: "b"}, history.Output{})
	do(6, history.Input{F: history.Read}, history.Output{Value: "a", Found: true})
	do(9, history.Input{F: history.Read}, history.Output{Value: "a", Found: true})
	staleness := checkers.MeasureStaleness(&h)
	fmt.Println(staleness)
	for _, v := range staleness.OlderThan(5 * time.Millisecond) {
		fmt.Println(v.Message)
	}
	// Output:
	// 2 of 2 reads are stale, by at most 6ms
	// client 1 read "a", 6ms and 1 version out of date; the limit is 5ms
	//   client 1: write "a"  [0s, 1ms]
	//   client 1: write "b"  [2ms, 3ms]
	//   client 1: read -> "a"  [9ms, 10ms]
}

// A refund was paid twice.
func ExampleConserved() {
	for _, v := range checkers.Conserved(100, []checkers.Reading{
		{When: "at 1s", Parts: []checkers.Part{{Name: "customer", Amount: 60}, {Name: "shop", Amount: 40}}},
		{When: "at 2s", Parts: []checkers.Part{{Name: "customer", Amount: 140}, {Name: "shop", Amount: 0}}},
	}) {
		fmt.Println(v.Message)
	}
	// Output:
	// at 2s: customer 140, shop 0: the sum is 140, want 100
}

// The orchestrator crashed and did not finish the saga.
func ExampleAllOrCompensated() {
	steps := []string{"reserve", "pay"}
	sagas := []checkers.Saga{{ID: "order 7", Steps: steps}, {ID: "order 8", Steps: steps}}
	for _, v := range checkers.AllOrCompensated(sagas, []checkers.SagaRecord{
		{Saga: "order 7", Step: "reserve"},
		{Saga: "order 8", Step: "reserve"},
		{Saga: "order 8", Step: "reserve", Compensated: true},
	}) {
		fmt.Printf("%s: %s\n", v.Kind, v.Message)
	}
	// Output:
	// half done: saga "order 7" ended incomplete: "reserve" is done, "pay" is not done
}

// After a crash an outbox sends one event twice and another one never.
func ExampleEffects() {
	for _, v := range checkers.Effects([]string{"order 7 placed", "order 8 placed"}, nil, []checkers.Effect{
		{Intent: "order 7 placed", Where: "broker"},
		{Intent: "order 7 placed", Where: "broker"},
	}) {
		fmt.Printf("%s: %s\n", v.Kind, v.Message)
	}
	// Output:
	// doubled effect: "order 7 placed" took effect twice: at broker and at broker
	// lost effect: "order 8 placed" was committed, but never took effect
}
