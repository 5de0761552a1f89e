package conduct

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// firstTimer returns the timer with the name of a step that is due first, or nil. A step without a name takes any.
func (b *backlog) firstTimer(s *steplist.Step) (first *input) {
	for _, in := range b.owed {
		fits := b.offers(in, s) && (s.Name == "" || in.timer.Name() == s.Name)
		if fits && (first == nil || byUrgency(in, first) < 0) {
			first = in
		}
	}
	return first
}

// Due returns the timer that [Script.Fire] would fire, or nil, and when.
func (s *Script) Due(node engine.NodeID, timer string) (*engine.Timer, time.Duration) {
	b := s.c.backlog(node)
	in := b.firstTimer(&steplist.Step{Do: steplist.Timer, Name: timer})
	if in == nil {
		return nil, engine.Never
	}
	return in.timer, max(in.earliest, b.actor.BusyUntil)
}

// Fire is sim.Script.Fire.
func (s *Script) Fire(node engine.NodeID, timer string) {
	defer s.endCall()
	if s.fitter != nil {
		timer = s.fitter.timer(node, timer)
	}
	b := s.running(node)
	if s.fire(b, timer) {
		return
	}
	var names []string
	for _, in := range b.owed {
		if b.offers(in, &steplist.Step{Do: steplist.Timer}) && !slices.Contains(names, in.timer.Name()) {
			names = append(names, in.timer.Name())
		}
	}
	if slices.Contains(names, timer) {
		s.cannot("the timer %s of %s never comes due", timer, s.name(node))
	}
	s.cannot("%s has not set a timer %q: it has set [%s]", s.name(node), timer, strings.Join(names, ", "))
}

func (s *Script) fire(b *backlog, timer string) (taken bool) {
	step := steplist.Step{Do: steplist.Timer, Node: int(b.actor.ID()), Name: timer}
	return s.take(step, func(step *steplist.Step) { s.c.takeInput(b, step, b.firstTimer) })
}

// running returns the backlog of a node that must be up.
func (s *Script) running(node engine.NodeID) *backlog {
	s.enter()
	if !s.c.world.Up(node) {
		s.cannot("%s is down", s.name(node))
	}
	return s.c.backlog(node)
}

// Wait is sim.Script.Wait.
func (s *Script) Wait(d time.Duration) {
	defer s.endCall()
	s.enter()
	c, w := s.c, s.c.world
	if s.fitter != nil {
		d = s.fitter.wait(d)
	}
	if d < 0 || d > c.until-w.Now() {
		s.cannot("it can't wait for %v: want from 0s to the %v that are left of the fault phase", d, c.until-w.Now())
	}
	for end := w.Now() + d; w.Now() < end && c.running(); {
		c.advance(end)
	}
	s.finishStep()
}

// End is sim.Script.Crash or Kill, as how says.
func (s *Script) End(node engine.NodeID, how steplist.Action) {
	defer s.endCall()
	s.enter()
	a := s.c.world.Actor(node)
	if !a.Up && (how == steplist.Kill || !a.Cached) { // a killed process has left a page cache that a crash can lose
		s.cannot("%s is down already", a.Name)
	}
	step := steplist.Step{Do: how, Node: int(a.ID())}
	if !s.take(step, s.c.take) {
		s.cannot("the Setup rules out a %s of %s now", how, a.Name)
	}
}

// EndIn is sim.Script.CrashIn or KillIn, as how says.
func (s *Script) EndIn(node engine.NodeID, how steplist.Action, when steplist.Phase, operation int) {
	s.enter()
	step := steplist.Step{ID: 1, Do: how, Node: int(s.c.world.Actor(node).ID()), Within: when, N: operation}
	if step.Check() != nil || when == "" || operation < 1 || s.crash != nil {
		s.fail("this "+string(how)+" has no place", `: want "before", "during" or "after", an operation from 1, and one interruption at a time`)
	}
	if s.fitter != nil {
		step.N = s.fitter.operation(operation)
	}
	s.crash = &step
}

