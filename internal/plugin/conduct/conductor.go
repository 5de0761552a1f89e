package conduct

import (
	"math"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// A conductor makes a world follow a list of steps. Messages and timers wait in the backlogs of their nodes, and each is
// handled when its step comes, or when the freedoms allow it to wait no longer. Everything else goes on as in any run:
// the faults of the plan, the functions of the test, and restarts after a halt.
type conductor struct {
	world     *engine.World
	log       *Log
	allowed   steplist.Freedoms // by the setup, for the faults that a step names
	free      steplist.Freedoms // what is left of that for those that the list only implies
	mayBeDown func(servers []engine.NodeID) bool
	until     time.Duration // no step is taken later
	mostSteps int           // after so many in the log it takes no more

	// timersWait lets a message overtake a timer that is overdue, as it can in a real process. The inbox of a simulated node
	// never does that.
	timersWait bool

	rest     []steplist.Step // the first is being taken
	backlogs []*backlog      // by node, from 1
	inputs   int             // how many there have been
	firing   *engine.Timer   // whose event is let through
	unknown  []*input        // the messages that [steplist.List.Known] lacks, and that have not been tried
	tried    int             // how many of those have been

	keeper *timekeeper // nil unless the list has a timetable
}

// Limits say what a setup allows a list of steps to do.
type Limits struct {
	steplist.Freedoms
	Until     time.Duration              // no step is taken later
	MayBeDown func([]engine.NodeID) bool // reports whether some servers may be crashed together, from now on
}

// Play runs the world until the list has ended. Afterwards the world runs as usual.
func (l *Log) Play(limits Limits) {
	c := l.newConductor(limits)
	if l.list.Timetable != nil {
		c.keeper = newTimekeeper(c, l.list.Timetable)
	}
	c.begin()
	switch {
	case c.keeper != nil:
		c.keeper.play()
	case l.list.Guess != nil:
		newGuesser(c, l.list).play()
	default:
		c.play()
	}
	c.end()
}

func (l *Log) newConductor(limits Limits) *conductor {
	c := &conductor{
		world: l.world, log: l, allowed: limits.Freedoms, free: limits.Without(l.list.Without),
		until: limits.Until, mayBeDown: limits.MayBeDown, rest: l.list.Steps, mostSteps: math.MaxInt,
	}
	if l.list.Trial != nil { // one that has become much longer than its list is of no use to the minimizer
		c.mostSteps = len(c.rest) + len(c.rest)/4 + 8
	}
	return c
}

// begin takes control of the messages and timers.
func (c *conductor) begin() {
	w, l := c.world, c.log
	if w.Trace() != nil {
		l.account = steplist.Account{Freedoms: c.free, Deliveries: make(map[uint64]steplist.Step)}
	}
	l.conductor = c
	l.Open()
	w.MarkFault()
	c.holdAll()
	w.RunFor(0)
}

// end gives that control back to the world.
func (c *conductor) end() {
	w, l := c.world, c.log
	trial := l.list.Trial
	l.conductor, l.ended = nil, true
	l.open, l.current = trial != nil && trial.NotesTail, currentStep{}
	if len(w.Violations()) == 0 && (trial == nil || trial.Extent >= steplist.ListHealed) {
		c.releaseAll()
		c.restartClients()
		w.Notify()
	}
	if w.Trace() != nil {
		c.noteLosses()
		c.noteOverdue()
		c.noteEnd()
		l.endEvent = w.LastEvent()
	}
}

// intercept holds back messages and timers.
func (c *conductor) intercept(e engine.Event) (taken bool) {
	switch e.Kind {
	case engine.Sent:
		c.holdSent(e.Packet, e.Actor.LocalNow())
		return true
	case engine.TimerQueued:
		c.holdTimer(e.Timer, e.Time)
	case engine.TimerDue:
		return !c.admits(e.Timer)
	}
	return false
}

// play takes all steps of the list.
func (c *conductor) play() {
	for ; len(c.rest) > 0 && c.running(); c.rest = c.rest[1:] {
		c.take(&c.rest[0])
		c.log.expected = nil
		c.deliverUnknown()
	}
}

func (c *conductor) running() bool {
	w := c.world
	return len(w.Violations()) == 0 && !w.Monitor().Stopped() && len(c.log.taken) <= c.mostSteps
}

// take takes a step, unless that is impossible.
func (c *conductor) take(s *steplist.Step) {
	if s.Node > len(c.world.Actors()) {
		return
	}
	b := c.backlog(engine.NodeID(s.Node))
	switch s.Do {
	case steplist.Deliver:
		c.takeInput(b, s, b.message)
	case steplist.Drop:
		c.drop(b, s, b.message)
	case steplist.Timer:
		c.takeInput(b, s, b.timer)
	case steplist.Operation:
		c.admit(b, s)
	case steplist.Crash, steplist.Kill:
		c.crash(b, s)
	case steplist.Restart:
		c.restart(b, s)
	}
}

// deliverUnknown delivers the messages that only a change of the list has brought about.
func (c *conductor) deliverUnknown() {
	const most = 100 // each may cause the next, for ever
	log := c.log
	for len(c.unknown) > 0 && c.tried < most && c.running() {
		delivery := c.deliveryOf(c.unknown[0])
		isPending := c.unknown[0].origin.deliveries == 0
		c.unknown = c.unknown[1:]
		isListed := slices.ContainsFunc(c.rest, func(s steplist.Step) bool { return s.Sending() == delivery.Sending() })
		if isPending && !isListed {
			c.tried++
			log.lastID++
			delivery.ID = log.lastID
			c.take(&delivery)
			log.expected = nil
		}
	}
}

// takeInput lets a node handle a message or a timer, after all that must come before. That can change what find finds.
func (c *conductor) takeInput(b *backlog, s *steplist.Step, find func(*steplist.Step) *input) {
	w, a := c.world, b.actor
	for c.running() && a.Up {
		in := find(s)
		if in == nil {
			return
		}
		at := max(time.Duration(s.At), in.earliest)
		if !b.mayPause {
			at = min(at, in.latest)
		}
		at = max(at, a.BusyUntil)
		switch {
		case at > c.until, a.Paused && w.Now() >= c.until:
			return
		case a.Paused:
			c.advance(c.until)
		case at > w.Now():
			c.advance(at)
		case b.before(in) != in && (in.timer != nil || !c.timersWait):
			c.handle(b, b.before(in))
		default:
			c.log.expected = s
			c.handle(b, in)
			return
		}
	}
}

// drop takes a step that loses a message.
func (c *conductor) drop(b *backlog, s *steplist.Step, find func(*steplist.Step) *input) {
	w, in := c.world, find(s)
	if in == nil || in.local() || !c.allowed.Loss {
		return
	}
	in.closed = true
	b.messages = slices.DeleteFunc(b.messages, func(other *input) bool { return other == in })
	w.Drop(w.Duplicate(in.packet.Ref), "lost")

	delivery := c.deliveryOf(in)
	dropped := delivery
	dropped.Do = steplist.Drop
	c.log.expected = s
	c.log.begin(dropped)
	if w.Trace() != nil {
		delivery.ID = s.ID
		c.noteMishap(steplist.Mishap{Kind: steplist.Loss, Event: in.packet.Sent, Delivery: delivery})
	}
}

// handle lets a node that is free handle an input now.
func (c *conductor) handle(b *backlog, in *input) {
	w := c.world
	c.noteStall(b, false)
	if c.keeper != nil {
		c.keeper.begins(b, in)
	}
	latest := in.latest
	b.take(in, c.free.Duplicate)
	earlier := len(c.log.taken)
	c.firing = in.timer
	c.release(in, w.Now())
	w.RunFor(0)
	c.firing = nil
	switch {
	case in.timer != nil:
	case len(c.log.taken) == earlier: // the network has dropped it after all
		b.messages = slices.DeleteFunc(b.messages, func(other *input) bool { return other == in })
	case w.Trace() != nil:
		c.noteDelivery(b, in, latest, c.log.taken[earlier])
	}
}

// admits reports whether an event of a timer fires it.
func (c *conductor) admits(t *engine.Timer) bool {
	if t.OfWorkload() { // its wait is over, and no step stands for that
		return true
	}
	if c.firing != t {
		return false
	}
	c.firing = nil
	return true
}

// advance does one thing on the way to a later time: a node that can't wait handles an input, or time passes up to the
// next moment at which something may happen.
func (c *conductor) advance(to time.Duration) {
	w := c.world
	for _, b := range c.backlogs {
		if !b.punctual() {
			continue
		}
		urgent := b.mostUrgent()
		if urgent == nil {
			continue
		}
		due := max(urgent.latest, b.actor.BusyUntil)
		if due <= w.Now() {
			c.handle(b, b.before(urgent))
			return
		}
		to = min(to, due)
	}
	to = min(to, w.NextEvent())
	for _, b := range c.backlogs {
		if b.punctual() && b.actor.BusyUntil < to {
			b.arrived = to
		}
	}
	w.RunUntil(to)
}

// punctual reports whether the node handles each input as soon as it can.
func (b *backlog) punctual() bool { return !b.mayPause && b.actor.Up && !b.actor.Paused }

// await lets time pass until notBefore, and until a node has ended its handler. It reports whether it got there.
func (c *conductor) await(b *backlog, notBefore time.Duration) bool {
	for c.running() {
		at := max(notBefore, b.actor.BusyUntil)
		if at > c.until {
			return false
		}
		if at <= c.world.Now() {
			return true
		}
		c.advance(at)
	}
	return false
}
