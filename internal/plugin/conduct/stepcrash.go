package conduct

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// crash takes a step that crashes or kills a node between two handlers.
func (c *conductor) crash(b *backlog, s *steplist.Step) {
	w, a := c.world, b.actor
	hasEffect := func() bool {
		return (a.Up || a.Cached && s.Do == steplist.Crash) && !slices.Contains(c.log.byPlan, s.ID)
	}
	if !hasEffect() || !c.await(b, time.Duration(s.At)) || !hasEffect() || !c.mayCrash(s) {
		return
	}
	c.noteStall(b, true)
	c.interrupt(s)
	w.RunFor(0)
}

// interrupt plans the crash of a step for the present moment of its node, which may be within a handler.
func (c *conductor) interrupt(s *steplist.Step) {
	b := c.backlog(engine.NodeID(s.Node))
	b.crashed = true
	c.log.expected = s
	if s.Do == steplist.Kill {
		c.world.KillAt(b.actor.LocalNow(), b.actor.ID())
	} else {
		c.world.CrashAt(b.actor.LocalNow(), b.actor.ID())
	}
}

// interruption returns the crash that is to interrupt the step that begins, or nil.
func (c *conductor) interruption() *steplist.Step {
	var step, next *steplist.Step
	switch {
	case c.keeper != nil:
		step, next = c.log.expected, c.keeper.interruptionOf(c.log.expected)
	case len(c.rest) > 1:
		step, next = &c.rest[0], &c.rest[1]
	}
	if next == nil || !next.Do.EndsNode() || next.Within == "" || next.Node != step.Node || !c.mayCrash(next) {
		return nil
	}
	return next
}

func (c *conductor) mayCrash(s *steplist.Step) bool {
	node := engine.NodeID(s.Node)
	if c.world.Client(node) != 0 { // it does not count among the servers that are down
		return s.Do == steplist.Crash && !c.world.Finished(node) && c.mayBeDown([]engine.NodeID{node})
	}
	if s.Do == steplist.Crash && !c.free.Crash || s.Do == steplist.Kill && !c.free.Kill {
		return false
	}
	down := []engine.NodeID{node}
	for _, b := range c.backlogs {
		if b.crashed && b.actor.Client == 0 && b.actor.ID() != node {
			down = append(down, b.actor.ID())
		}
	}
	return c.mayBeDown(down)
}

// restartClients ends the crashes of clients for which the list has had no restart. The recovery starts only servers.
func (c *conductor) restartClients() {
	w := c.world
	for _, b := range c.backlogs {
		if b.crashed && b.actor.Client != 0 {
			w.At(w.Now()+steplist.ShortestDowntime, func() { w.Restart(b.actor.ID()) })
		}
	}
}

// restart takes a step that starts a node again. If it has halted, or the test has crashed it, that is not for the list
// to decide, and the step waits for it.
func (c *conductor) restart(b *backlog, s *steplist.Step) {
	w, a := c.world, b.actor
	if a.Up || slices.Contains(c.log.byPlan, s.ID) {
		return
	}
	earliest := max(time.Duration(s.At), a.BusyUntil+steplist.ShortestDowntime) // it was busy until it went down
	if b.crashed && !c.await(b, earliest) {
		return
	}
	c.log.expected = s
	if b.crashed {
		w.Restart(a.ID())
		w.RunFor(0)
		return
	}
	for c.log.expected == s && w.Now() < c.until && c.running() {
		c.advance(c.until)
	}
}

// restarted is called when a node starts, except for the first time.
func (l *Log) restarted(a *engine.Actor) {
	c := l.conductor
	if c != nil {
		c.backlog(a.ID()).restart(l.world.Now())
	}
	l.begin(steplist.Step{Do: steplist.Restart, Node: int(a.ID())})
}
