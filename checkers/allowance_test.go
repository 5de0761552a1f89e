package checkers

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// hardHistory has an easy key, and one that no search decides.
func hardHistory() *history.History {
	h := new(history.History)
	appendWrite(h, "easy")
	appendHard(h, "hard")
	return h
}

// observedModels returns the model kv, as a built-in and as a general one. They call a function in each step.
func observedModels(stepped func()) []models.Model {
	model := kv()
	step := model.Porcupine.Step
	model.Porcupine.Step = func(state, input, output any) (bool, any) {
		stepped()
		return step(state, input, output)
	}
	return []models.Model{model, models.New("own", model.Porcupine)}
}

func TestBudgetOfStepsEndsTheSearch(t *testing.T) {
	const budget = 200_000
	steps := 0
	for _, model := range observedModels(func() { steps++ }) {
		var taken []int
		for range 2 {
			steps = 0
			result := LinearizableInSteps(t.Context(), hardHistory(), model, budget)
			if result.Verdict != Unknown || !slices.Equal(result.Undecided, []string{"hard"}) {
				t.Errorf("%s: got %v, want the undecided key hard", model.ID, result)
			}
			taken = append(taken, steps)
		}
		if taken[0] != taken[1] || steps > budget || steps < budget/10 {
			t.Errorf("%s: took %v steps, want the same twice, and somewhat fewer than %d", model.ID, taken, budget)
		}
	}
}

func TestContextEndsASearchWithStepsLeft(t *testing.T) {
	const interrupted = 50_000
	var stop context.CancelFunc
	steps := 0
	for _, model := range observedModels(func() {
		if steps++; steps == interrupted {
			stop()
		}
	}) {
		ctx, cancel := context.WithCancel(t.Context())
		steps, stop = 0, cancel
		result := LinearizableInSteps(ctx, hardHistory(), model, 100*interrupted)
		if result.Verdict != Unknown || steps < interrupted || steps > interrupted+2000 {
			t.Errorf("%s: %v after %d steps, want unknown soon after %d", model.ID, result.Verdict, steps, interrupted)
		}
	}
}

// Porcupine keeps a bit for each operation with every state that it has seen.
func TestSearchOfALongHistoryStaysWithinItsMemory(t *testing.T) {
	h := new(history.History)
	for range 8000 {
		appendWrite(h, "x")
	}
	appendHard(h, "x")
	a := limited(t.Context(), 10_000_000)
	a.memory = 20 << 20
	s, operations := newSearch(a, kv()), forPorcupine(h.Operations())
	var found searchResult
	bytes := allocated(func() { found = s.check(operations, 1<<30) })
	if found.result != porcupine.Unknown || a.expired() || bytes > 3*uint64(a.memory) { // with the garbage of its steps
		t.Errorf("%v with %d steps left, after %d bytes; want unknown after about %d",
			found.result, a.work, bytes, a.memory)
	}
}

func allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// Each read has only the value of the last write, which has replaced all others.
func TestMemoryOfCheckersGrowsLinearly(t *testing.T) {
	for name, check := range map[string]func(*history.History) []Violation{
		"Written": Written,
		"Siblings": func(h *history.History) []Violation {
			return append(Siblings(h, 0, false), Siblings(h, 0, true)...)
		},
	} {
		var bytes []uint64
		for _, n := range []int{1000, 16_000} {
			h := new(history.History)
			for i := range n {
				out := history.Output{Value: fmt.Sprint(i), Found: true}
				h.Return(h.Invoke(i%3, 0, history.Input{F: history.Write, Value: out.Value}), 0, history.OK, out)
				h.Return(h.Invoke((i+1)%3, 0, history.Input{F: history.Read}), 0, history.OK, out)
			}
			bytes = append(bytes, allocated(func() { checkViolations(t, name, check(h), nil) })/uint64(n))
		}
		if bytes[1] > 2*bytes[0] {
			t.Errorf("%s: %d bytes for each write of a short history, %d of a long one", name, bytes[0], bytes[1])
		}
	}
}
