package workload

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// Kafka is the property of append-only logs with offsets, such as the partitions of Kafka: each [history.Send]
// puts its values at offsets of their own, which grow for each client and may have gaps, and each [history.Poll]
// goes on where the last one of its client ended.
//
// A client has no position in a log before its first poll, after an [history.Assign] without that log, and from a
// [history.Subscribe] to the next assign. It then begins at the first record or at one that a poll has reached.
// Within one operation, the records of a log follow each other, unless a [history.Record] says that the client may have
// been moved. The verdict is unknown if an acknowledged record was never polled, and nothing proves that it is lost.
//
// An operation that has failed, or whose outcome is unknown, may have an answer too. As in Jepsen, what it has polled
// must be at the right offsets and in order, but is not consumed: the client's next poll begins where this one did.
// Without an answer, a poll of unknown outcome may have moved its client any distance ahead. A send of unknown outcome
// has committed if a successful poll has one of its values. Only then do its offsets count.
//
// Kinds:
//   - "inconsistent offsets": two records have the same offset.
//   - "duplicate": a value has more offsets than it was sent.
//   - "lost write": a committed record is never polled, although a later one is.
//   - "poll skip" and "nonmonotonic poll": a client leaves out a record, or goes back.
//   - "nonmonotonic send": a client gets an offset that is not above its last one.
//   - "aborted read": a successful poll has a value whose send failed.
//   - "precommitted read" and "unexpected": a poll has a value whose send is in the same transaction, or was not called.
//   - "G1c": transactions have polled each other's records in a cycle, of which an edge may also be that one was called
//     after another had returned.
//
// Kafka does not isolate the sends of transactions, so cycles through the order of offsets, such as G0, are no
// violations.
type Kafka struct{}

// Checker implements [Property].
func (Kafka) Checker() string { return "kafka" }

func (Kafka) functions() []history.Function {
	return []history.Function{history.Send, history.Poll, history.SendPoll, history.Assign, history.Subscribe}
}

func (Kafka) check(c *check, operations []*operation) {
	b := &broker{c: c, byKey: make(map[string]*log), steps: make([]step, 0, len(operations))}
	for _, op := range each(c, operations) {
		b.add(op)
	}
	c.count("acknowledged", b.acknowledged)
	c.count("polled", b.polled)
	c.tested = c.tested || b.polled > 0
	b.commitUnknownSends()
	b.matchSends()
	b.findDuplicates()
	for _, l := range each(c, b.logs) {
		slices.SortFunc(l.slots, func(a, b *slot) int { return cmp.Compare(a.offset, b.offset) })
		for i, s := range each(c, l.slots) {
			s.index = i
		}
	}
	b.followClients()
	b.findLost()
	b.findCycles()
}

// A broker is what a history shows of all logs.
type broker struct {
	c     *check
	logs  []*log
	byKey map[string]*log
	steps []step // in the order of the calls

	unknownPoll          *operation // the first of unknown outcome and without an answer; nil if there is none
	acknowledged, polled int        // the records of successful operations
	transactions         bool       // whether an operation does more than send one record, or poll
}

// A step is one record of a poll or of a send that did not fail, or an operation that changes the positions of its client.
type step struct {
	op     *operation
	log    *log // nil if it is no record
	value  *logValue
	slot   *slot // nil if the offset is not known
	offset int64 // as the client was told it, or negative
	poll   int32 // of those in its transaction

	polled     bool
	rebalanced bool // of a poll: the client may have been moved before it
	committed  bool // of a send: it has certainly taken effect
}

func (b *broker) records(op *operation, text string) []history.Record {
	records, err := history.ParseRecords(text)
	if err != nil {
		b.c.refuse(op, err)
	}
	return records
}

func (b *broker) add(op *operation) {
	in := input(op)
	if in.F == history.Assign || in.F == history.Subscribe {
		if op.Outcome != history.Failed {
			b.steps = append(b.steps, step{op: op})
		}
		return
	}
	var sent []history.Record
	if in.F != history.Poll {
		sent = b.records(op, in.Value)
	}
	b.transactions = b.transactions || in.F == history.SendPoll || len(sent) > 1

	var polled []history.Record
	_, hasAnswer := op.Output.(history.Output)
	if hasAnswer {
		sent, polled = b.splitAnswer(op, sent)
	}
	b.addSent(op, sent)
	b.addPolled(op, polled)
	if !hasAnswer && op.Outcome == history.Unknown && in.F != history.Send {
		b.steps = append(b.steps, step{op: op})
		b.unknownPoll = cmp.Or(b.unknownPoll, op)
	}
}

// splitAnswer returns the records of a call with their offsets, and those that were polled.
func (b *broker) splitAnswer(op *operation, called []history.Record) (sent, polled []history.Record) {
	answer := b.records(op, output(op).Value)
	same := func(a, b history.Record) bool { return a.Key == b.Key && a.Value == b.Value }
	if len(answer) < len(called) || !slices.EqualFunc(called, answer[:len(called)], same) ||
		input(op).F == history.Send && len(answer) > len(called) {
		b.c.refuse(op, fmt.Errorf("the answer is [%s]: want the same records, with their offsets",
			abridge(output(op).Value)))
		return nil, nil
	}
	return answer[:len(called)], answer[len(called):]
}

func (b *broker) addSent(op *operation, sent []history.Record) {
	for _, r := range each(b.c, sent) {
		s := step{op: op, offset: r.Offset}
		s.log, s.value = b.find(r)
		s.value.attempt = earliestAttempt(s.value.attempt, op)
		if op.Outcome == history.Failed { // an aborted record leaves its offset empty
			continue
		}
		s.value.sends++
		if op.Outcome == history.OK {
			b.acknowledged++
			b.commit(&s)
		}
		b.steps = append(b.steps, s)
	}
}

