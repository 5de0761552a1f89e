package page

import (
	"slices"
	"strings"

	"seedbed.example/sim/history"
)

// unseenTransactions returns those without an answer of which no read shows an effect. If the history has an order, it has
// one in which they never took place. Porcupine would try each subset of them, and mostly run out of time.
func unseenTransactions(operations []history.Operation) map[*history.Operation]bool {
	type element struct{ key, value string }
	seen := make(map[element]bool)
	isList := make(map[string]bool)
	for i := range operations {
		for _, step := range stepsOf(&operations[i]) {
			switch step.F {
			case history.Append:
				isList[step.Key] = true
			case history.Read:
				for _, value := range elementsOf(step.Value) {
					seen[element{step.Key, value}] = true
				}
			}
		}
	}

	mayShow := func(step history.Step) bool {
		if step.F == history.Read {
			return false
		}
		values := elementsOf(step.Value)
		if len(values) == 0 || step.F == history.Write && isList[step.Key] { // a read can show that by what it lacks
			return true
		}
		return seen[element{step.Key, values[0]}]
	}
	unseen := make(map[*history.Operation]bool)
	for i := range operations {
		op := &operations[i]
		if op.Outcome != history.Unknown {
			continue
		}
		steps := stepsOf(op)
		if len(steps) > 0 && !slices.ContainsFunc(steps, mayShow) {
			unseen[op] = true
		}
	}
	return unseen
}

// stepsOf returns the steps of a transaction, with the values read if it has an answer. Other operations have none.
func stepsOf(op *history.Operation) []history.Step {
	in, _ := op.Input.(history.Input)
	if in.F != history.Txn {
		return nil
	}
	text := in.Value
	if out, ok := op.Output.(history.Output); ok && op.Outcome == history.OK {
		text = out.Value
	}
	steps, _ := history.ParseSteps(text) // the model has accepted it
	return steps
}

// elementsOf returns those of a list, or else the words of a value.
func elementsOf(value string) []string { return strings.Fields(strings.Trim(value, "[]")) }
