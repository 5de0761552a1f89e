// Package conduct decides which message or timer comes next. It has the interceptor that notes the steps of a run, and
// makes a run follow a list of them or a script. It also has what the playground does to single messages.
package conduct

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
)

// A Log notes the steps that a run takes, whether it follows a plan or a [conductor].
type Log struct {
	world     *engine.World
	list      *steplist.List
	conductor *conductor // nil unless the list is being played

	open  bool // steps are being noted
	ended bool // the list has been played

	scripted bool    // a [Script] takes the place of the list
	outline  Outline // of that script

	taken    []steplist.Taken
	account  steplist.Account // of a recorded run
	lastID   int
	admitted int    // the operations among so many steps of the list may begin
	endEvent uint64 // see [Log.ListEnd]

	timetable steplist.Timetable // of a recorded run, without its steps and the fates of its messages
	missed    []uint64           // the sendings of the messages whose fate is [steplist.Missed]

	byPlan []int // the IDs of the steps that the plan has taken: see [Log.takenByPlan]

	expected *steplist.Step // of the list, which is about to be taken
	current  currentStep
	origins  map[uint32]*provenance // of the packets in flight
	setBy    map[*engine.Timer]int  // the step that has set each timer last

	base choice.Source // of the run
}

// A currentStep is the last of [Log.taken].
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
	from, to engine.NodeID
	kind     *engine.Kind
}

// A provenance says which step has sent a message. The copies of a message share it.
type provenance struct {
	by, n      int // see [steplist.Step]
	deliveries int
}

// Use prepares a world without nodes for [Log.Open], [Log.Play] or [Log.PlayScript].
func Use(w *engine.World, list *steplist.List) {
	l := newLog(w, list)
	w.Attach(l)
	w.SetChoices(l)
	l.subscribe()
}

func newLog(w *engine.World, list *steplist.List) *Log {
	l := &Log{
		world: w, list: list, base: w.Choices(),
		taken:   make([]steplist.Taken, 0, len(list.Steps)),
		origins: make(map[uint32]*provenance), setBy: make(map[*engine.Timer]int),
	}
	for i := range list.Steps {
		l.lastID = max(l.lastID, list.Steps[i].ID)
	}
	return l
}

func (l *Log) subscribe() (cancel func()) {
	l.world.WatchDisks()

	// It must count an operation before the interceptors of faults get that, which may interrupt the handler.
	const kinds = engine.Operating | engine.DiskWaits | engine.Sent | engine.Delivered | engine.Booted | engine.Died |
		engine.TimerSet | engine.TimerQueued | engine.TimerDue | engine.TimerFired
	return l.world.Intercept(kinds, l)
}

// Of returns the log of a world, or nil without [Use].
func Of(w *engine.World) *Log { return engine.Attached[Log](w) }

// Intercept implements [engine.Interceptor].
func (l *Log) Intercept(e engine.Event) (taken bool) {
	if !l.open {
		return false
	}
	switch e.Kind {
	case engine.Operating:
		l.count(e.Operation)
	case engine.DiskWaits:
		l.reach(steplist.During)
	case engine.Sent:
		l.sent(e.Packet)
	case engine.Delivered:
		l.delivered(e.Packet, e.ID)
	case engine.Booted:
		if e.Actor.Life() > 0 {
			l.restarted(e.Actor)
		}
	case engine.Died:
		l.died(e.Actor, e.Name)
	case engine.TimerSet:
		l.setBy[e.Timer] = l.runningID()
	case engine.TimerFired:
		l.fired(e.Timer)
	}
	return l.conductor != nil && l.conductor.intercept(e)
}

// Open notes the steps from now on.
func (l *Log) Open() {
	l.open = true
	for _, arrival := range l.world.Arrivals() { // the world may have run before the fault phase
		l.sent(l.world.Packet(arrival.Ref))
	}
}

// Taken returns the steps that were observed, or that were taken while a list was played. L may be nil.
func (l *Log) Taken() []steplist.Taken {
	if l == nil {
		return nil
	}
	return l.taken
}

// ListEnd returns the last event of the trace in the part of the run that has followed a list of steps, or 0 if it has
// followed none. L may be nil.
func (l *Log) ListEnd() uint64 {
	if l == nil || l.list.Observe {
		return 0
	}
	return l.endEvent
}

