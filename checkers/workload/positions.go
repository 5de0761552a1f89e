package workload

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// A logClient is the last records that a client has sent to each log, and polled from it.
type logClient struct {
	sent        map[*log]*step // of those that had taken effect when their operations returned
	polled      map[*log]*step // by successful operations, unless the client is a subscriber
	subscribed  bool
	fromStart   bool   // its last assign was final, and all its polls since then are known
	unknownPoll uint64 // the call of its last poll of unknown outcome that has no answer

	// These have the last records of any operation, since the order within one must be right whatever its outcome is.
	lastSent, lastPolled map[*log]*step
}

func newLogClient() *logClient {
	return &logClient{
		sent: map[*log]*step{}, polled: map[*log]*step{}, lastSent: map[*log]*step{}, lastPolled: map[*log]*step{},
	}
}

// followClients checks that the offsets of each client grow, and that its polls leave nothing out.
func (b *broker) followClients() {
	clients := make(map[int]*logClient)
	unordered := 0
	for i := range each(b.c, b.steps) {
		s := &b.steps[i]
		client := clients[s.op.Client]
		if client == nil {
			client = newLogClient()
			clients[s.op.Client] = client
		}
		switch {
		case s.log == nil:
			b.move(client, s.op)
		case s.slot == nil:
		case !s.polled:
			b.followSend(client, s)
		default:
			mayHaveMoved := b.followPoll(client, s)
			if mayHaveMoved {
				unordered++
			}
		}
	}
	if unordered > 0 {
		b.c.count("polled by subscribers, in any order", unordered)
	}
}

func (b *broker) followSend(client *logClient, s *step) {
	last := client.lastSent[s.log]
	if last == nil || last.op != s.op {
		last = client.sent[s.log]
	}
	if last != nil && last.slot.offset >= s.slot.offset {
		b.wrong("nonmonotonic send", s.log, func() string { return succession("sent to", last, s) }, s.op, last.op)
	}
	client.lastSent[s.log] = s
	// A send of unknown outcome that was told no offset may be overtaken by the client's next one.
	if s.op.Outcome == history.OK || s.offset >= 0 {
		client.sent[s.log] = s
	}
}

// followPoll checks a polled record, unless the server may have moved the client before it. It reports whether so.
func (b *broker) followPoll(client *logClient, s *step) (mayHaveMoved bool) {
	last := client.lastPolled[s.log]
	sameOperation := last != nil && last.op == s.op
	if !sameOperation {
		last = client.polled[s.log]
	}
	mayHaveMoved = s.rebalanced || client.subscribed && (!sameOperation || last.poll != s.poll)
	if last != nil && !mayHaveMoved {
		b.checkPoll(last, s, client.unknownPoll > last.op.Invoked)
	}
	client.lastPolled[s.log] = s
	client.fromStart = client.fromStart && !mayHaveMoved
	if s.op.Outcome == history.OK && !client.subscribed {
		client.polled[s.log] = s
		s.slot.fromStart = s.slot.fromStart || client.fromStart
	}
	return mayHaveMoved
}

// move applies an assign, a subscribe or a poll of unknown outcome to the positions of a client.
func (b *broker) move(client *logClient, op *operation) {
	in := input(op)
	client.fromStart = in.Final && answered(op, history.Assign)
	if in.F != history.Assign && in.F != history.Subscribe {
		client.unknownPoll = op.Invoked
		return
	}
	keys, err := history.ParseElements(in.Value)
	if err != nil {
		b.c.refuse(op, err)
	}
	client.subscribed = in.F == history.Subscribe || client.subscribed && op.Outcome != history.OK
	kept := make(map[*log]*step)
	for _, key := range each(b.c, keys) {
		l := b.byKey[key]
		if client.polled[l] != nil && !client.subscribed && !in.Final {
			kept[l] = client.polled[l]
		}
	}
	client.polled = kept
}

// checkPoll checks two records that a client has polled one after the other.
func (b *broker) checkPoll(last, s *step, maySkip bool) {
	switch {
	case s.slot.index <= last.slot.index:
		b.wrong("nonmonotonic poll", s.log, func() string { return succession("polled", last, s) }, s.op, last.op)
	case s.slot.index > last.slot.index+1 && !maySkip:
		skipped := s.log.slots[last.slot.index+1]
		kind := "poll skip"
		if skipped.polled == nil && skipped.sent != nil && s.op.Outcome == history.OK && !skipped.lost {
			kind, skipped.lost = "lost write", true
		}
		b.wrong(kind, s.log, func() string {
			return fmt.Sprintf("%s, although offset %d has %q", succession("polled", last, s), skipped.offset,
				abridge(skipped.value.text))
		}, s.op, last.op, skipped.witness)
	}
}

func succession(verb string, last, s *step) string {
	return fmt.Sprintf("client %d %s offset %d and then %d", s.op.Client, verb, last.slot.offset, s.slot.offset)
}

// findLost looks at the committed records that no successful poll has. A client can begin beyond one only if a poll
// of unknown outcome has consumed it.
func (b *broker) findLost() {
	unseen := 0
	for _, l := range each(b.c, b.logs) {
		unseen += b.findLostIn(l)
	}
	for _, s := range each(b.c, b.steps) {
		if s.log != nil && s.slot == nil && s.op.Outcome == history.OK && !s.value.polled {
			unseen++
		}
	}
	b.c.count("never polled", unseen)
	if unseen > 0 {
		b.c.leaveOpen("no poll has %s: poll all logs from their beginning at the end",
			prose.LargeCount(unseen, "acknowledged record"))
	}
}

// findLostIn reports the lost records of a log, and returns the number of those about which it can't tell.
func (b *broker) findLostIn(l *log) (unseen int) {
	var beyond *slot // of the later records, the one whose poll is hardest to excuse
	for i := range each(b.c, l.slots) {
		s := l.slots[len(l.slots)-1-i]
		switch {
		case s.polled != nil:
			if beyond == nil || s.fromStart || !beyond.fromStart && s.polled.Returned <= beyond.polled.Returned {
				beyond = s
			}
		case s.lost || s.sent == nil:
		case beyond == nil && s.sent.Outcome != history.OK: // no client waits for it
		case beyond == nil || !beyond.fromStart && (s.delivered || mayAffect(b.unknownPoll, beyond.polled)):
			unseen++
		default:
			b.wrong("lost write", l, func() string {
				return fmt.Sprintf("no successful poll has %q at offset %d, although offset %d was polled",
					abridge(s.value.text), s.offset, beyond.offset)
			}, beyond.polled, s.sent)
		}
	}
	return unseen
}
