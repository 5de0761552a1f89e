package engine

import (
	"context"
	"time"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// Options configure a [World]. See sim.Options.
type Options struct {
	Choices      choice.Source
	Record       bool
	EventLimit   uint64
	RestartAfter time.Duration
	Disk         storage.Conditions
	Context      context.Context
}

// MaxTime is the virtual time at which every run ends: a hundred years.
const MaxTime = 100 * 365 * 24 * time.Hour

// Defaults of [Options].
const (
	DefaultEventLimit   = 20_000_000
	DefaultRestartAfter = 500 * time.Millisecond
)

// A World is one simulation. It is not safe for concurrent use.
type World struct {
	options Options
	plugins plugins

	now    time.Duration // virtual time since the start of the run
	queue  queue         // deliveries, and actors that can go on with their inboxes
	agenda queue         // timers and actions; most are far ahead, and would make queue deeper

	// The entries of the queues refer to these by number.
	inFlight slab[Packet]
	timers   slab[*Timer]
	actions  slab[action]
	actors   []*Actor // actors[0] is unused

	mostInFlight uint32 // the highest number of a packet, but at least crowd

	clients []NodeID // in the order in which they were added
	network *simnet.Network
	kinds   kinds // of the messages so far
	current current

	translate func(*Packet) (Message, bool) // see [World.TranslateWith]; an exported field would show in the face

	// What the run leaves behind.
	hash       Hash
	trace      *Trace // nil unless the run is recorded
	history    history.History
	counts     Counts
	violations []Violation
	assertions assertions

	// What faults and tests have set.
	alternatives alternatives
	interleave   time.Duration // see [World.Interleave]
	delaysEnd    time.Duration // see [World.EndDelays]; or 0
	disksWatched bool          // operations on disks are events of the kind [Operating]
	refusesCalls bool          // see [World.RefuseCalls]

	// What ends a run early.
	limits  limits
	monitor *Monitor
	unwatch func() bool // stops watching Options.Context
}

// current is the state of the event that is being handled.
type current struct {
	actor     *Actor          // whose handler is running; nil between handlers
	kind      *Kind           // of the message, or one of those below
	cause     uint64          // the ID of the trace event that causes what happens now
	chain     uint8           // of the timer that has fired last: see [Timer.chain]
	operation operation       // that is being announced
	delivery  simnet.Delivery // of the message that is being sent
	flight    Flight          // of the message that was sent last, if an interceptor has changed its operation
	breaks    bool            // a debugger is to stop before the code of the handler
}

// These stand for the events that are no messages.
var (
	noKind     = &Kind{}
	startKind  = &Kind{Name: "start", Full: "start"}
	timerKind  = &Kind{Name: "timer", Full: "timer"}
	actionKind = &Kind{Name: "function passed to World.At", Full: "function passed to World.At"}
)

// An action is a function scheduled with [World.At].
type action struct {
	do    func()
	cause uint64 // the trace event whose handler scheduled it, 0 if none
}

// Counts are statistics of a run.
type Counts struct {
	Events    uint64 // messages delivered, timers fired and functions called by World.At
	Messages  uint64 // messages sent
	Dropped   uint64 // messages not delivered, for any reason
	Corrupted uint64 // messages damaged by the network, whether delivered or not
}

// NewWorld returns a World without nodes or clients, at virtual time 0.
func NewWorld(options Options) *World {
	if options.Choices == nil {
		options.Choices = choice.Zero{}
	}
	if options.EventLimit == 0 {
		options.EventLimit = DefaultEventLimit
	}
	if options.RestartAfter == 0 {
		options.RestartAfter = DefaultRestartAfter
	}
	if options.Context == nil {
		options.Context = context.Background()
	}
	w := &World{options: options, network: simnet.New(options.Choices), actors: make([]*Actor, 1, 16)}
	w.current.kind, w.mostInFlight = noKind, crowd
	w.current.operation.bind()
	w.limits.end = options.EventLimit
	w.UseMonitor(new(Monitor))
	w.network.WatchFaults(w.MarkFault)
	w.network.WatchKinds(w.ExpectKind)
	w.kinds.network = w.network
	w.queue.heap, w.agenda.heap, w.kinds.all = make([]entry, 0, 32), make([]entry, 0, 64), make([]*Kind, 0, 16)
	w.kinds.grow()
	w.inFlight.reserve(32)
	w.timers.reserve(32)
	w.actions.reserve(64)
	if options.Record {
		w.trace = &Trace{}
	}
	return w
}

// AddNode adds a server written as a state machine, and starts it. At each boot it calls newNode, and then start.
func (w *World) AddNode(name string, newNode func() Node, start func(Node, *Actor)) NodeID {
	a := w.addActor(name)
	a.NewNode, a.start = newNode, start
	w.boot(a)
	return a.id
}

// Go adds a client, and starts it.
func (w *World) Go(name string, f func(p *Process)) NodeID {
	a := w.addActor(name)
	a.body = f
	w.clients = append(w.clients, a.id)
	a.Client = len(w.clients)
	w.boot(a)
	return a.id
}

// GoBeside adds a process on the computer of a server, and starts it. No network is between the two. It has a number as
// clients do, but is not among [World.Clients], so nobody waits for its end, and no fault aims at it.
func (w *World) GoBeside(server NodeID, name string, f func(p *Process)) {
	a := w.addActor(name)
	a.body, a.site, a.Client = f, server, 1<<nodeBits+int(server)
	w.boot(a)
}

// IsBeside reports whether [World.GoBeside] has added the actor.
func (a *Actor) IsBeside() bool { return a.site != a.id }

// Serve adds a server written as sequential code, and starts it.
func (w *World) Serve(name string, f func(p *Process)) NodeID {
	a := w.addActor(name)
	a.body = f
	w.boot(a)
	return a.id
}

// Now returns the virtual time since the start of the run. The clocks of nodes
// can differ from it.
func (w *World) Now() time.Duration { return w.now }

// Node returns a node's state machine, for tests. It returns nil if the node is
// down or is a [Process].
func (w *World) Node(id NodeID) Node { return w.Actor(id).Node }

// Name returns the name of a server or client.
func (w *World) Name(id NodeID) string { return w.Actor(id).Name }

// Disk returns a node's disk.
func (w *World) Disk(id NodeID) *simdisk.Disk { return w.Actor(id).SimulatedDisk() }

// Network returns the network.
func (w *World) Network() *simnet.Network { return w.network }

// Options returns the options, with their defaults.
func (w *World) Options() *Options { return &w.options }

// BaseDisk returns how disks behave while no fault affects them.
func (w *World) BaseDisk() storage.Conditions { return w.options.Disk }

// SetBaseDisk changes the conditions of all disks without faults. Call it before the world runs.
func (w *World) SetBaseDisk(c storage.Conditions) { w.options.Disk = c }

// History returns the operations that clients have recorded with
// [Process.Invoke].
func (w *World) History() *history.History { return &w.history }

// Hash returns the hash of all events so far.
func (w *World) Hash() Hash { return w.hash }

// Counts returns statistics of the run so far.
func (w *World) Counts() Counts { return w.counts }

// Context returns [Options.Context], for checks that take long. Simulated code must not
// use it.
func (w *World) Context() context.Context { return w.options.Context }

// Choices returns the source that makes the random decisions of the run.
func (w *World) Choices() choice.Source { return w.options.Choices }

// SetChoices replaces that source, before anything is added to the world.
func (w *World) SetChoices(source choice.Source) {
	w.options.Choices = source
	w.network.SetSource(source)
}

// Handling returns the actor whose handler is running, or nil.
func (w *World) Handling() *Actor { return w.current.actor }

// Handled returns the kind of the latest event: that of its message, or one with a name such as "timer".
func (w *World) Handled() *Kind { return w.current.kind }

// At schedules a call of f at virtual time at, or now if that has passed.
func (w *World) At(at time.Duration, f func()) {
	ref, place := w.actions.place()
	*place = action{f, w.current.cause}
	w.schedule(entry{at: max(at, w.now), kind: actionEntry, ref: ref})
}

// schedule adds an event to the agenda.
func (w *World) schedule(e entry) {
	w.agenda.seq = w.queue.seq // both have one order
	w.queue.seq++
	w.agenda.replace(e)
}

// RunFor runs the simulation for d of virtual time, or until the first violation.
func (w *World) RunFor(d time.Duration) bool { return w.RunUntil(w.now + min(d, MaxTime)) }

// RunUntil runs the simulation until virtual time at, or until the first
// violation. It reports whether there is no violation.
func (w *World) RunUntil(at time.Duration) bool {
	w.RunWhile(func() bool { return true }, at)
	return len(w.violations) == 0
}

// RunWhile runs the simulation while waiting returns true, but not beyond
// virtual time limit or the first violation. It calls waiting before each event.
// It reports whether waiting returned false in time, without a violation.
func (w *World) RunWhile(waiting func() bool, limit time.Duration) bool {
	if w.current.actor != nil {
		panic("sim: a handler called RunFor, RunUntil or RunWhile: only tests can")
	}
	limit = min(limit, MaxTime)
	w.monitor.setRunning(true)
	for !w.run(waiting, limit) {
	}
	w.monitor.setRunning(false)
	w.switchTo(nil)
	w.current.cause = 0
	switch {
	case len(w.violations) > 0:
		return false
	case !waiting():
		return true
	case w.options.Context.Err() == nil:
		w.now = max(w.now, limit)
	}
	return false
}

// run handles events while waiting returns true, up to virtual time limit or the
// first violation. If a handler panics or is interrupted, run returns false and
// must be called again.
func (w *World) run(waiting func() bool, limit time.Duration) (finished bool) {
	defer func() {
		if thrown := recover(); thrown != nil {
			w.handlePanic(thrown)
		}
	}()
	w.queue.discard() // after a panic
	w.agenda.discard()
	for len(w.violations) == 0 && w.idle(nil) && waiting() {
		q := w.earlierQueue()
		if q.len() == 0 || q.heap[0].at > limit || w.monitor.Stopped() {
			return true
		}
		e := q.next()
		w.now = e.at
		switch e.kind {
		case deliverEntry:
			if w.arrives(e) {
				w.deliver(e.ref)
			}
		case timerEntry:
			if t := w.timers.values[e.ref]; t.expires(e) {
				w.fire(t)
			}
		case wakeEntry:
			w.wake(w.actors[e.ref])
		case actionEntry:
			a := w.actions.take(e.ref)
			w.tick(nil, actionKind, nil)
			w.current.cause = a.cause
			w.RunFunction("a function passed to World.At", a.do)
		}
		q.discard()
	}
	return true
}

// earlierQueue returns the queue that has the next event, if there is one.
func (w *World) earlierQueue() *queue {
	if w.queue.len() == 0 || w.agenda.len() > 0 && w.agenda.heap[0].before(&w.queue.heap[0]) == 1 {
		return &w.agenda
	}
	return &w.queue
}

// idle is called between events, with the actor if the next one is in its inbox. It reports whether the run goes on.
func (w *World) idle(a *Actor) bool {
	if w.Wants(Idle) {
		w.Tell(Event{Kind: Idle, Actor: a})
	}
	return len(w.violations) == 0
}

// switchTo is called before code runs that belongs to no guest: that of an actor, or with nil that of the test.
func (w *World) switchTo(a *Actor) {
	if w.Wants(Switching) {
		w.Tell(Event{Kind: Switching, Actor: a})
	}
}

// NextEvent returns the time of the next event, or [Never].
func (w *World) NextEvent() time.Duration {
	q := w.earlierQueue()
	if q.len() == 0 {
		return Never
	}
	return q.heap[0].at
}

// Skip sets the time of a world that does not run.
func (w *World) Skip(to time.Duration) { w.now = to }

// RunFunction runs a function of a test. What describes it, for reports.
func (w *World) RunFunction(what string, f func()) {
	w.switchTo(nil)
	if w.Wants(HandlerBegins) {
		w.Tell(Event{Kind: HandlerBegins, Name: what})
	}
	f()
	w.tellEnd(nil, true)
}

// Close ends all processes. Otherwise their coroutines would keep the World in
// memory. The World cannot run afterwards, but its trace, history and other
// results can still be read.
func (w *World) Close() {
	w.unwatch()
	w.Tell(Event{Kind: Closing})
	for _, a := range w.Actors() {
		if p := a.Process; p != nil {
			a.Process, a.Up = nil, false
			p.kill()
		}
		if a.HasKernel() {
			a.Guest.PowerOff()
		}
	}
	w.queue, w.agenda = queue{}, queue{}
	w.Tell(Event{Kind: Closed})
	if w.Runaway() != nil && w.trace == nil {
		w.forgetRunaway()
	}
}
