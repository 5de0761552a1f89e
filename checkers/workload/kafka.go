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
// After a poll of unknown outcome it may be further ahead. Within one poll, the records of a log always follow each
// other. The verdict is unknown if an acknowledged record was never polled, and nothing proves that it is lost.
//
// Kinds:
//   - "inconsistent offsets": two records have the same offset.
//   - "duplicate": a value has more offsets than it was sent.
//   - "lost write": an acknowledged record is never polled, although a later one is.
//   - "poll skip" and "nonmonotonic poll": a client leaves out a record, or goes back.
//   - "nonmonotonic send": a client gets an offset that is not above its last one.
//   - "aborted read", "precommitted read" and "unexpected": a poll has a value whose send failed, is in the same
//     transaction, or was not called.
//   - "G1c": transactions have polled each other's records in a cycle, of which a step may also be that one was called
//     after another had returned.
//
// Kafka does not isolate the sends of transactions, so cycles through the order of offsets, such as G0, are no
// violations. As in Jepsen, they are only counted.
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
	b.matchSends()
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

	unknownPoll          *operation // the first; nil if there is none
	acknowledged, polled int
	transactions         bool // whether an operation does more than send one record, or poll
}

type log struct {
	key      string
	slots    []*slot // in the order in which they were found, until check sorts them
	rising   []int64 // the offsets that were the highest when they were found, as most are
	atRising []*slot
	others   map[int64]*slot
	byValue  map[string]*logValue
}

// at returns the slot at an offset; nil if none is known.
func (l *log) at(offset int64) *slot {
	if i, found := slices.BinarySearch(l.rising, offset); found {
		return l.atRising[i]
	}
	return l.others[offset]
}

func (l *log) insert(s *slot) {
	if l.slots = append(l.slots, s); len(l.rising) == 0 || s.offset > l.rising[len(l.rising)-1] {
		l.rising, l.atRising = append(l.rising, s.offset), append(l.atRising, s)
	} else {
		l.others[s.offset] = s
	}
}

// A slot is an offset that is known to have a record.
type slot struct {
	offset       int64
	index        int // among the slots of its log
	value        *logValue
	witness      *operation // the first to name it
	sent, polled *operation // the acknowledged send, and the first poll to return; either may be nil
	lost         bool       // whether it has been counted as such
}

// A logValue is a value that was sent to a log, or polled from it.
type logValue struct {
	text    string
	attempt *operation // the send that can take effect first; nil if there is none
	sends   int        // that did not fail
	first   *slot
	offsets int
	polled  bool
}

// A step is one record of a successful send or poll, or an operation that changes the positions of its client.
type step struct {
	op     *operation
	log    *log // nil if it is no record
	value  *logValue
	slot   *slot // nil if the offset is not known
	polled bool
	poll   int32 // of those in its transaction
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
	var sent []history.Record
	if in.F == history.Send || in.F == history.SendPoll {
		sent = b.records(op, in.Value)
	}
	b.transactions = b.transactions || in.F == history.SendPoll || len(sent) > 1
	for _, r := range each(b.c, sent) {
		_, v := b.find(r)
		if v.attempt = earliestAttempt(v.attempt, op); op.Outcome != history.Failed {
			v.sends++
		}
	}
	switch {
	case op.Outcome == history.Failed:
	case in.F == history.Assign || in.F == history.Subscribe:
		b.steps = append(b.steps, step{op: op})
	case op.Outcome == history.OK:
		b.addAnswer(op, sent)
	case in.F != history.Send:
		b.steps, b.unknownPoll = append(b.steps, step{op: op}), cmp.Or(b.unknownPoll, op)
	}
}

func (b *broker) addAnswer(op *operation, sent []history.Record) {
	answer := b.records(op, output(op).Value)
	same := func(a, b history.Record) bool { return a.Key == b.Key && a.Value == b.Value }
	if len(answer) < len(sent) || !slices.EqualFunc(sent, answer[:len(sent)], same) ||
		input(op).F == history.Send && len(answer) > len(sent) {
		b.c.refuse(op, fmt.Errorf("the answer is [%s]: want the same records, with their offsets",
			abridge(output(op).Value)))
	}
	poll := int32(0)
	for i, r := range each(b.c, answer) {
		if r.NextPoll {
			poll++
		}
		s := step{op: op, polled: i >= len(sent), poll: poll}
		s.log, s.value = b.find(r)
		if s.polled {
			b.polled, s.value.polled = b.polled+1, true
		} else {
			b.acknowledged++
		}
		if r.Offset >= 0 {
			b.place(&s, r.Offset)
		} else if s.polled {
			b.c.refuse(op, errors.New("a polled record has no offset: want KEY=VALUE@OFFSET"))
		}
		b.steps = append(b.steps, s)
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
func (b *broker) place(s *step, offset int64) {
	l, v := s.log, s.value
	at := l.at(offset)
	if at == nil {
		at = &slot{offset: offset, value: v, witness: s.op}
		l.insert(at)
		v.first, v.offsets = cmp.Or(v.first, at), v.offsets+1
	}
	if s.slot = at; at.value != v {
		b.wrong("inconsistent offsets", l, func() string {
			return fmt.Sprintf("offset %d has both %q and %q", offset, abridge(at.value.text), abridge(v.text))
		}, s.op, at.witness)
	} else if !s.polled && at.sent != nil {
		b.wrong("inconsistent offsets", l, func() string {
			return fmt.Sprintf("two sends got offset %d", offset)
		}, s.op, at.sent)
	}
	if s.polled {
		at.polled = firstReturned(at.polled, s.op)
	} else {
		at.sent = s.op
	}
}

// wrong counts a violation in a log, and shows the first of its kind.
func (b *broker) wrong(kind string, l *log, reason func() string, operations ...*operation) {
	if b.c.found(kind) {
		b.c.show(kind, fmt.Sprintf("in the log %s, %s", abridge(l.key), reason()), operations...)
	}
}

// matchSends checks that sends explain the records, and finds the offsets that sends were not told.
func (b *broker) matchSends() {
	for i, s := range each(b.c, b.steps) {
		switch v := s.value; {
		case s.log == nil:
		case s.slot == nil && v.sends == 1 && v.offsets == 1:
			b.steps[i].slot, v.first.sent = v.first, s.op
		case s.polled && (!mayAffect(v.attempt, s.op) || v.attempt == s.op && v.sends == 1):
			kind, why := "unexpected", whyUnexpected(v.attempt, "sent")
			if v.attempt == s.op {
				kind, why = "precommitted read", "which the same transaction sent"
			} else if v.attempt != nil && v.attempt.Outcome == history.Failed {
				kind = "aborted read"
			}
			b.wrong(kind, s.log, func() string {
				return fmt.Sprintf("client %d polled %q, %s", s.op.Client, abridge(v.text), why)
			}, s.op, v.attempt)
		}
	}
	for _, l := range each(b.c, b.logs) {
		for _, s := range each(b.c, l.slots) {
			if v := s.value; s != v.first && v.offsets > v.sends && v.sends > 0 {
				b.wrong("duplicate", l, func() string {
					return fmt.Sprintf("%q has %d offsets, such as %d and %d, after %s", abridge(v.text), v.offsets,
						v.first.offset, s.offset, prose.Count(v.sends, "send"))
				}, s.witness, v.first.witness, v.attempt)
			}
		}
	}
}