func (b *broker) addPolled(op *operation, polled []history.Record) {
	poll := int32(0)
	for _, r := range each(b.c, polled) {
		if r.Offset < 0 {
			b.c.refuse(op, errors.New("a polled record has no offset: want KEY=VALUE@OFFSET"))
			return
		}
		if r.NextPoll {
			poll++
		}
		s := step{op: op, offset: r.Offset, poll: poll, polled: true, rebalanced: r.Rebalanced}
		s.log, s.value = b.find(r)
		if op.Outcome == history.OK {
			b.polled++
			s.value.polled = true
		}
		b.place(&s)
		b.steps = append(b.steps, s)
	}
}

// commit notes that a send has taken effect.
func (b *broker) commit(s *step) {
	s.committed = true
	if s.offset >= 0 {
		b.place(s)
	}
}

// commitUnknownSends finds the transactions of unknown outcome that have committed: a successful poll has a value that
// no other operation can have sent.
func (b *broker) commitUnknownSends() {
	isUnknownSend := func(s *step) bool { return s.op.Outcome == history.Unknown && s.log != nil && !s.polled }
	committed := make(map[*operation]bool)
	for _, s := range each(b.c, b.steps) {
		if isUnknownSend(&s) && s.value.polled && s.value.sends == 1 {
			committed[s.op] = true
		}
	}
	if len(committed) == 0 {
		return
	}
	for i := range each(b.c, b.steps) {
		s := &b.steps[i]
		if isUnknownSend(s) && committed[s.op] {
			b.commit(s)
		}
	}
}

func (b *broker) find(r history.Record) (*log, *logValue) {
	l := b.byKey[r.Key]
	if l == nil {
		l = &log{key: r.Key, others: make(map[int64]*slot), byValue: make(map[string]*logValue)}
		b.byKey[r.Key], b.logs = l, append(b.logs, l)
	}
	if r.Offset >= 0 {
		if s := l.at(r.Offset); s != nil && s.value.text == r.Value { // faster than the map
			return l, s.value
		}
	}
	v := l.byValue[r.Value]
	if v == nil {
		v = &logValue{text: r.Value}
		l.byValue[r.Value] = v
	}
	return l, v
}

// place notes the offset of a record.
func (b *broker) place(s *step) {
	l, v, offset := s.log, s.value, s.offset
	at := l.at(offset)
	if at == nil {
		at = &slot{offset: offset, value: v, witness: s.op}
		l.insert(at)
		v.first, v.offsets = cmp.Or(v.first, at), v.offsets+1
	}
	s.slot = at
	if at.value != v {
		b.wrong("inconsistent offsets", l, func() string {
			return fmt.Sprintf("offset %d has both %q and %q", offset, abridge(at.value.text), abridge(v.text))
		}, s.op, at.witness)
	} else if !s.polled && at.sent != nil {
		b.wrong("inconsistent offsets", l, func() string {
			return fmt.Sprintf("two sends got offset %d", offset)
		}, s.op, at.sent)
	}
	if !s.polled {
		at.sent = s.op
	} else if s.op.Outcome == history.OK {
		at.polled = firstReturned(at.polled, s.op)
	} else if s.op.Outcome == history.Unknown {
		at.delivered = true
	}
}

// wrong counts a violation in a log, and shows the first of its kind.
func (b *broker) wrong(kind string, l *log, reason func() string, operations ...*operation) {
	if b.c.found(kind) {
		b.c.show(kind, fmt.Sprintf("in the log %s, %s", abridge(l.key), reason()), operations...)
	}
}

// matchSends checks that sends explain the polled records, and finds the offsets that sends were not told.
func (b *broker) matchSends() {
	for i := range each(b.c, b.steps) {
		s := &b.steps[i]
		switch {
		case s.log == nil:
		case s.polled:
			b.checkSender(s)
		case s.slot == nil && s.value.sends == 1 && s.value.offsets == 1:
			s.slot = s.value.first
			if s.committed {
				s.slot.sent = s.op
			}
		}
	}
}

// checkSender checks that a polled value can have been committed before its poll returned.
func (b *broker) checkSender(s *step) {
	v := s.value
	var kind, why string
	switch {
	case v.attempt == s.op && (v.sends == 0 || v.sends == 1 && s.op.Outcome != history.Failed):
		kind, why = "precommitted read", "which the same transaction sent"
	case mayAffect(v.attempt, s.op):
		return
	case v.attempt == nil || v.attempt.Outcome != history.Failed:
		kind, why = "unexpected", whyUnexpected(v.attempt, "sent")
	case s.op.Outcome == history.OK:
		kind, why = "aborted read", whyUnexpected(v.attempt, "sent")
	default: // as in Adya's G1a, the reader must have committed
		b.c.count("aborted records in polls that did not succeed, which is allowed", 1)
		return
	}
	b.wrong(kind, s.log, func() string {
		return fmt.Sprintf("client %d polled %q, %s", s.op.Client, abridge(v.text), why)
	}, s.op, v.attempt)
}

// findDuplicates looks for values that have more offsets than sends.
func (b *broker) findDuplicates() {
	for _, l := range each(b.c, b.logs) {
		for _, s := range each(b.c, l.slots) {
			// A value without a send is a violation of another kind, unless no successful poll has it.
			v := s.value
			if s != v.first && v.offsets > max(v.sends, 1) && (v.sends > 0 || !v.polled) {
				b.wrong("duplicate", l, func() string {
					return fmt.Sprintf("%q has %d offsets, such as %d and %d, after %s", abridge(v.text), v.offsets,
						v.first.offset, s.offset, prose.Count(v.sends, "send"))
				}, s.witness, v.first.witness, v.attempt)
			}
		}
	}
}
