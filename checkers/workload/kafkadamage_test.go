package workload

import (
	"fmt"
	"slices"

	"seedbed.example/sim/history"
)

// A logAnswer is the answer of an operation on logs, of any outcome.
type logAnswer struct {
	op           *operation
	sent, polled []history.Record
}

func answerOf(op *operation) logAnswer {
	answer, _ := op.Output.(history.Output)
	if answer.Value == "" {
		return logAnswer{op: op}
	}
	all, sends := records(answer.Value), len(records(in(*op).Value))
	return logAnswer{op, all[:sends:sends], all[sends:]}
}

// changeAnswer returns a damage that changes a random answer with an outcome, if the function can change one.
func changeAnswer(name, kind string, outcome history.Outcome, change func(victim, *logAnswer) bool) damage {
	return damage{fmt.Sprintf("%s, with the outcome %v", name, outcome), kind, func(v victim) bool {
		for _, i := range v.r.Perm(len(v.all)) {
			a := answerOf(&v.all[i])
			if a.op.Outcome == outcome && change(v, &a) {
				a.op.Output = history.Records(slices.Concat(a.sent, a.polled)...)
				return true
			}
		}
		return false
	}}
}

// runOf returns where n records of one log begin that no rebalance interrupts, or -1.
func runOf(all []history.Record, n int) int {
	for i := 0; i+n <= len(all); i++ {
		interrupts := func(r history.Record) bool { return r.Key != all[i].Key || r.Rebalanced }
		if !slices.ContainsFunc(all[i:i+n], interrupts) {
			return i
		}
	}
	return -1
}

// committed reports whether the final polls have a value.
func (v victim) committed(r history.Record) bool {
	return slices.ContainsFunc(polled(*v.final(0)), func(other history.Record) bool { return other.Value == r.Value })
}

// forget removes a value from all polls.
func (v victim) forget(value string) {
	for i := range v.all {
		a := answerOf(&v.all[i])
		if len(a.polled) > 0 {
			rest := slices.DeleteFunc(a.polled, func(r history.Record) bool { return r.Value == value })
			a.op.Output = history.Records(slices.Concat(a.sent, rest)...)
		}
	}
}

func kafkaDamages() (all []damage) {
	for _, outcome := range []history.Outcome{history.OK, history.Failed, history.Unknown} {
		all = append(all,
			changeAnswer("a poll has a value at the next offset", "inconsistent offsets", outcome, misplaceValue),
			changeAnswer("a poll has a value at a new offset", "duplicate", outcome, moveRecord),
			changeAnswer("a poll leaves out a record", "poll skip", outcome, leaveOutRecord),
			changeAnswer("a poll has two records in the wrong order", "nonmonotonic poll", outcome, swapPolled),
			changeAnswer("a poll begins too late", "poll skip", outcome, beginLate),
			changeAnswer("a poll has a value from nowhere", "unexpected", outcome, inventRecord),
			changeAnswer("a transaction polls its own record", "precommitted read", outcome, pollOwnRecord))
	}
	for _, outcome := range []history.Outcome{history.OK, history.Unknown} {
		all = append(all,
			changeAnswer("a committed send was told another offset", "duplicate", outcome, misinformSender),
			changeAnswer("a committed record vanishes", "lost write", outcome, loseRecord))
	}
	return append(all,
		changeAnswer("a send has two records in the wrong order", "nonmonotonic send", history.OK, swapSent),
		changeAnswer("the record of a send is polled", "aborted read", history.Failed, pollAborted))
}

func misplaceValue(_ victim, a *logAnswer) bool {
	at := runOf(a.polled, 2)
	if at >= 0 {
		a.polled[at+1].Value = a.polled[at].Value
	}
	return at >= 0
}

func moveRecord(_ victim, a *logAnswer) bool {
	if len(a.polled) > 0 {
		a.polled[0].Offset += 1000
	}
	return len(a.polled) > 0
}

func leaveOutRecord(_ victim, a *logAnswer) bool {
	at := runOf(a.polled, 3)
	if at >= 0 {
		a.polled = slices.Delete(a.polled, at+1, at+2)
	}
	return at >= 0
}

func swapPolled(_ victim, a *logAnswer) bool {
	at := runOf(a.polled, 2)
	if at >= 0 {
		a.polled[at], a.polled[at+1] = a.polled[at+1], a.polled[at]
	}
	return at >= 0
}

// beginLate removes the first record of a poll by a client that has a certain position in its log.
func beginLate(v victim, a *logAnswer) bool {
	if a.op.Client == 0 || runOf(a.polled, 2) != 0 {
		return false
	}
	hasPosition := false
	for _, op := range v.all {
		if op.Client != a.op.Client || op.Invoked >= a.op.Invoked {
			continue
		}
		if op.Outcome == history.Unknown && op.Output == nil {
			hasPosition = false
		}
		if slices.ContainsFunc(polled(op), func(r history.Record) bool { return r.Key == a.polled[0].Key }) {
			hasPosition = true
		}
	}
	a.polled = a.polled[1:]
	return hasPosition
}

func inventRecord(_ victim, a *logAnswer) bool {
	a.polled = append(a.polled, history.Record{Key: "z", Value: "invented"})
	return len(a.polled) > 1
}

func pollOwnRecord(_ victim, a *logAnswer) bool {
	a.polled = append(a.polled, a.sent...)
	return len(a.sent) > 0 && in(*a.op).F == history.SendPoll
}

func misinformSender(v victim, a *logAnswer) bool {
	if len(a.sent) == 0 || !v.committed(a.sent[0]) {
		return false
	}
	a.sent[0].Offset += 1000
	return true
}

// loseRecord removes the first of two committed records from all polls, if the final ones go on beyond it.
func loseRecord(v victim, a *logAnswer) bool {
	if len(a.sent) < 2 || !v.committed(a.sent[0]) {
		return false
	}
	later := func(r history.Record) bool { return r.Key == a.sent[0].Key && r.Offset > a.sent[0].Offset }
	if !slices.ContainsFunc(polled(*v.final(0)), later) {
		return false
	}
	v.forget(a.sent[0].Value)
	return true
}

func swapSent(_ victim, a *logAnswer) bool {
	if runOf(a.sent, 2) != 0 {
		return false
	}
	a.sent[0], a.sent[1] = a.sent[1], a.sent[0]
	call := history.SendRecords(a.sent...)
	call.F = in(*a.op).F
	a.op.Input = call
	return true
}

func pollAborted(v victim, a *logAnswer) bool {
	if len(a.sent) == 0 {
		return false
	}
	v.final(0).Output = history.Records(append(polled(*v.final(0)), a.sent[0])...)
	return true
}
