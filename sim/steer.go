package sim

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/base/steer"
)

// steered implements [steer.Messages].
type steered struct{ world *World }

// Messages lets the playground steer the messages of a world that records a trace.
func (w friendWorld) Messages() steer.Messages { return steered{w.World} }

// Drop implements [steer.Messages].
func (s steered) Drop(m steer.Message) error {
	w := s.world
	e, err := s.find(m)
	if err == nil {
		s.withdraw(e)
		s.note(m, "loss", "does not receive %s of %s: it is dropped")
		w.drop(e.ref, "lost")
	}
	return err
}

// Deliver implements [steer.Messages]. If the receiver is paused or busy, the message is the next that it handles.
func (s steered) Deliver(m steer.Message) error {
	w := s.world
	e, err := s.find(m)
	if err != nil {
		return err
	}
	if s.keepsOrder(e) && s.onLink(m)[0] != e {
		return errors.New("the link delivers in order, and an older message is in flight")
	}
	s.withdraw(e)
	e.at = w.now
	inbox := &w.actor(NodeID(m.To)).inbox
	waiting := inbox.len()
	if w.arrives(e) {
		w.queue.push(e) // a handler can't run inside the function that has called this one
	} else if inbox.len() > waiting {
		inbox.first(waiting)
	}
	return nil
}

// Delay implements [steer.Messages].
func (s steered) Delay(m steer.Message, by time.Duration) error {
	w := s.world
	e, err := s.find(m)
	if err != nil {
		return err
	}
	if s.keepsOrder(e) {
		return errors.New("the link delivers in order")
	}
	s.withdraw(e)
	due := max(e.at, w.now)
	e.at = due + w.untilDelaysEnd(due, by, 0)
	w.queue.push(e)
	s.note(m, "delay", "will receive %s of %s later: it is delayed by "+by.String())
	return nil
}

// note tells explanations what has happened to a message. Format has its name, and that of its sender.
func (s steered) note(m steer.Message, kind, format string) {
	w := s.world
	w.trace.add(w.now, FaultEvent, 0, NodeID(m.To), 0, kind, fmt.Sprintf(format, m.Name, w.Name(NodeID(m.From))))
}

func (s steered) keepsOrder(e event) bool {
	w := s.world
	p := &w.inFlight.values[e.ref]
	return w.network.Ordered(int(p.from.Node()), int(p.to.Node()), w.kinds.all[p.kind].network)
}

// find returns the event that delivers a message.
func (s steered) find(m steer.Message) (event, error) {
	w := s.world
	for _, e := range s.onLink(m) {
		send := &w.trace.Events[w.inFlight.values[e.ref].sent-1]
		if send.Name != m.Name || send.At > w.now || m.Sent != 0 && send.At != m.Sent {
			continue
		}
		if m.Skip--; m.Skip < 0 {
			return e, nil
		}
	}
	return event{}, errors.New("no such message is in flight")
}

// onLink returns the deliveries from the sender to the receiver of a message, the oldest first.
func (s steered) onLink(m steer.Message) []event {
	w := s.world
	if m.To < 1 || m.To >= len(w.actors) {
		return nil
	}
	w.queue.discard()
	events, inbox := slices.Clone(w.queue.heap), &w.actors[m.To].inbox
	for i := range inbox.len() {
		events = append(events, inbox.at(i))
	}
	events = slices.DeleteFunc(events, func(e event) bool {
		if e.kind != deliverEvent {
			return true
		}
		p := &w.inFlight.values[e.ref]
		return int(p.from.Node()) != m.From || int(p.to.Node()) != m.To
	})
	sorted.Func(events, func(a, b event) int {
		packets := w.inFlight.values
		return cmp.Or(cmp.Compare(packets[a.ref].sent, packets[b.ref].sent), cmp.Compare(a.seq, b.seq))
	})
	return events
}

// withdraw takes a delivery out of the queue, or out of the inbox of its receiver.
func (s steered) withdraw(e event) {
	w := s.world
	w.queue.discard()
	if i := slices.Index(w.queue.heap, e); i >= 0 {
		rise(w.queue.heap, i, event{}) // which comes before all others
		w.queue.pop()
		return
	}
	inbox := &w.actor(w.inFlight.values[e.ref].to).inbox
	for i := range inbox.len() {
		if inbox.at(i) == e {
			inbox.first(i)
			inbox.pop()
			return
		}
	}
}
