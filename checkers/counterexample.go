package checkers

import (
	"fmt"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A Counterexample is operations that show a violation, usually few.
type Counterexample struct {
	Key string // the key that the operations are about, or ""
	// Unexplained is the operation whose answer is impossible. For
	// linearizability, the history up to its return is the shortest one that is
	// not linearizable, unless a shorter one was too hard to decide. With a general
	// model, the operations under way at that time count with their later answers.
	// It is the zero Operation if it was too hard to find which answer that is.
	Unexplained history.Operation
	// Operations are sufficient to show the violation. They include Unexplained
	// and are in the order of their calls. With a general model they are no history of their own: no order
	// allows them, whichever state the earlier operations have left. If no few operations show that, as with a lock
	// for which somebody always waits, they may be all of the partition that began before the impossible answer.
	Operations []history.Operation
	// Kind is the kind of the violation; "" if the checker has no name for it.
	Kind string
	// Reason says in one sentence why the answer is impossible.
	Reason string
	// Confirmation says in one sentence whether Porcupine has confirmed a violation of linearizability. It is "" for
	// other violations.
	Confirmation string

	describe func(input, output any) string // nil for [models.Describe]
	cited    uint64                         // the call of the other operation that Reason names, or 0
	settled  uint64                         // a long counterexample only counts the operations that were answered before this event
}

// newCounterexample returns the counterexample that consists of the needed
// operations; operations are all on the key, and at is when the unexplained one
// returned. Some are only needed with an unknown outcome. They keep their real
// outcome, which makes the history no easier to linearize.
func (m *minimizer) newCounterexample(operations []history.Operation, needed []porcupine.Operation, at int64) *Counterexample {
	c := &Counterexample{Key: keyOf(needed)}
	isNeeded := callsOf(m.onlyObserved(needed, at))
	for _, op := range operations {
		if isNeeded[int64(op.Invoked)] {
			c.Operations = append(c.Operations, op)
		}
		if int64(op.Returned) == at {
			c.Unexplained = op
		}
	}
	m.dropOverwritten(c)
	addWitnesses(c, operations)
	c.Kind, c.Reason = explain(c, operations)
	return c
}

// withoutCulprit returns the counterexample of needed operations among which the impossible answer was not found.
func withoutCulprit(operations []history.Operation, needed []porcupine.Operation) *Counterexample {
	isNeeded := callsOf(needed)
	return &Counterexample{
		Key:        keyOf(needed),
		Operations: slices.DeleteFunc(slices.Clone(operations), func(op history.Operation) bool { return !isNeeded[int64(op.Invoked)] }),
		Reason:     "no order of these operations allows all their answers, and the search has ended before it found which one is wrong",
	}
}

// callsOf returns the set of the calls of operations, which identify them.
func callsOf(operations []porcupine.Operation) map[int64]bool {
	calls := make(map[int64]bool, len(operations))
	for i := range operations {
		calls[operations[i].Call] = true
	}
	return calls
}

// violation returns the violation that c shows.
func (c *Counterexample) violation(checker string) Violation {
	return Violation{Checker: checker, Kind: c.Kind, Message: c.String(), Counterexample: c}
}

// Describe returns an operation with its answer, as the model describes it.
func (c *Counterexample) Describe(op *history.Operation) string {
	output := op.Output
	if op.Outcome != history.OK {
		// An operation on logs may say what it had sent and polled until then.
		if _, reported := output.(history.Output); reported {
			return fmt.Sprintf("%s (outcome: %v)", models.Describe(op.Input, output), op.Outcome)
		}
		if op.Outcome == history.Failed {
			return fmt.Sprint(op.Input, " -> failed")
		}
		output = history.Unknown
	}
	if c.describe == nil {
		return models.Describe(op.Input, output)
	}
	return c.describe(op.Input, output)
}

// String returns the key and the reason, and the operations on a line each.
func (c *Counterexample) String() string {
	if c.Key != "" {
		return fmt.Sprintf("key %q: %s%s", c.Key, c.Reason, c.Lines())
	}
	return c.Reason + c.Lines()
}

// mostLines is how many operations of a counterexample are printed.
const mostLines = 12

// Lines returns the operations and the confirmation, each after a line break. Of many operations it only counts the earlier ones.
func (c *Counterexample) Lines() string {
	var b strings.Builder
	var last []history.Operation
	hidden := 0
	for _, op := range c.Operations {
		isNamed := op.Invoked == c.cited || op.Invoked == c.Unexplained.Invoked
		isSettled := len(c.Operations) > mostLines && op.Outcome == history.OK && op.Returned < c.settled
		if (isSettled || len(c.Operations)-hidden > mostLines) && !isNamed {
			hidden++
		} else {
			last = append(last, op)
		}
	}
	if hidden > 0 {
		fmt.Fprintf(&b, "\n  (%d earlier operations)", hidden)
	}
	unit := timeUnit(last)
	for i := range last {
		fmt.Fprintf(&b, "\n  %s", c.line(&last[i], unit))
	}
	if c.Confirmation != "" {
		b.WriteString("\n  " + c.Confirmation)
	}
	return b.String()
}
