package porcupinecheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/page"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A Result is what [Operations] or [Events] has found out.
type Result struct {
	// Verdict is holds, violated or unknown for Porcupine's Ok, Illegal and Unknown.
	Verdict checkers.Verdict
	// Proof has operations of one partition that no order allows, whichever state the earlier operations have left. They are
	// in the order of their calls. It is nil unless the verdict is violated.
	Proof []porcupine.Operation

	model      models.Model
	history    *history.History
	operations []operation // with the same indexes as in history
	checked    checkers.LinearizabilityResult
}

// String returns the verdict. For a violation it adds the reason, and a line for each operation of the proof.
func (r *Result) String() string {
	if r.Verdict != checkers.Violated {
		return fmt.Sprintf("%s (%s)", r.summary(), prose.LargeCount(len(r.operations), "operation"))
	}
	return prose.ForTerminal(r.summary() + ": " + r.proofText())
}

// WritePage writes an HTML file that shows the verdict, the proof and up to 2,000 operations. It needs no other file.
func (r *Result) WritePage(path string) error {
	check := page.Check{
		File: "history", Property: "Porcupine model", History: r.history, Model: r.model,
		Verdict: r.Verdict, Summary: r.summary(), Violations: r.checked.Violations(),
		Notation: func(text string) string { return text },
		Metadata: func(op *history.Operation) string { return r.metadata(r.original(op)) },
	}
	if r.Verdict == checkers.Violated {
		check.Violations[0].Message = r.proofText()
	}
	return atomicfile.Write(path, check.Write)
}

func (r *Result) summary() string {
	switch r.Verdict {
	case checkers.Holds:
		return "linearizable"
	case checkers.Violated:
		return "not linearizable"
	default:
		if r.checked.Dispute != "" {
			return r.checked.String()
		}
		return fmt.Sprintf("undecided: out of time for %d of %s", len(r.checked.Undecided), prose.Count(r.checked.Keys, "partition"))
	}
}

// proofText lists the wrong answer and the last operations. It has the times as plain numbers, since their unit is the user's.
func (r *Result) proofText() string {
	const most = 20
	c := r.checked.Counterexample
	var listed []porcupine.Operation
	for i, op := range r.Proof {
		if i >= len(r.Proof)-most || c.Operations[i].Invoked == c.Unexplained.Invoked {
			listed = append(listed, op)
		}
	}
	lines := []string{c.Reason}
	if len(listed) < len(r.Proof) {
		lines = append(lines, "("+prose.LargeCount(len(r.Proof)-len(listed), "earlier operation")+")")
	}
	for _, op := range listed {
		text := r.model.Porcupine.DescribeOperation(op.Input, op.Output)
		line := fmt.Sprintf("client %d: %s  [%d, %d]  %s", op.ClientId, text, op.Call, op.Return, r.metadata(op))
		lines = append(lines, strings.TrimSpace(line))
	}
	return strings.Join(append(lines, c.Confirmation), "\n  ")
}

func (r *Result) metadata(op porcupine.Operation) string {
	describe := r.model.Porcupine.DescribeOperationMetadata
	switch {
	case op.Metadata == nil:
		return ""
	case describe == nil:
		return fmt.Sprint(op.Metadata)
	default:
		return describe(op.Metadata)
	}
}

// original returns an operation of the history as the user has it.
func (r *Result) original(op *history.Operation) porcupine.Operation {
	i, _ := slices.BinarySearchFunc(r.history.Operations(), op.Invoked, func(other history.Operation, invoked uint64) int {
		return cmp.Compare(other.Invoked, invoked)
	})
	return r.operations[i].Operation
}
