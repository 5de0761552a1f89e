package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Feed is a system that delivers published values to each of its subscribers, such as a topic of a broker or the watch of a
// store. Each client publishes unique values, and subscribes for a while, again and again. After the faults it reads to the
// end.
//
// Each subscriber must get each value whose Publish has succeeded at least once, and nothing that was not published. A
// subscription that stays open must also get what is published meanwhile. [Setup.Bound] says how long both may take. The
// history has a Publish as an enqueue, and a subscription as a drain.
//
// With a client library, the functions look like these:
//
//	Publish: func(p *sim.Process, value string) error {
//		return p.Within(time.Second, func(ctx context.Context) error { return publish(ctx, value) })
//	},
//	Subscribe: func(p *sim.Process, s *scenarios.Subscription) error {
//		return p.Within(s.For, func(ctx context.Context) error { return follow(ctx, s.After, s.Receive) })
//	},
type Feed struct {
	// Publish publishes a value. After an error the value may be delivered or not. With ExactlyOnce it may retry
	// only if the system recognizes the repetition.
	Publish func(p *sim.Process, value string) error

	// Subscribe subscribes from a position, passes on what is delivered, and disconnects when the time is up. If it polls, it may
	// return earlier. Its error is only logged, and may say no more than that.
	Subscribe func(p *sim.Process, s *Subscription) error

	// ExactlyOnce promises that no subscriber gets a value twice.
	ExactlyOnce bool

	// InOrder promises that all subscribers first get the values in the same order, and those of one publisher in the order of
	// its calls.
	InOrder bool

	// Failed is the error with which Publish says that the value will never be delivered. By default there is none.
	Failed error
}

// A Subscription is one call of [Feed.Subscribe].
type Subscription struct {
	After int64         // the highest position that this subscriber has received; at first 0
	For   time.Duration // how long it lasts

	received []history.Record
}

// Receive passes on a value that was delivered. Its position is the offset, revision or sequence number, from 1. If the server
// keeps the position of each subscriber, pass 0. Functions of [sim.Process.Run] may call it.
func (s *Subscription) Receive(position int64, value string) {
	s.received = append(s.received, history.Record{Value: value, Offset: position})
}

// Setup returns the workload and the check of the feed. Its other fields may be changed.
func (f Feed) Setup(w *sim.World) Setup {
	if f.Publish == nil || f.Subscribe == nil {
		panic("scenarios: a Feed needs both Publish and Subscribe")
	}
	run := &feedRun{Feed: f, world: w, refused: make(map[string]bool)}
	w.Examined(examinedValues, 0)
	return Setup{Workload: Workload{Operations: 30, Client: run.client}, Check: run.check}
}

// A feedRun is the feed of one run.
type feedRun struct {
	Feed
	world        *sim.World
	acknowledged []string        // the values whose Publish has succeeded so far
	subscribers  []*subscriber   // by the number of the client in the history, from 1; nil for other clients
	clients      int             // how many of them are not nil
	refused      map[string]bool // the values whose Publish has returned Feed.Failed
	live         liveCheck
}

// A subscriber is what a client knows. It survives a crash of the client.
type subscriber struct {
	published int
	isReading bool   // the faults have ended, and it reads to the end
	lastNote  string // about an error, so that a series of them has one line
	after     int64
	seen      map[string]bool
	batches   [][]history.Record // of its subscriptions, in their order
	due       int                // how many of the acknowledged values it had to get; those of the others came too late
}

func (r *feedRun) client(c *Client) {
	number := r.world.Client(c.ID()) // which also counts the clients of the test's own
	r.subscribers = append(r.subscribers, make([]*subscriber, max(number-len(r.subscribers), 0))...)
	if r.subscribers[number-1] == nil {
		r.subscribers[number-1] = &subscriber{seen: make(map[string]bool)}
		r.clients++
	}
	s := r.subscribers[number-1]
	c.Each(func(i int) {
		if c.Rand("feed").N(4) == 1 {
			r.subscribe(c, s, 100*time.Millisecond<<c.Rand("feed").N(5))
		} else {
			r.publish(c, s, fmt.Sprintf("c%d-%d", r.world.Client(c.ID()), i+1))
		}
	})
	c.AwaitHeal()
	r.readToEnd(c, s)
	r.checkLiveDelivery(c, s)
}

func (s *subscriber) has(value string) bool { return s.seen[value] }

// note logs why a request has had no success, unless the last one has had the same reason.
func (s *subscriber) note(c *Client, what string, err error) {
	text := fmt.Sprintf("%s: %v", what, err)
	if text != s.lastNote {
		c.Log("%s", text)
	}
	s.lastNote = text
}

// publish reports whether the value was acknowledged.
func (r *feedRun) publish(c *Client, s *subscriber, value string) bool {
	s.published++
	operation := c.Invoke(history.Input{F: history.Enqueue, Value: value})
	err := r.Publish(c.Process, value)
	r.refused[value] = r.Failed != nil && errors.Is(err, r.Failed)
	switch {
	case err == nil:
		operation.OK(history.Output{})
		r.acknowledged = append(r.acknowledged, value)
	case r.refused[value] && !s.isReading: // which would count as progress
		operation.Failed()
	default:
		s.note(c, "publishing fails", err)
		operation.Unknown()
	}
	return err == nil
}

// subscribe makes one subscription. If that brings nothing, it has no answer, and so is no progress.
func (r *feedRun) subscribe(c *Client, s *subscriber, lasts time.Duration) {
	began := c.Elapsed()
	subscription := &Subscription{After: s.after, For: lasts}
	operation := c.Invoke(history.Input{F: history.Drain})
	err := r.Subscribe(c.Process, subscription)
	batch := slices.Clone(subscription.received)
	if len(batch) == 0 {
		s.note(c, fmt.Sprintf("a subscription after %d brings nothing", s.after), err)
		operation.Unknown()
	} else {
		values := make([]string, len(batch))
		for i, record := range batch {
			values[i], s.seen[record.Value], s.after = record.Value, true, max(s.after, record.Offset)
		}
		s.batches = append(s.batches, batch)
		operation.OK(history.Elements(values...))
	}
	if c.Elapsed()-began < lasts/4 { // as if the connection is refused
		c.Sleep(lasts / 4)
	}
}
