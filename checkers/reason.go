package checkers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim/history"
)

// The kinds of violations of linearizability that have a name.
const (
	unwrittenValue = "unwritten value" // no operation can have written it
	staleValue     = "stale value"     // the answer misses an earlier effect
	repeatedEffect = "repeated effect" // an append took effect more than once
)

// explain returns the kind of a counterexample, and a sentence that says why
// its answer is impossible; operations are all on its key. Only operations of
// registers and key-value stores have kinds. The sentence is true whatever else
// happened, and it mentions no operation that the counterexample lacks: see [Counterexample.cite].
func explain(c *Counterexample, operations []history.Operation) (kind, reason string) {
	answer, client := answerOf(&c.Unexplained), fmt.Sprintf("client %d", c.Unexplained.Client)
	kind, why := contradiction(c, operations)
	if why == "" {
		kind, why = "", impossibleSource(c, operations)
	}
	switch {
	case why != "":
		return kind, answer + strings.NewReplacer(client+"'s ", "its ", client+" had ", "it had ").Replace(why)
	case len(c.Operations) == 1:
		return "", answer + ", which no other operation explains"
	default:
		return "", answer + ", which no order of these operations allows"
	}
}

// contradiction returns the end of the sentence that begins with the answer; ""
// if there is no simple reason.
func contradiction(c *Counterexample, operations []history.Operation) (kind, why string) {
	if slices.ContainsFunc(operations, notOfStore) {
		return "", otherDecision(c, operations)
	}
	value, found := shownValue(&c.Unexplained)
	if !found && !isRead(&c.Unexplained) {
		return "", ""
	}
	if found && value != "" {
		if unwritten(value, &c.Unexplained, operations) {
			return unwrittenValue, cmp.Or(impossibleSource(c, operations), ", which no client had written")
		}
		if why := replaced(value, c, operations); why != "" {
			return staleValue, why
		}
		if why := repeated(value, c, operations); why != "" {
			return repeatedEffect, why
		}
	}
	for _, l := range losses(c.Operations) {
		if l.read.Invoked != c.Unexplained.Invoked {
			continue
		}
		if found && function(l.write.Input) == history.Append {
			return staleValue, fmt.Sprintf(", without %s, which had returned before", c.cite(l.write))
		}
		return staleValue, fmt.Sprintf(" after %s had returned", c.cite(l.write))
	}
	return staleValue, regression(c, operations)
}

// otherDecision explains that an operation of the counterexample has returned another
// decision, if all operations are proposals and reads of a decision.
func otherDecision(c *Counterexample, operations []history.Operation) string {
	if slices.ContainsFunc(operations, func(op history.Operation) bool {
		return function(op.Input) != history.Propose && function(op.Input) != history.Read
	}) {
		return ""
	}
	answer := c.Unexplained.Output.(history.Output)
	concurrent := ""
	for i := range c.Operations {
		op := &c.Operations[i]
		other, learned := shownValue(op)
		switch {
		case !learned || answer.Found && other == answer.Value:
		case op.Returned < c.Unexplained.Invoked:
			return fmt.Sprintf(" after client %d had learned the decision %q", op.Client, other)
		case answer.Found:
			concurrent = fmt.Sprintf(", but client %d learned the decision %q", op.Client, other)
		}
	}
	return concurrent
}

func notOfStore(op history.Operation) bool {
	switch function(op.Input) {
	case history.Read, history.Write, history.Append, history.CAS, history.Delete:
		return false
	default:
		return true
	}
}

// unwritten reports whether no operation can have written the value.
func unwritten(value string, observer *history.Operation, operations []history.Operation) bool {
	return !slices.ContainsFunc(operations, func(op history.Operation) bool {
		inTime := op.Invoked != observer.Invoked && op.Invoked < observer.Returned
		return inTime && op.Outcome != history.Failed && mayWrite(&op, value)
	})
}

// replaced explains that an operation of the counterexample had replaced the
// value, if only one operation can have written it.
func replaced(value string, c *Counterexample, operations []history.Operation) string {
	var writer *history.Operation
	for i := range operations {
		op := &operations[i]
		if !mayWrite(op, value) || op.Outcome == history.Failed || op.Invoked == c.Unexplained.Invoked {
			continue
		}
		if writer != nil || function(op.Input) == history.Append || input(op).Value != value || op.Outcome != history.OK {
			return ""
		}
		writer = op
	}
	if writer == nil {
		return ""
	}
	for i := range c.Operations {
		op := &c.Operations[i]
		if op.Outcome == history.OK && mayReplace(op) && op.Invoked > writer.Returned && op.Returned < c.Unexplained.Invoked {
			verb := "replaced"
			if function(op.Input) == history.Delete {
				verb = "deleted"
			}
			return fmt.Sprintf(" after %s had %s it", c.cite(op), verb)
		}
	}
	return ""
}

// mayWrite reports whether an operation may have written a part of the value.
func mayWrite(op *history.Operation, value string) bool {
	switch function(op.Input) {
	case history.Read, history.Delete:
		return false
	default:
		return !refused(op.Input, op.Output) && strings.Contains(value, input(op).Value)
	}
}
