package conduct

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// An input is a message or a timer that waits for its step. It can reach the inbox of its node at any time from earliest
// to latest, and for a timer the two are the same.
type input struct {
	earliest, latest time.Duration
	order            int  // in which the inputs were made
	optional         bool // it need not be handled: it may be lost, or has been delivered
	closed           bool // it can no longer be handled

	timer    *engine.Timer // nil for a message
	deadline time.Duration // of the timer, which is another input once it has been reset
	setBy    int           // the step that has set it
	name     string        // see timerName

	packet  engine.Packet // of which the conductor keeps a delivery to the end, so that its number stays valid
	origin  *provenance
	sent    time.Duration // or when the list has begun, if that is later
	ordered bool          // its link keeps the order of messages

	handled bool // unlike origin, this tells apart the copies that a script has made
	held    bool // a script has put it aside

	latestCopy time.Duration // replaces latest after a delivery, since a duplicate is often late by itself
}

// valid reports whether the input can still be handled.
func (in *input) valid() bool {
	t := in.timer
	return !in.closed && (t == nil || t.Armed() && t.Deadline() == in.deadline)
}

// timerName is [engine.Timer.Name], which costs too much to ask at each step for thousands of timers.
func (in *input) timerName() string {
	if in.name == "" || in.timer.Actor().IsProcess() { // the alarm of a process serves all its waits
		in.name = in.timer.Name()
	}
	return in.name
}

// local reports whether the input comes from its own node, so that its time is no decision.
func (in *input) local() bool {
	return in.timer != nil || in.packet.From.Node() == in.packet.To.Node()
}

func byUrgency(a, b *input) int {
	return cmp.Or(cmp.Compare(a.latest, b.latest), cmp.Compare(a.order, b.order))
}

// A backlog has the inputs of one node while a list is played. It keeps the rule of the inbox: a node that is paused or
// busy handles its inputs late, but in an order in which they can have arrived.
type backlog struct {
	actor    *engine.Actor
	mayPause bool
	crashed  bool // it is down because of a step

	messages []*input // in the order in which they were sent
	owed     []*input // the timers, and the messages that are not optional

	timers map[*engine.Timer]*input // the latest input of each. The earlier ones are closed

	// arrived is when the input that was handled last has arrived, or when the node last had nothing to do. No other
	// input can have arrived before.
	arrived time.Duration
}

// mostUrgent returns the input that the node must handle soonest, or nil.
func (b *backlog) mostUrgent() *input {
	b.owed = slices.DeleteFunc(b.owed, func(in *input) bool {
		in.closed = in.closed || !in.valid() // its timer may be set to the same deadline again
		return in.optional || in.closed
	})
	if len(b.owed) == 0 {
		return nil
	}
	return slices.MinFunc(b.owed, byUrgency)
}

// before returns what the node must handle next if it is to handle an input, which may be that input.
func (b *backlog) before(in *input) *input {
	urgent := b.mostUrgent()
	switch {
	case urgent == nil:
		return in
	case in.local() && urgent.local(), urgent.latest < max(in.earliest, b.arrived):
		in = urgent
	}
	for _, earlier := range b.owed {
		if b.precedes(earlier, in) {
			return earlier
		}
	}
	return in
}

// precedes reports whether a message is ahead of another on a link that keeps their order.
func (b *backlog) precedes(in, other *input) bool {
	isEarlier := in.ordered && other.ordered && in.order < other.order && in.packet.From.Node() == other.packet.From.Node()
	return isEarlier && b.actor.World().HoldsUp(in.packet.Ref, other.packet.Ref)
}

// take notes that the node handles an input.
func (b *backlog) take(in *input, mayDuplicate bool) {
	b.arrived = max(b.arrived, in.earliest)
	in.optional, in.handled = true, true
	in.latest = max(in.latest, in.latestCopy)
	in.closed = in.local() || !mayDuplicate || in.origin.deliveries > 0
	if !in.ordered {
		return
	}
	for _, earlier := range b.messages {
		if b.precedes(earlier, in) {
			earlier.closed = true
		}
	}
}

// restart notes that the node has started again. Any message that was due by now may have arrived while it was down.
func (b *backlog) restart(now time.Duration) {
	b.crashed, b.arrived = false, now
	for _, in := range b.messages {
		in.optional = in.optional || in.earliest <= now
		in.closed = in.closed || in.local()
	}
}

// offers reports whether an input is of the sort that a step takes, and can still be handled.
func (b *backlog) offers(in *input, s *steplist.Step) bool {
	if s.Do == steplist.Timer {
		return in.timer != nil && in.valid() && !in.timer.OfWorkload()
	}
	isSpent := in.origin.deliveries > 0 && !s.Again
	return !in.closed && int(in.packet.From.Node()) == s.From && !b.isOverdue(in) && !isSpent
}

// isOverdue reports whether a message can only have been lost, since it would have arrived before what the node has handled.
func (b *backlog) isOverdue(in *input) bool { return in.optional && in.latest < b.arrived }

// message returns the message that a step names, or else the newest of that type and sender, or nil.
func (b *backlog) message(s *steplist.Step) (newest *input) {
	for _, in := range slices.Backward(b.messages) {
		if !b.offers(in, s) || in.packet.Kind.Name != s.Name {
			continue
		}
		if in.origin.by == s.By && in.origin.n == s.N {
			return in
		}
		newest = cmp.Or(newest, in)
	}
	return newest
}

// timer returns the first timer that a step names, or else the first of that name, or nil.
func (b *backlog) timer(s *steplist.Step) *input {
	var named, alike *input
	for _, in := range b.owed {
		if !b.offers(in, s) || named != nil && byUrgency(in, named) > 0 {
			continue
		}
		isFirst := alike == nil || byUrgency(in, alike) < 0
		hasCause := in.setBy == s.By
		if !isFirst && !hasCause || s.Name != "" && in.timerName() != s.Name {
			continue
		}
		if isFirst {
			alike = in
		}
		if hasCause {
			named = in
		}
	}
	return cmp.Or(named, alike)
}
