package checkers

import (
	"slices"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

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
