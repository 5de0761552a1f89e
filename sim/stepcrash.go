package sim

import (
	"time"

	"seedbed.example/internal/base/steplist"
)

// crash takes a step that crashes or kills a node between two handlers.
func (c *conductor) crash(b *backlog, s *steplist.Step) {
	w, a := c.world, b.actor
	hasEffect := func() bool { return a.state == up || a.cached && s.Do == steplist.Crash }
	if !hasEffect() || !c.await(b, time.Duration(s.At)) || !hasEffect() || !c.mayCrash(s) {
		return
	}
	c.interrupt(s)
	w.RunFor(0)
}

// interrupt plans the crash of a step for the present moment of its node, which may be within a handler.
func (c *conductor) interrupt(s *steplist.Step) {
	b := c.backlog(NodeID(s.Node))
	b.crashed = true
	c.world.steps.expected = s
	c.world.plan(plannedEnd{at: b.actor.localNow(), kill: s.Do == steplist.Kill}, b.actor.id)
}

// interruption returns the crash that is to interrupt the step that begins, or nil.
func (c *conductor) interruption() *steplist.Step {
	if len(c.rest) < 2 {
		return nil
	}
	next := &c.rest[1]
	if !next.Do.EndsNode() || next.Within == "" || next.Node != c.rest[0].Node || !c.mayCrash(next) {
		return nil
	}
	return next
}

func (c *conductor) mayCrash(s *steplist.Step) bool {
	if s.Do == steplist.Crash && !c.free.Crash || s.Do == steplist.Kill && !c.free.Kill {
		return false
	}
	down := []NodeID{NodeID(s.Node)}
	for _, b := range c.backlogs {
		if b.crashed && b.actor.id != down[0] {
			down = append(down, b.actor.id)
		}
	}
	return c.mayBeDown(down)
}

// restart takes a step that starts a node again. If it has halted, or the test has crashed it, that is not for the list
// to decide, and the step waits for it.
func (c *conductor) restart(b *backlog, s *steplist.Step) {
	w, a := c.world, b.actor
	if a.state == up {
		return
	}
	earliest := max(time.Duration(s.At), a.busyUntil+steplist.ShortestDowntime) // it was busy until it went down
	if b.crashed && !c.await(b, earliest) {
		return
	}
	w.steps.expected = s
	if b.crashed {
		w.Restart(a.id)
		w.RunFor(0)
		return
	}
	for w.steps.expected == s && w.now < c.until && c.running() {
		c.advance(c.until)
	}
}

// restarted is called when a node starts, except for the first time.
func (l *stepLog) restarted(a *actor) {
	c := l.world.conductor
	if c != nil {
		c.backlog(a.id).restart(l.world.now)
	}
	l.begin(steplist.Step{Do: steplist.Restart, Node: int(a.id)})
}