// Restart is sim.Script.Restart.
func (s *Script) Restart(node engine.NodeID) {
	defer s.endCall()
	s.enter()
	a := s.c.world.Actor(node)
	if a.Up {
		s.cannot("%s can't restart, since it is up", a.Name)
	}
	if !s.take(steplist.Step{Do: steplist.Restart, Node: int(a.ID())}, s.c.take) {
		s.cannot("%s does not start again", a.Name)
	}
}

// Begin is sim.Script.Do and Begin.
func (s *Script) Begin(client engine.NodeID, op Operation) {
	defer s.endCall()
	b := s.running(client)
	begin := func(step *steplist.Step) {
		if !s.c.await(b, 0) {
			return
		}
		if err := s.play.Queue(client, op); err != nil {
			s.fail(s.name(client)+" can't begin this operation", ": "+err.Error())
		}
		s.c.wakeClient(step)
	}
	if !s.take(steplist.Step{Do: steplist.Operation, Node: int(b.actor.ID()), N: op.Number}, begin) {
		s.cannot("the fault phase has ended before %s can begin an operation", s.name(client))
	}
}

// Go is sim.Script.Go. Add adds the client.
func (s *Script) Go(add func() engine.NodeID) engine.NodeID {
	s.enter()
	if s.fitter != nil { // the function of the client may rely on the steps as they are written
		panic(endOfScript{})
	}
	id := add()
	s.c.world.RunFor(0)
	s.finishStep()
	return id
}

// among returns a function that reports whether a node is one of some. None stand for all.
func among(nodes []engine.NodeID) func(engine.NodeID) bool {
	return func(id engine.NodeID) bool { return len(nodes) == 0 || slices.Contains(nodes, id.Node()) }
}

// RunAmong is sim.Side.Until.
func (s *Script) RunAmong(nodes []engine.NodeID, what string, done func() bool) {
	defer s.endCall()
	s.enter()
	w, inside := s.c.world, among(nodes)
	began := w.Now()
	for steps := 0; !done(); steps++ {
		if steps == mostScriptSteps || w.Now()-began > s.play.Patience {
			s.cannot("it has not happened within %v that %s%s", (w.Now() - began).Round(time.Millisecond), what, s.whoIsDown(nodes))
		}
		s.enter()
		if !s.deliverAmong(inside) && !s.fireAmong(inside) {
			s.cannot("it never happens that %s, since these nodes have no message and no timer left%s", what, s.whoIsDown(nodes))
		}
	}
}

// whoIsDown returns words that name the nodes of a side which are down, or "".
func (s *Script) whoIsDown(nodes []engine.NodeID) (words string) {
	for _, a := range s.c.world.Actors() {
		if !a.Up && among(nodes)(a.ID()) {
			words += "; " + a.Name + " is down"
		}
	}
	return words
}

// Settle is sim.Side.Settle.
func (s *Script) Settle(nodes []engine.NodeID) {
	defer s.endCall()
	for range mostScriptSteps {
		s.enter()
		if !s.deliverAmong(among(nodes)) {
			return
		}
	}
	s.cannot("the nodes still send each other messages after %d steps", mostScriptSteps)
}

// deliverAmong loses the messages that enter or leave a side, and delivers the oldest one within it. It reports false if there
// is none.
func (s *Script) deliverAmong(inside func(engine.NodeID) bool) bool {
	var oldest *input
	for _, in := range s.waiting() {
		from, to := in.packet.From, in.packet.To
		isUp := s.c.world.Up(to)
		switch {
		case in.held, !inside(from) && !inside(to), in.local() && !isUp:
		case inside(from) && inside(to) && isUp:
			oldest = cmp.Or(oldest, in)
		default:
			s.drop(in)
		}
	}
	if oldest != nil {
		s.deliver(oldest) // the faults of a plan may lose it
	}
	return oldest != nil
}

// fireAmong fires the timer of a side that is due first. It reports false if there is none.
func (s *Script) fireAmong(inside func(engine.NodeID) bool) bool {
	var first *backlog
	due := engine.Never
	for _, b := range s.c.backlogs {
		in := b.firstTimer(&steplist.Step{Do: steplist.Timer})
		if in != nil && inside(b.actor.ID()) && in.earliest < due {
			first, due = b, in.earliest
		}
	}
	return first != nil && s.fire(first, "")
}