// begin notes a step whose event has just been counted and traced.
func (l *Log) begin(s steplist.Step) {
	w := l.world
	l.current = currentStep{event: w.Counts().Events, sent: l.current.sent[:0], topics: l.current.topics[:0]}
	listed := l.expected
	if listed != nil && !l.ended && listed.Do == s.Do && listed.Node == s.Node {
		s.ID, s.At = listed.ID, listed.At
		l.current.given, l.current.crash = listed.Draws, l.conductor.interruption()
		l.expected = nil
	} else if planned := l.takenByPlan(s); planned != nil {
		s.ID, s.At, l.current.given = planned.ID, planned.At, planned.Draws
	} else {
		l.lastID++
		s.ID = l.lastID
	}
	taken := steplist.Taken{Step: s, Time: w.Now(), InTail: l.ended}
	if w.Trace() != nil {
		taken.Event = w.LastEvent()
	}
	l.taken = append(l.taken, taken)
}

// running returns the step that is being taken. It returns nil in the first start of a node, and in functions of the test.
func (l *Log) running() *steplist.Taken {
	if !l.open || len(l.taken) == 0 || l.current.event != l.world.Counts().Events {
		return nil
	}
	return &l.taken[len(l.taken)-1]
}

func (l *Log) runningID() int {
	step := l.running()
	if step == nil {
		return 0
	}
	return step.ID
}

// sent notes a message and its origin.
func (l *Log) sent(p *engine.Packet) {
	r := route{p.From.Node(), p.To.Node(), p.Kind.OfType}
	o := &provenance{by: l.runningID()}
	for _, earlier := range l.current.sent {
		if earlier == r {
			o.n++
		}
	}
	l.current.sent = append(l.current.sent, r)
	l.current.phase = steplist.After
	l.origins[p.Ref] = o
}

func (l *Log) delivered(p *engine.Packet, event uint64) {
	s := steplist.Step{Do: steplist.Deliver, Node: int(p.To.Node()), From: int(p.From.Node()), Name: p.Kind.Name}
	o := l.origins[p.Ref]
	if o != nil { // otherwise it has waited in the inbox since before the fault phase
		s.By, s.N, s.Again = o.by, o.n, o.deliveries > 0
		o.deliveries++
	}
	l.begin(s)
	step := &l.taken[len(l.taken)-1]
	step.Inner, step.Event = p.Kind.Inner, event
}

func (l *Log) fired(t *engine.Timer) {
	if !t.OfWorkload() {
		l.begin(steplist.Step{Do: steplist.Timer, Node: int(t.Actor().ID()), Name: t.Name(), By: l.setBy[t]})
		l.running().Late = t.Lateness() > 0 && t.Actor().BusyUntil < l.world.Now()
	} else if l.expected != nil && l.expected.Do == steplist.Operation {
		l.begin(steplist.Step{Do: steplist.Operation, Node: int(t.Actor().ID()), N: l.expected.N})
	}
}

// died notes a crash or a kill. A halt is a part of the step in which the node has decided on it.
func (l *Log) died(a *engine.Actor, how string) {
	if how == "halt" {
		return
	}
	s := steplist.Step{Do: steplist.Crash, Node: int(a.ID())}
	if how == string(faultkind.Kill) {
		s.Do = steplist.Kill
	}
	if a.CrashedInHandler() && l.running() != nil {
		s.N, s.Within = l.current.passes, l.current.phase
		if s.N == 0 {
			s.N, s.Within = 1, steplist.Before
		}
	}
	l.begin(s)
}

// count counts what a handler does, so that a crash within it keeps its place.
func (l *Log) count(p *engine.Operation) {
	irrelevant := !l.list.Observe && l.current.crash == nil
	if irrelevant || l.running() == nil || p.Op == opkind.Incoming {
		return
	}
	l.current.passes++
	l.reach(steplist.Before)
	p.Done = append(p.Done, func(time.Duration) { l.reach(steplist.After) })
}

// reach notes how far the handler has come, and plans its crash for now if the list has it there.
func (l *Log) reach(phase steplist.Phase) {
	l.current.phase = phase
	crash := l.current.crash
	if crash != nil && l.running() != nil && crash.N == l.current.passes && crash.Within == phase {
		l.current.crash = nil
		l.conductor.interrupt(crash)
	}
}

// takenByPlan returns the step of the list that an upgrade has just taken, or nil. An upgrade stays in the plan, and kills
// and restarts its nodes at its own times. Later steps name that restart as the sender of their messages.
func (l *Log) takenByPlan(s steplist.Step) *steplist.Step {
	// A timetable does not wait for a node that has halted, so the restart of that is taken in this way too.
	mayBeTaken := l.world.Translates() || l.list.Timetable != nil
	if !mayBeTaken || l.conductor == nil || s.Do != steplist.Kill && s.Do != steplist.Restart {
		return nil
	}
	rest := l.conductor.rest
	i := slices.IndexFunc(rest, func(next steplist.Step) bool { return next.Node == s.Node && !slices.Contains(l.byPlan, next.ID) })
	if i < 0 || rest[i].Do != s.Do {
		return nil
	}
	l.byPlan = append(l.byPlan, rest[i].ID)
	return &rest[i]
}
