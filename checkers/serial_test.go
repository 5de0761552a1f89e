package checkers

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A history is linearizable if and only if one of its orders is a proof.
func TestSomeSerialOrderProvesALinearizableHistory(t *testing.T) {
	count := make(map[Verdict]int)
	rapid.Check(t, func(t *rapid.T) {
		for _, id := range slices.Repeat([]string{"register", "kv", "queue", "mutex"}, 4) {
			model, _ := models.Find(id)
			h := drawHistory(t, id, 8)
			if len(models.Partition(h)) > 1 {
				continue // an order has operations on one key
			}
			want := Linearizable(t.Context(), h, model, 0).Verdict
			count[want]++
			if got := provenByAny(h, model, nil); got != (want == Holds) {
				t.Fatalf("an order is a proof: %v, but the verdict is %v\n%s", got, want, show(h))
			}
		}
	})
	if count[Holds] < 10 || count[Violated] < 10 {
		t.Errorf("got %v, want at least 10 of each verdict", count)
	}
}

// provenByAny tries all orders that begin in a way.
func provenByAny(h *history.History, model models.Model, begin []int) bool {
	if SerialOrder(h, model, begin) {
		return true
	}
	if len(begin) == h.Len() {
		return false
	}
	for i := range h.Len() {
		if !slices.Contains(begin, i) && provenByAny(h, model, append(begin[:len(begin):len(begin)], i)) {
			return true
		}
	}
	return false
}
