package conduct

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// This file moves messages and timers between the queues of the world and the backlogs of a conductor.

// backlog returns that of a node, which the test may have added during the run.
func (c *conductor) backlog(id engine.NodeID) *backlog {
	for len(c.backlogs) < int(id.Node()) {
		a := c.world.Actors()[len(c.backlogs)]
		mayPause := c.free.Pause
		if a.Client != 0 {
			mayPause = c.free.ClientPause
		}
		mayPause = mayPause && !slices.Contains(c.log.list.Punctual, int(a.ID()))
		c.backlogs = append(c.backlogs, &backlog{actor: a, mayPause: mayPause, timers: make(map[*engine.Timer]*input)})
	}
	return c.backlogs[id.Node()-1]
}

// holdAll takes the messages and timers that are under way when the list begins.
func (c *conductor) holdAll() {
	w := c.world
	for _, a := range w.TakeArrivals() {
		c.holdMessage(&input{packet: *w.Packet(a.Ref), origin: c.log.origins[a.Ref], sent: w.Now(), earliest: a.At, latest: a.At})
	}
	w.Requeue(nil)
}

// holdSent takes a message that the network has accepted, with the lowest latency of its link.
func (c *conductor) holdSent(p *engine.Packet, now time.Duration) {
	d := c.world.Delivery()
	for i := range d.Copies {
		in := &input{packet: *p, origin: c.log.origins[p.Ref], sent: now, earliest: now + d.Delay[i]}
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
		return engine.Never
	case free.Delay:
		return max(in.earliest, sent+free.MaxDelay, sent+c.slowest(&in.packet))
	default:
		return max(in.earliest, sent+c.slowest(&in.packet))
	}
}

// slowest returns the highest latency that a message has without a fault.
func (c *conductor) slowest(p *engine.Packet) time.Duration {
	return c.world.Network().Slowest(int(p.From.Node()), int(p.To.Node()), p.Kind.Network)
}

func (c *conductor) holdMessage(in *input) {
	w, p := c.world, &in.packet
	c.inputs++
	in.order = c.inputs
	if !in.local() {
		in.optional = c.free.Loss
		in.ordered = w.Network().Ordered(int(p.From.Node()), int(p.To.Node()), p.Kind.Network)
	}
	if w.Trace() != nil && !in.local() {
		c.log.account.Deliveries[p.Sent] = c.deliveryOf(in)
	}
	if w.Trace() != nil {
		c.log.timetable.Messages = append(c.log.timetable.Messages, c.messageOf(in))
	}
	if c.keeper != nil {
		c.keeper.schedule(in)
	}
	known := c.log.list.Known
	isNew := known != nil && !known[c.deliveryOf(in).Sending()]
	if !in.local() && (isNew || c.isEager(p)) {
		c.unknown = append(c.unknown, in)
	}
	b := c.backlog(p.To)
	b.messages = append(b.messages, in)
	if !in.optional {
		b.owed = append(b.owed, in)
	}
}

// isEager reports whether a message is one of the client that [steplist.List.Eager] names.
func (c *conductor) isEager(p *engine.Packet) bool {
	eager := c.log.list.Eager
	return eager != 0 && (int(p.From.Node()) == eager || int(p.To.Node()) == eager)
}

// holdTimer notes when a timer is due. Its events stay on the agenda, so that a change of the clock finds it, but they
// don't fire it.
func (c *conductor) holdTimer(t *engine.Timer, due time.Duration) {
	b := c.backlog(t.Actor().ID())
	earlier := b.timers[t]
	if earlier != nil {
		if earlier.valid() && earlier.latest < c.world.Now() { // it is in the inbox already
			earlier.setBy = c.log.setBy[t]
			return
		}
		earlier.closed = true
	}
	c.inputs++
	in := &input{timer: t, deadline: t.Deadline(), setBy: c.log.setBy[t], earliest: due, latest: due, order: c.inputs}
	b.owed, b.timers[t] = append(b.owed, in), in
}

// release gives an input back to the world, as an event at a time.
func (c *conductor) release(in *input, at time.Duration) {
	w := c.world
	if in.timer != nil {
		in.timer.EnqueueAt(at)
		return
	}
	w.Deliver(w.Duplicate(in.packet.Ref), at)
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
			case in.valid() && (!in.optional || in.earliest > w.Now()):
				rest = append(rest, in)
			case in.origin.deliveries == 0:
				w.Drop(w.Duplicate(in.packet.Ref), "lost")
			}
		}
	}
	slices.SortFunc(rest, byUrgency)
	for _, in := range rest {
		c.release(in, max(in.earliest, w.Now()))
	}
}
