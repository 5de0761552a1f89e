package workload

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// A logClient is the last records that a client has sent to each log, and polled from it.
type logClient struct {
	sent, polled map[*log]*step
	inPoll       map[*log]*step // polled as a subscriber, whose position lasts only until the poll ends
	subscribed   bool
	unknownPoll  uint64 // the call of its last poll of unknown outcome
}

// followClients checks that the offsets of each client grow, and that its polls leave nothing out.
func (b *broker) followClients() {
	clients := make(map[int]*logClient)
	unordered := 0
	for i := range each(b.c, b.steps) {
		s := &b.steps[i]
		client := clients[s.op.Client]
		if client == nil {
			client = &logClient{sent: map[*log]*step{}, polled: map[*log]*step{}, inPoll: map[*log]*step{}}
			clients[s.op.Client] = client
		}
		switch {
		case s.log == nil:
			b.move(client, s.op)
		case s.slot == nil:
		case !s.polled:
			if last := client.sent[s.log]; last != nil && last.slot.offset >= s.slot.offset {
				b.wrong("nonmonotonic send", s.log, func() string { return succession("sent to", last, s) },
					s.op, last.op)
			}
			client.sent[s.log] = s
		case client.subscribed:
			if last := client.inPoll[s.log]; last != nil && last.op == s.op && last.poll == s.poll {
				b.checkPoll(last, s, false)
			} else {
				unordered++
			}
			client.inPoll[s.log] = s
		default:
			if last := client.polled[s.log]; last != nil {
				b.checkPoll(last, s, client.unknownPoll > last.op.Invoked)
			}
			client.polled[s.log] = s
		}
	}
	if unordered > 0 {
		b.c.count("polled by subscribers, in any order", unordered)
	}
}

// move applies an assign, a subscribe or a poll of unknown outcome to the positions of a client.
func (b *broker) move(client *logClient, op *operation) {
	in := input(op)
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
		if l := b.byKey[key]; client.polled[l] != nil && !client.subscribed {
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
		if skipped.polled == nil && !skipped.lost {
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

// findLost looks at the acknowledged records that were never polled. A client can begin beyond one only if a poll
// of unknown outcome has consumed it.
func (b *broker) findLost() {
	unseen := 0
	for _, l := range each(b.c, b.logs) {
		var beyond *slot // of the later records, the one that was polled first
		for i := range each(b.c, l.slots) {
			switch s := l.slots[len(l.slots)-1-i]; {
			case s.polled != nil:
				if beyond == nil || s.polled.Returned <= beyond.polled.Returned {
					beyond = s
				}
			case s.lost:
			case beyond == nil || mayAffect(b.unknownPoll, beyond.polled):
				unseen++
			default:
				b.wrong("lost write", l, func() string {
					return fmt.Sprintf("nobody polled %q at offset %d, although offset %d was polled",
						abridge(s.value.text), s.offset, beyond.offset)
				}, beyond.polled, s.sent)
			}
		}
	}
	for _, s := range each(b.c, b.steps) {
		if s.log != nil && s.slot == nil && !s.value.polled {
			unseen++
		}
	}
	if b.c.count("never polled", unseen); unseen > 0 {
		b.c.leaveOpen("no poll has %s: poll all logs from their beginning at the end",
			prose.LargeCount(unseen, "acknowledged record"))
	}
}
