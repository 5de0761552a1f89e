//go:build long || slow

package porcupinecheck

import (
	"cmp"
	"context"
	"math"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
)

// drawOperations returns shuffled operations of a system, with many equal times. The metadata of each is its index.
func drawOperations(r *rand.Rand, execute system) []porcupine.Operation {
	origin := []int64{0, -15, 1_800_000_000_000_000_000, math.MinInt64, math.MaxInt64 - 100}[r.IntN(5)]
	clients, spread, faulty := 1+r.IntN(4), 1+r.Int64N(6), r.IntN(4) > 0
	operations := make([]porcupine.Operation, r.IntN(15))
	for i, index := range r.Perm(len(operations)) {
		for faulty && r.IntN(3) == 0 {
			execute(r) // an effect that nobody has asked for
		}
		at := origin + spread + 2*int64(i)
		op := porcupine.Operation{ClientId: r.IntN(clients), Call: at - r.Int64N(spread), Return: at + r.Int64N(spread), Metadata: index}
		op.Input, op.Output = execute(r)
		if r.IntN(20) == 0 {
			op.Return = math.MaxInt64
		}
		operations[index] = op
	}
	return operations
}

// asEvents returns the events of operations, with sparse and negative IDs.
func asEvents(operations []porcupine.Operation) (events []porcupine.Event) {
	for i, op := range operations {
		id := 1000*i - 3000
		events = append(events,
			porcupine.Event{ClientId: op.ClientId, Kind: porcupine.CallEvent, Value: op.Input, Id: id, Metadata: i},
			porcupine.Event{ClientId: op.ClientId, Kind: porcupine.ReturnEvent, Value: op.Output, Id: id, Metadata: i})
	}
	at := func(e porcupine.Event) int64 {
		if e.Kind == porcupine.CallEvent {
			return operations[e.Metadata.(int)].Call
		}
		return operations[e.Metadata.(int)].Return
	}
	slices.SortStableFunc(events, func(a, b porcupine.Event) int { return cmp.Compare(at(a), at(b)) })
	return events
}

// strict returns a model that fails the test if it is asked about an operation that is not in the history.
func strict(t *testing.T, m porcupine.Model, operations []porcupine.Operation) porcupine.Model {
	check := func(input, output any) {
		if !slices.ContainsFunc(operations, func(op porcupine.Operation) bool {
			return reflect.DeepEqual(op.Input, input) && reflect.DeepEqual(op.Output, output)
		}) {
			t.Errorf("the model got %v -> %v, which is not in %v", input, output, operations)
		}
	}
	checking := m
	checking.Step = func(state, input, output any) (bool, any) {
		check(input, output)
		return m.Step(state, input, output)
	}
	if m.StepContext != nil {
		checking.StepContext = func(ctx context.Context, state, input, output any) (bool, any) {
			check(input, output)
			return m.StepContext(ctx, state, input, output)
		}
	}
	return checking
}

// checkProof asks Porcupine whether the proof is linearizable: alone, and after all earlier operations of its part
// together with any of the others.
func checkProof(t *testing.T, r *rand.Rand, m porcupine.Model, result *Result) {
	m.Partition = nil
	if porcupine.CheckOperations(m, result.Proof) {
		t.Fatalf("the proof is linearizable: %v", result)
	}
	inProof := func(op operation) bool {
		return slices.ContainsFunc(result.Proof, func(other porcupine.Operation) bool { return other.Metadata == op.Metadata })
	}
	part := result.operations[slices.IndexFunc(result.operations, inProof)].part
	// The operations under way when the proof begins may have led to its state, so they stay too.
	for range 4 {
		var some []porcupine.Operation
		for _, op := range result.operations {
			if op.part == part && (inProof(op) || op.Call < result.Proof[0].Call || r.IntN(2) == 0) {
				some = append(some, op.Operation)
			}
		}
		if porcupine.CheckOperations(m, some) {
			t.Fatalf("%v\nbut these operations have an order: %v", result, some)
		}
	}
}

func TestVerdictsAreThoseOfPorcupine(t *testing.T) {
	for number, s := range styles {
		for _, form := range []string{"operations", "events"} {
			t.Run(s.name+"/"+form, func(t *testing.T) {
				seeds := slow.Or(200, 2000)
				count := make(map[checkers.Verdict]int)
				page := filepath.Join(t.TempDir(), "page.html")
				for seed := range seeds {
					r := rand.New(rand.NewPCG(uint64(seed), uint64(number)))
					operations := drawOperations(r, s.start())
					result, want := checkBoth(t, s.model, operations, form)
					if result.Verdict != want {
						t.Fatalf("seed %d: %v, want %v: %v", seed, result, want, operations)
					}
					if want == checkers.Violated {
						checkProof(t, r, s.model, result)
					}
					// A page takes far longer than a check.
					if count[want]%200 == 0 {
						if err := result.WritePage(page); err != nil {
							t.Fatalf("seed %d: %v", seed, err)
						}
					}
					count[want]++
				}
				t.Log(count)
				if min(count[checkers.Holds], count[checkers.Violated]) < seeds/8 {
					t.Errorf("got %v, want each verdict for an eighth of the histories", count)
				}
			})
		}
	}
}

// checkBoth returns the result of this package, and the verdict of Porcupine.
func checkBoth(t *testing.T, m porcupine.Model, operations []porcupine.Operation, form string) (result *Result, want checkers.Verdict) {
	var linearizable bool
	var err error
	if form == "events" {
		linearizable = porcupine.CheckEvents(m, asEvents(operations))
		result, err = Events(t.Context(), strict(t, m, operations), asEvents(operations))
	} else {
		linearizable = porcupine.CheckOperations(m, operations)
		result, err = Operations(t.Context(), strict(t, m, operations), operations)
	}
	if err != nil {
		t.Fatal(err)
	}
	if linearizable {
		return result, checkers.Holds
	}
	return result, checkers.Violated
}
