package sim

import (
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/steplist"
	"seedbed.example/sim/choice"
)

// A stepLog notes the steps that a run takes, whether it follows a plan or a [conductor].
type stepLog struct {
	world *World
	list  *steplist.List
	open  bool // steps are being noted
	ended bool // the list has been played

	taken    []steplist.Taken
	account  steplist.Account // of a recorded run
	fit      steplist.Fit     // of a list with a guess
	lastID   int
	admitted int    // the operations among so many steps of the list may begin
	endEvent uint64 // see [friendWorld.ListEnd]

	expected *steplist.Step // of the list, which is about to be taken
	current  currentStep
	origins  map[uint32]*provenance // of the packets in flight
	setBy    map[*timer]int         // the step that has set each timer last

	base choice.Source // of the run
}

// A currentStep is the last of [stepLog.taken].
type currentStep struct {
	event uint64 // the value of Counts.Events while it lasts

	sent   []route         // its messages so far
	given  []steplist.Draw // by the list
	topics []drawnTopic    // of its choices so far

	passes int            // its sends, points and disk operations that have begun
	phase  steplist.Phase // of the last of them
	crash  *steplist.Step // that is to interrupt it, or nil
}

// A route is what a step says about a message, besides its origin.
type route struct {
	from, to NodeID
	kind     int
}

// A provenance says which step has sent a message. The copies of a message share it.
type provenance struct {
	by, n      int // see [steplist.Step]
	deliveries int
}

// UseSteps prepares a world without nodes for [friendWorld.ObserveSteps] or [friendWorld.PlaySteps].
func (w friendWorld) UseSteps(list *steplist.List) {
	l := &stepLog{
		world: w.World, list: list, base: w.options.Choices,
		taken:   make([]steplist.Taken, 0, len(list.Steps)),
		origins: make(map[uint32]*provenance), setBy: make(map[*timer]int),
	}
	for i := range list.Steps {
		l.lastID = max(l.lastID, list.Steps[i].ID)
	}
	w.steps, w.options.Choices = l, l
	w.network.SetSource(l)
	w.WatchDisks()
	w.AtMessages(l.pass) // before those of faults, which may interrupt the handler
}

// ObserveSteps notes the steps from now on.
func (w friendWorld) ObserveSteps() {
	l := w.steps
	l.open = true
	for _, e := range w.queue.heap { // the world may have run before the fault phase
		if e.kind == deliverEvent {
			p := &w.inFlight.values[e.ref]
			l.origins[e.ref] = l.sent(route{p.from.Node(), p.to.Node(), w.kinds.all[p.kind].ofType})
		}
	}
}

// Taken returns the steps that were observed, or that were taken while a list was played.
func (w friendWorld) Taken() []steplist.Taken {
	if w.steps == nil {
		return nil
	}
	return w.steps.taken
}

// ListEnd reports whether the run has followed a list of steps, and returns the last event of the trace in that part.
func (w friendWorld) ListEnd() (event uint64, listed bool) {
	if w.steps == nil || w.steps.list.Observe {
		return 0, false
	}
	return w.steps.endEvent, true
}

func (w *World) notesSteps() bool { return w.steps != nil && w.steps.open }

// begin notes a step whose event has just been counted and traced.
func (l *stepLog) begin(s steplist.Step) {
	w := l.world
	l.current = currentStep{event: w.counts.Events, sent: l.current.sent[:0], topics: l.current.topics[:0]}
	listed := l.expected
	if listed != nil && !l.ended && listed.Do == s.Do && listed.Node == s.Node {
		s.ID, s.At = listed.ID, listed.At
		l.current.given, l.current.crash = listed.Draws, w.conductor.interruption()
		l.expected = nil
	} else {
		l.lastID++
		s.ID = l.lastID
	}
	taken := steplist.Taken{Step: s, Time: w.now, InTail: l.ended}
	if w.trace != nil {
		taken.Event = uint64(len(w.trace.Events))
	}
	l.taken = append(l.taken, taken)
}

// running returns the step that is being taken. It returns nil in the first start of a node, and in functions of the test.
func (l *stepLog) running() *steplist.Taken {
	if !l.open || len(l.taken) == 0 || l.current.event != l.world.counts.Events {
		return nil
	}
	return &l.taken[len(l.taken)-1]
}

func (l *stepLog) runningID() int {
	step := l.running()
	if step == nil {
		return 0
	}
	return step.ID
}

// sent notes a message, and returns its origin.
func (l *stepLog) sent(r route) *provenance {
	o := &provenance{by: l.runningID()}
	for _, earlier := range l.current.sent {
		if earlier == r {
			o.n++
		}
	}
	l.current.sent = append(l.current.sent, r)
	l.current.phase = steplist.After
	return o
}

func (l *stepLog) delivered(ref uint32, from NodeID, to *actor, kind *kind) {
	s := steplist.Step{Do: steplist.Deliver, Node: int(to.id), From: int(from.Node()), Name: kind.name}
	o := l.origins[ref]
	if o != nil { // otherwise it has waited in the inbox since before the fault phase
		s.By, s.N, s.Again = o.by, o.n, o.deliveries > 0
		o.deliveries++
	}
	l.begin(s)
	l.taken[len(l.taken)-1].Inner = kind.inner
}

func (l *stepLog) fired(t *timer) {
	if !t.ofWorkload() {
		l.begin(steplist.Step{Do: steplist.Timer, Node: int(t.actor.id), Name: t.name(), By: l.setBy[t]})
		l.running().Late = t.lateness() > 0 && t.actor.busyUntil < l.world.now
	} else if l.expected != nil && l.expected.Do == steplist.Operation {
		l.begin(steplist.Step{Do: steplist.Operation, Node: int(t.actor.id), N: l.expected.N})
	}
}

// died notes a crash or a kill. A halt is a part of the step in which the node has decided on it.
func (l *stepLog) died(a *actor, how TraceEventKind) {
	if how == HaltEvent {
		return
	}
	s := steplist.Step{Do: steplist.Crash, Node: int(a.id)}
	if how == killEvent {
		s.Do = steplist.Kill
	}
	if a.ending == crashed && l.running() != nil {
		s.N, s.Within = l.current.passes, l.current.phase
		if s.N == 0 {
			s.N, s.Within = 1, steplist.Before
		}
	}
	l.begin(s)
}

// pass counts what a handler does, so that a crash within it keeps its place.
func (l *stepLog) pass(p *friend.Pass) {
	irrelevant := !l.list.Observe && l.current.crash == nil
	if irrelevant || l.running() == nil || p.Operation == "incoming" {
		return
	}
	l.current.passes++
	l.reach(steplist.Before)
	p.Done = append(p.Done, func(time.Duration) { l.reach(steplist.After) })
}

// reach notes how far the handler has come, and plans its crash for now if the list has it there.
func (l *stepLog) reach(phase steplist.Phase) {
	l.current.phase = phase
	crash := l.current.crash
	if crash != nil && l.running() != nil && crash.N == l.current.passes && crash.Within == phase {
		l.current.crash = nil
		l.world.conductor.interrupt(crash)
	}
}
