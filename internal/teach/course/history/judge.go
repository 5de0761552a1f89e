// Package history is a lesson: a judge that decides whether the answers of a register can be right.
package history

import "slices"

// Linearizable reports whether the answers can be right: whether the operations can have happened one after the other, each between its
// call and its return, so that every read returned the value that was written last.
func Linearizable(history []Operation) bool { return possible(history, "") }

// possible reports whether there is an order for the remaining operations, if the register has this value before them.
func possible(rest []Operation, value string) bool {
	if len(rest) == 0 {
		return true
	}
	for i, next := range rest {
		if !canBeFirst(next, rest) || !next.Write && next.Value != value {
			continue
		}
		if possible(slices.Delete(slices.Clone(rest), i, i+1), next.Value) {
			return true
		}
	}
	return false
}

// canBeFirst reports whether an operation can have happened before all others: unless one of them had returned when it was called. An
// operation without an answer has never returned. It can also be the last one, and then it is as if it had not happened.
func canBeFirst(op Operation, all []Operation) bool {
	return !slices.ContainsFunc(all, func(other Operation) bool { return other.Return != 0 && other.Return < op.Call })
}
