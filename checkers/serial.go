package checkers

import (
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// SerialOrder reports whether an order of operations proves that a history is linearizable.
// It has indices of h.Operations(). Use it if the system under test can tell in which order it has
// executed operations: the check takes linear time, while [Linearizable] may have to try many orders.
//
// If the result is false, another order may still explain the history.
func SerialOrder(h *history.History, model models.Model, order []int) bool {
	needEvidenceFor(h, model)
	operations, state := h.Operations(), model.Porcupine.Init()
	placed, called := make([]bool, len(operations)), uint64(0) // the latest call so far
	for _, i := range order {
		op := &operations[i]
		if op.Outcome == history.Failed || placed[i] || op.Outcome == history.OK && op.Returned < called {
			return false
		}
		output := any(history.Unknown)
		if op.Outcome == history.OK {
			output = op.Output
		}
		fits, after := model.Porcupine.Step(state, op.Input, output)
		if !fits {
			return false
		}
		state, placed[i], called = after, true, max(called, op.Invoked)
	}
	for i := range operations {
		if operations[i].Outcome == history.OK && !placed[i] {
			return false
		}
	}
	return true
}
