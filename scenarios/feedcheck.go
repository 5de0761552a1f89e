package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/checkers/workload"
	"seedbed.example/sim/history"
)

// This file checks a [Feed]. To each subscriber it is a queue, and if it keeps an order, it is one log to all of them.

const examinedValues = "published values were checked at a subscriber"

func (r *feedRun) check() (checkers.Verdict, []checkers.Violation) {
	var found []checkers.Violation
	add := func(operations []history.Operation, p workload.Property) {
		result, err := workload.Check(r.world.Context(), history.Of(operations), p)
		if err != nil {
			panic(err.Error())
		}
		found = append(found, result.Violations...)
	}
	for i, s := range r.subscribers {
		if s == nil || len(found) > 0 {
			continue
		}
		queue := r.asQueue(i+1, s)
		add(queue, workload.TotalQueue{})
		tellAsFeed(found, i+1)
		if r.ExactlyOnce && len(found) == 0 {
			add(queue, workload.Queue{})
		}
		r.world.Examined(examinedValues, s.due)
	}
	if r.InOrder && len(found) == 0 {
		add(r.asLog(), workload.Kafka{})
	}
	if len(found) > 0 {
		return checkers.Violated, found
	}
	return checkers.Holds, nil
}

// tellAsFeed rewords the losses among the violations of a subscriber's queue, since the user has no queue.
func tellAsFeed(violations []checkers.Violation, client int) {
	for i, v := range violations {
		example := v.Counterexample
		published := slices.IndexFunc(example.Operations, func(op history.Operation) bool {
			return op.Input.(history.Input).F == history.Enqueue
		})
		if v.Kind != "lost" || published < 0 {
			continue
		}
		value := example.Operations[published].Input.(history.Input).Value
		reason := fmt.Sprintf("lost: the publication of %q was acknowledged, but client %d never received it", value, client)
		violations[i].Message = strings.Replace(v.Message, example.Reason, reason, 1)
		example.Reason = reason
	}
}

// asQueue returns all publications, and the subscriptions of one client that have brought something.
func (r *feedRun) asQueue(client int, s *subscriber) (operations []history.Operation) {
	due := make(map[string]bool, s.due)
	for _, value := range r.acknowledged[:s.due] {
		due[value] = true
	}
	for _, op := range r.world.History().Operations() {
		in, ok := op.Input.(history.Input)
		switch {
		case !ok:
		case in.F == history.Enqueue:
			if op.Outcome == history.OK && !due[in.Value] { // the subscriber may have finished before it arrived
				op.Outcome, op.Output = history.Unknown, nil
			}
			if r.refused[in.Value] { // see feedRun.publish
				op.Outcome = history.Failed
			}
			operations = append(operations, op)
		case in.F == history.Drain && op.Client == client && op.Outcome == history.OK:
			operations = append(operations, op)
		}
	}
	return operations
}

// asLog returns the publications as sends, and the subscriptions as polls of the values that were new to their clients.
func (r *feedRun) asLog() (operations []history.Operation) {
	polls := make([][][]history.Record, len(r.subscribers))
	positions := make(map[string]int64)
	partial := r.partialValues()
	for i, s := range r.subscribers {
		if s != nil {
			polls[i] = s.firstDeliveries(partial)
		}
		for _, record := range slices.Concat(polls[i]...) {
			positions[record.Value] = record.Offset
		}
	}
	for _, op := range r.world.History().Operations() {
		in, ok := op.Input.(history.Input)
		switch {
		case !ok:
		case in.F == history.Enqueue:
			sent := history.Record{Key: logName, Value: in.Value, Offset: -1}
			op.Input, op.Output = history.SendRecords(sent), nil
			if position, delivered := positions[in.Value]; delivered {
				sent.Offset = position
			}
			if op.Outcome == history.OK {
				op.Output = history.Records(sent)
			}
			operations = append(operations, op)
		case in.F == history.Drain && op.Outcome == history.OK && op.Client <= len(polls) && len(polls[op.Client-1]) > 0:
			own := &polls[op.Client-1]
			op.Input, op.Output = history.Input{F: history.Poll}, history.Records((*own)[0]...)
			*own = (*own)[1:]
			operations = append(operations, op)
		}
	}
	return operations
}

const logName = "feed"

// partialValues returns those whose publication has had an error, and that only some subscribers have got. The feed promises
// nothing about them, so they have no place in the common order.
func (r *feedRun) partialValues() map[string]bool {
	partial := make(map[string]bool)
	for _, op := range r.world.History().Operations() {
		in, ok := op.Input.(history.Input)
		if ok && in.F == history.Enqueue && op.Outcome != history.OK {
			partial[in.Value] = slices.ContainsFunc(r.subscribers, func(s *subscriber) bool { return s != nil && !s.has(in.Value) })
		}
	}
	return partial
}

// firstDeliveries returns the batches without the values that came again, and without the partial ones. A value without a
// position gets its rank.
func (s *subscriber) firstDeliveries(partial map[string]bool) (batches [][]history.Record) {
	seen := make(map[string]bool)
	for _, batch := range s.batches {
		var first []history.Record
		for _, record := range batch {
			if seen[record.Value] || partial[record.Value] {
				continue
			}
			seen[record.Value] = true
			if record.Offset <= 0 {
				record.Offset = int64(len(seen))
			}
			record.Key = logName
			first = append(first, record)
		}
		batches = append(batches, first)
	}
	return batches
}
