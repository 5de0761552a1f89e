package conduct

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
)

// Messages changes what becomes of the messages of a recorded world now. An error says why nothing has changed.
type Messages struct{ World *engine.World }

// A Message selects a message that has been sent, and neither delivered nor dropped.
type Message struct {
	From, To int
	Name     string        // of its type
	Sent     time.Duration // 0 for any time
	Skip     int           // how many older ones that fit are passed over
}

// Drop loses a message.
func (s Messages) Drop(m Message) error {
	w := s.World
	e, err := s.find(m)
	if err == nil {
		w.Withdraw(e)
		s.note(m, faultkind.Loss, "does not receive %s of %s: it is dropped")
		w.Drop(e.Ref, "lost")
	}
	return err
}

// Deliver lets a message arrive now. If the receiver is paused or busy, the message is the next that it handles.
func (s Messages) Deliver(m Message) error {
	w := s.World
	e, err := s.find(m)
	if err != nil {
		return err
	}
	link := s.onLink(m)
	holdsUp := func(earlier engine.Arrival) bool { return w.HoldsUp(earlier.Ref, e.Ref) }
	if s.keepsOrder(e) && slices.ContainsFunc(link[:slices.Index(link, e)], holdsUp) {
		return errors.New("the link delivers in order, and an older message is in flight")
	}
	w.Withdraw(e)
	w.DeliverNext(e)
	return nil
}

// Delay lets a message arrive later.
func (s Messages) Delay(m Message, by time.Duration) error {
	w := s.World
	e, err := s.find(m)
	if err != nil {
		return err
	}
	if s.keepsOrder(e) {
		return errors.New("the link delivers in order")
	}
	w.Withdraw(e)
	due := max(e.At, w.Now())
	w.Deliver(e.Ref, due+w.UntilDelaysEnd(due, by, 0))
	s.note(m, faultkind.Delay, "will receive %s of %s later: it is delayed by "+by.String())
	return nil
}

// note tells explanations what has happened to a message. Format has its name, and that of its sender.
func (s Messages) note(m Message, kind faultkind.ID, format string) {
	w := s.World
	text := fmt.Sprintf(format, m.Name, w.Name(engine.NodeID(m.From)))
	w.Record(w.Now(), engine.FaultEvent, 0, engine.NodeID(m.To), 0, string(kind), text)
}

func (s Messages) keepsOrder(e engine.Arrival) bool {
	w := s.World
	p := w.Packet(e.Ref)
	return w.Network().Ordered(int(p.From.Node()), int(p.To.Node()), p.Kind.Network)
}

// find returns the event that delivers a message.
func (s Messages) find(m Message) (engine.Arrival, error) {
	w := s.World
	for _, e := range s.onLink(m) {
		send := &w.Trace().Events[w.Packet(e.Ref).Sent-1]
		if send.Name != m.Name || send.At > w.Now() || m.Sent != 0 && send.At != m.Sent {
			continue
		}
		if m.Skip--; m.Skip < 0 {
			return e, nil
		}
	}
	return engine.Arrival{}, errors.New("no such message is in flight")
}

// onLink returns the deliveries from the sender to the receiver of a message, the oldest first.
func (s Messages) onLink(m Message) []engine.Arrival {
	w := s.World
	if m.To < 1 || m.To > len(w.Actors()) {
		return nil
	}
	arrivals := slices.Concat(w.Arrivals(), w.Actor(engine.NodeID(m.To)).Inbox())
	arrivals = slices.DeleteFunc(arrivals, func(a engine.Arrival) bool {
		p := w.Packet(a.Ref)
		return int(p.From.Node()) != m.From || int(p.To.Node()) != m.To
	})
	sorted.Func(arrivals, func(a, b engine.Arrival) int {
		return cmp.Or(cmp.Compare(w.Packet(a.Ref).Sent, w.Packet(b.Ref).Sent), cmp.Compare(a.Order, b.Order))
	})
	return arrivals
}
