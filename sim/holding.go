package sim

import (
	"slices"
	"time"

	"seedbed.example/internal/base/steplist"
	"seedbed.example/internal/simnet"
)

// This file moves messages and timers between the queues of the world and the backlogs of a conductor.

// backlog returns that of a node, which the test may have added during the run.
func (c *conductor) backlog(id NodeID) *backlog {
	for len(c.backlogs) < int(id.Node()) {
		a := c.world.actors[len(c.backlogs)+1]
		mayPause := c.free.Pause
		if a.client != 0 {
			mayPause = c.free.ClientPause
		}
		mayPause = mayPause && int(a.id) != c.world.steps.list.Punctual
		c.backlogs = append(c.backlogs, &backlog{actor: a, mayPause: mayPause})
	}
	return c.backlogs[id.Node()-1]
}

// holdAll takes the messages and timers that are under way when the list begins.
func (c *conductor) holdAll() {
	w := c.world
	var wakes []event
	for w.queue.len() > 0 {
		e := w.queue.pop()
		if e.kind != deliverEvent {
			wakes = append(wakes, e)
			continue
		}
		c.holdMessage(&input{packet: w.inFlight.take(e.ref), origin: w.steps.origins[e.ref], earliest: e.at, latest: e.at})
	}
	for _, e := range wakes {
		w.queue.push(e)
	}
	for _, t := range w.timers.values {
		if t.armed && t.incarnation == t.actor.incarnation {
			t.enqueue(t.actor.localNow())
		}
	}
}

// holdSent takes a message that the network has accepted, with the lowest latency of its link.
func (c *conductor) holdSent(p packet, o *provenance, now time.Duration, d *simnet.Delivery) {
	for i := range d.Copies {
		in := &input{packet: p, origin: o, earliest: now + d.Delay[i]}
		in.latest = c.latest(in, now, c.free)
		in.latestCopy = c.latest(in, now, c.allowed)
		c.holdMessage(in)
	}
}

// latest returns by when a message must arrive that was sent at a time.
func (c *conductor) latest(in *input, sent time.Duration, free steplist.Freedoms) time.Duration {
	switch {
	case in.local():
		return in.earliest
	case free.Delay && free.MaxDelay == 0:
		return never
	case free.Delay:
		return max(in.earliest, sent+free.MaxDelay, sent+c.slowest(&in.packet))
	default:
		return max(in.earliest, sent+c.slowest(&in.packet))
	}
}

// slowest returns the highest latency that a message has without a fault.
func (c *conductor) slowest(p *packet) time.Duration {
	return c.world.network.Slowest(int(p.from.Node()), int(p.to.Node()), c.world.kinds.all[p.kind].network)
}

func (c *conductor) holdMessage(in *input) {
	w, p := c.world, &in.packet
	c.inputs++
	in.order = c.inputs
	if !in.local() {
		in.optional = c.free.Loss
		in.ordered = w.network.Ordered(int(p.from.Node()), int(p.to.Node()), w.kinds.all[p.kind].network)
	}
	if w.trace != nil && !in.local() {
		w.steps.account.Deliveries[p.sent] = c.deliveryOf(in)
	}
	known := w.steps.list.Known
	isNew := known != nil && !known[c.deliveryOf(in).Sending()]
	if !in.local() && (isNew || c.isEager(p)) {
		c.unknown = append(c.unknown, in)
	}
	b := c.backlog(p.to)
	b.messages = append(b.messages, in)
	if !in.optional {
		b.owed = append(b.owed, in)
	}
}

// isEager reports whether a message is one of the client that [steplist.List.Eager] names.
func (c *conductor) isEager(p *packet) bool {
	eager := c.world.steps.list.Eager
	return eager != 0 && (int(p.from.Node()) == eager || int(p.to.Node()) == eager)
}

// holdTimer notes when a timer is due. Its events stay on the agenda, so that a change of the clock finds it, but they
// don't fire it.
func (c *conductor) holdTimer(t *timer, due time.Duration) {
	b := c.backlog(t.actor.id)
	for _, in := range b.owed {
		if in.timer != t || in.closed {
			continue
		}
		if in.valid() && in.latest < c.world.now { // it is in the inbox already
			return
		}
		in.closed = true
	}
	c.inputs++
	b.owed = append(b.owed, &input{timer: t, deadline: t.deadline, earliest: due, latest: due, order: c.inputs})
}

// release gives an input back to the world, as an event at a time.
func (c *conductor) release(in *input, at time.Duration) {
	w := c.world
	if in.timer != nil {
		in.timer.enqueueAt(at)
		return
	}
	w.queue.push(event{at: at, kind: deliverEvent, ref: c.inFlight(in)})
}

// inFlight returns the number of a new packet with a message.
func (c *conductor) inFlight(in *input) uint32 {
	w := c.world
	ref, place := w.inFlight.place()
	*place = in.packet
	w.steps.origins[ref] = in.origin
	return ref
}

// releaseAll ends the list. What a node must still handle, and the messages that can't have arrived yet, go their way.
// The other messages are lost.
func (c *conductor) releaseAll() {
	w := c.world
	var rest []*input
	for _, b := range c.backlogs {
		for _, in := range b.owed {
			if in.timer != nil && in.valid() {
				rest = append(rest, in)
			}
		}
		for _, in := range b.messages {
			switch {
			case in.valid() && (!in.optional || in.earliest > w.now):
				rest = append(rest, in)
			case in.origin.deliveries == 0:
				w.drop(c.inFlight(in), "lost")
			}
		}
	}
	slices.SortFunc(rest, byUrgency)
	for _, in := range rest {
		c.release(in, max(in.earliest, w.now))
	}
}
