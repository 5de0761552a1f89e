package faults

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
)

// A message of an earlier term or ballot does harm only if it arrives during a later election, which takes a
// millisecond. A random delay hardly ever ends then, so a held message is released by a rare event.

// A heldMessage is delayed for as long as its rule allows, unless it is released earlier.
type heldMessage struct {
	flight   engine.Flight
	strike   int // its index
	sent     time.Duration
	lately   time.Duration // see [React.Lately]
	events   int           // rare ones that are still to pass
	receiver int           // only its events count
	request  string        // unless it is "", only the sending of this type counts, which the message has answered
}

// mostHeld limits the messages that wait for events. Further ones are only late.
const mostHeld = 32

func (o *occasion) hold(p *engine.Operation) {
	r := o.reactor
	if len(r.held) == mostHeld {
		o.delay(p)
		return
	}
	held := heldMessage{strike: len(r.strikes), sent: p.Now, lately: time.Duration(o.Lately), receiver: p.Peer}
	if p.Op == opkind.Incoming {
		held.receiver = p.Node
	} else if r.fromServer(p) && o.dice.roll(2) == 1 {
		held.request = p.CauseKind
	}
	held.events = 1 + o.dice.roll(1<<o.dice.roll(4))
	o.await(held, time.Duration(o.Lasts), p)
}

// overtake holds a message until its receiver has handled a few others.
func (o *occasion) overtake(p *engine.Operation) {
	if len(o.held) == mostHeld {
		return
	}
	held := heldMessage{strike: len(o.strikes), sent: p.Now, receiver: p.Peer, events: 1 + o.dice.roll(1<<o.dice.roll(4))}
	if p.Op == opkind.Incoming {
		held.receiver = p.Node
	}
	o.await(held, o.longLength(), p)
}

// await delays the message that is being announced until it is released, but at most for some time.
func (o *occasion) await(held heldMessage, longest time.Duration, p *engine.Operation) {
	r := o.reactor
	o.strikeMessage(faultkind.Delay, longest, p)
	p.Done = append(p.Done, func(time.Duration) {
		held.flight = r.in.world.LastFlight()
		if held.flight.Undelayed > 0 {
			r.held = append(r.held, held)
		}
	})
}

// release counts an occasion for the held messages, and lets those arrive that have waited enough.
func (r *reactor) release(s *source, now, ago time.Duration) {
	waiting := r.held[:0]
	for _, held := range r.held {
		delay := &r.strikes[held.strike].place.By
		late := soon(now - held.flight.Undelayed)
		if late >= time.Duration(*delay) { // it has arrived
			continue
		}
		awaited := int(s.Node) == held.receiver && s.op() != opkind.Incoming && (held.request == "" || held.request == s.In)
		sameExchange := late <= held.lately/8
		if awaited && ago >= held.lately && !sameExchange {
			held.events--
		}
		if held.events > 0 {
			waiting = append(waiting, held)
		} else if r.in.world.Hasten(held.flight, held.flight.Undelayed+late) {
			*delay = Duration(late)
		}
	}
	r.held = waiting
}
