package historyfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim/history"
)

// The return of an operation on logs says more than its answer. An :info or a :fail has the offsets that the client
// was told and the records that it polled, and any return may have a :rebalance-log. Files in which these parts are
// malformed still open. The check then knows less, so a violation is certain, but it is not certain that there is none.

// completeLogAnswer adds these parts to an operation that has returned.
func (w *jepsenWorkload) completeLogAnswer(op *history.Operation, e *jepsenEvent) {
	if op.Outcome != history.OK {
		reported, err := w.reported(op.Input.(history.Input), e.value)
		if err != nil {
			w.rec.doubt(ignoredRead, e.line, "ignored the :value of this %v: %v", e.typ, err)
		}
		if reported != nil {
			op.Output = history.Records(reported...)
		}
	}
	if e.rebalances != nil {
		w.markRebalances(op, e)
	}
}

// reported returns the records of an operation that did not succeed, as an answer has them. It returns nil if the value
// says no more than the call. That does not mean that nothing was polled: Jepsen repeats the call after an exception.
func (w *jepsenWorkload) reported(in history.Input, steps *value) ([]history.Record, error) {
	if in.Key != "" && steps.isPair() {
		steps = &steps.items[1]
	}
	if !slices.ContainsFunc(steps.items, hasResult) {
		return nil, nil
	}
	answer, err := w.logOutput(steps)
	if err != nil {
		return nil, err
	}
	// These texts were formatted in this package, and logOutput has read the steps, so there are no errors.
	records, _ := history.ParseRecords(in.Value)
	told, _ := history.ParseRecords(answer.Value)
	sent, _, _ := w.sent(steps)

	// The steps may end where the transaction did, so some records of the call may be missing.
	rest := records
	for _, r := range sent {
		at := slices.IndexFunc(rest, func(called history.Record) bool { return called.Key == r.Key && called.Value == r.Value })
		if at < 0 {
			return nil, fmt.Errorf("it sends %s to the log %s, but the call is %v", r.Value, r.Key, in)
		}
		rest[at].Offset = r.Offset
		rest = rest[at+1:]
	}
	polled := told[len(sent):]
	if in.F == history.Send && len(polled) > 0 {
		return nil, errors.New("it has polled records, but the call has no [:poll]")
	}
	return append(records, polled...), nil
}

// hasResult reports whether a step is a poll with its records, or a send with its offset.
func hasResult(step value) bool {
	switch string(step.item(0).name()) {
	case "poll":
		return !step.item(1).isNil()
	case "send":
		return step.item(2).kind == sequenceValue && !step.item(2).item(0).isNil()
	default:
		return false
	}
}

// markRebalances marks the polled records of the logs that the :rebalance-log names. As in Jepsen, the client has not
// been moved in any other log during the operation, also if there is no :rebalance-log.
func (w *jepsenWorkload) markRebalances(op *history.Operation, e *jepsenEvent) {
	out, answered := op.Output.(history.Output)
	if !answered || e.rebalances.isNil() && !strings.Contains(out.Value, " | ") {
		return
	}
	keys, understood := w.rebalancedKeys(e.rebalances)
	if !understood {
		w.rec.doubt(ignoredRead, e.line, "ignored the order of the polls beside :rebalance-log %s: "+
			"want [{:keys [KEY ...]} ...]", e.rebalances.excerpt())
	}
	sent, _ := history.ParseRecords(op.Input.(history.Input).Value)
	records, _ := history.ParseRecords(out.Value)
	for i := len(sent); i < len(records); i++ {
		records[i].NextPoll = false
		records[i].Rebalanced = !understood || keys[records[i].Key]
	}
	op.Output = history.Records(records...)
}

// rebalancedKeys returns the keys in the events of a :rebalance-log, and whether it has the form that Jepsen reads.
func (w *jepsenWorkload) rebalancedKeys(log *value) (keys map[string]bool, understood bool) {
	if !log.isNil() && log.kind != sequenceValue {
		return nil, false
	}
	keys = make(map[string]bool)
	for i := range log.items {
		named := log.items[i].field("keys")
		if log.items[i].kind != mapValue || !named.isNil() && named.kind != sequenceValue {
			return nil, false
		}
		for k := range named.items {
			keys[w.textOf(named.items[k].unquoted())] = true
		}
	}
	return keys, true
}
