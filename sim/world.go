package sim

import (
	"context"
	"fmt"
	"io/fs"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/sketch"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/internal/guest/requests"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/internal/simdisk"
	"seedbed.example/internal/simnet"
	"seedbed.example/network"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// Options configure a [World]. With the zero value nothing random or bad
// happens, and no trace is recorded.
type Options struct {
	// Choices makes all random decisions of the run. The default is
	// [choice.Zero], which always answers 0. Code that needs distinct random
	// numbers runs without faults under [choice.Calm].
	Choices choice.Source
	// Record records a [Trace] of all events.
	Record bool
	// Calls adds the system calls of machines to the trace, in place of their requests.
	Calls bool
	// Guard detects messages that are changed after they were sent, by any code
	// that shares memory with them, and reports who changed them. This makes runs
	// many times slower but does not change them otherwise. Messages of more than
	// 100,000 values are not checked. Without Guard, the worlds of packages scenarios
	// and simtest still have a cheaper check.
	Guard bool
	// Cover collects the abstract states of nodes for [World.States].
	Cover bool
	// EventLimit is the number of events after which a run is stopped with a
	// violation. The default is [DefaultEventLimit].
	EventLimit uint64
	// RestartAfter is the time until a node that has halted itself is started
	// again. The default is [DefaultRestartAfter].
	RestartAfter time.Duration
	// Disk defines how disks behave while no fault affects them.
	Disk storage.Conditions
	// Context ends the run early. The default is [context.Background].
	Context context.Context
	// Monitor observes the run, if it is not nil.
	Monitor *Monitor
}

// MaxTime is the virtual time at which every run ends: a hundred years.
const MaxTime = 100 * 365 * 24 * time.Hour

// Defaults of [Options].
const (
	DefaultEventLimit   = 20_000_000
	DefaultRestartAfter = 500 * time.Millisecond
)

// A World is one simulation: a cluster with its clients, network, clocks and
// disks, in virtual time. It is not safe for concurrent use. To use several
// cores, run one World on each.
type World struct {
	door
	friend friendWorld

	options       Options
	now           time.Duration
	queue         queue
	agenda        queue // timers and actions; most are far ahead, and would make queue deeper
	hash          Hash
	delaysEnd     time.Duration // set by EndDelays, or 0
	network       *simnet.Network
	actors        []*actor // by node number; actors[0] is unused
	clients       []NodeID // in the order in which they were added
	kinds         kinds
	inFlight      slab[packet]
	timers        slab[*timer]
	actions       slab[action]
	trace         *Trace
	interruptions []uint64 // of a recorded run: see [friendWorld.Interruptions]
	facts         eventFacts
	interventions interventions
	requests      *requests.Recorder       // nil unless the run is recorded and has machines
	sketches      *sketch.Recording        // nil like trace
	stacks        map[string][]sketch.Call // see recordStack; by their program counters
	describer     func(v any) string       // set by DescribeWith, or nil
	coverage      *coverage                // nil unless Options.Cover is set
	cause         uint64                   // the ID of the trace event that is being handled
	history       history.History
	register      registrar // of the network, bound once

	sendIntact func(from, to, kind int) (time.Duration, bool) // of the network, bound once

	counts         Counts
	examined       examination
	starts         starts
	situations     map[string]*Situation
	eventually     map[string]bool // whether each property has held
	interleave     time.Duration   // see [World.Interleave]
	violations     []Violation
	alternatives   []unusual // set by Buggify
	handling       *actor    // whose handler is running
	tallyFrom      uint64    // the first event that is counted by node and kind
	guard          *guard    // nil when messages are not guarded
	observers      observers
	second         secondNodes
	monitor        *Monitor
	unwatch        func() bool           // stops watching Options.Context
	afterEach      []func()              // added by AfterEach
	watchers       []*func(*friend.Pass) // added by AtPasses
	lastEvent      uint64                // the value of Counts.Events when they were last called
	tallied        tallies
	fullGrace      bool              // see KeepGracePeriods
	machines       bool              // there are some
	ended          bool              // Close has been called, if there are machines
	isolation      machine.Isolation // see Repeat
	noMachines     error
	machineOffered bool // see [friendWorld.MachineHasOffered]

	observer func(*friend.Observation) // or nil

	disksWatched bool // some watchers need the operations on disks, and system calls
	timerLengths timerLengths
	passing      passing           // what they are being told
	handled      string            // see [friend.Pass.Cause]
	handledKind  string            // see [friend.Pass.CauseKind]
	lastFlight   friend.Flight     // see [friendWorld.LastFlight]
	offered      func(name string) // see [friendWorld.AtAlternatives]

	steps     *stepLog                // nil without [friendWorld.UseSteps]
	conductor *conductor              // nil unless a list of steps is being played
	fired     map[uint64]friend.Timer // of a recorded run, by event

	certificates []fs.FS // of outside APIs, for the disk of each machine
	connections  connections
	addresses    addresses
	surroundings surroundings.Run
	preparation  preparation

	children        *child.Run // nil if there is no Program
	releaseChildren func()

	commands []Command // of servers, clients and calls of Exec
}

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
	w := &World{options: options, network: simnet.New(options.Choices), actors: make([]*actor, 1, 16), monitor: options.Monitor}
	w.friend = friendWorld{w}
	w.tallyFrom = options.EventLimit - min(tallyEvents, options.EventLimit/10)
	if w.monitor == nil {
		w.monitor = new(Monitor)
	}
	w.unwatch = w.monitor.stopWith(options.Context)
	w.history.SetChecks(&w.examined.history)
	w.register = w.network.Number
	w.sendIntact = w.network.SendIntact
	w.network.WatchFaults(w.markFault)
	w.network.WatchKinds(w.friend.ExpectKind)
	w.queue.heap, w.agenda.heap, w.kinds.all = make([]event, 0, 32), make([]event, 0, 64), make([]kind, 0, 16)
	w.kinds.grow()
	w.inFlight.reserve(32)
	w.timers.reserve(32)
	w.actions.reserve(64)
	if options.Guard {
		w.guard = &guard{thorough: true}
	}
	if options.Record {
		w.trace = &Trace{}
		w.recordSketches()
	}
	if options.Cover {
		w.coverage = newCoverage()
	}
	return w
}

// AddNode adds a server written as a state machine, and starts it. It calls
// newNode at each start of the server to create its [Node]. Names identify nodes
// in random decisions, so they must be unique: if the name is taken, the node's
// number is added to it.
func (w *World) AddNode(name string, newNode func() Node) NodeID {
	a := w.addActor(name)
	a.newNode = newNode
	w.boot(a)
	return a.id
}

// Go adds a client, and starts it. A client is sequential code: f can block, in
// [Process.Call] for example. If the client crashes, f starts from the beginning.
func (w *World) Go(name string, f func(p *Process)) NodeID {
	a := w.addActor(name)
	a.body = f
	w.clients = append(w.clients, a.id)
	a.client = len(w.clients)
	w.boot(a)
	return a.id
}

// Serve adds a server written as sequential code, and starts it. It reads its
// messages with [Process.Receive] and replies with [Process.Send]. If the server
// crashes, f starts from the beginning when it restarts. Keep all its state in
// variables of f, which a crash must lose, or on its disk. Once f has returned,
// the server ignores messages until it is restarted.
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
func (w *World) Node(id NodeID) Node { return w.actor(id).node }

// Name returns the name of a server or client.
func (w *World) Name(id NodeID) string { return w.actor(id).name }

// Disk returns a node's disk, for faults and tests.
func (w *World) Disk(id NodeID) *storage.Simulated { return storage.Of(w.actor(id).simulatedDisk()) }

// DiskOf is [World.Disk] with all methods.
func (w friendWorld) DiskOf(id NodeID) *simdisk.Disk { return w.actor(id).simulatedDisk() }

// BaseDisk returns [Options.Disk]: how disks behave while no fault affects them.
func (w *World) BaseDisk() storage.Conditions { return w.options.Disk }

// SetBaseDisk changes the conditions of all disks without faults. Call it before the world runs.
func (w *World) SetBaseDisk(c storage.Conditions) { w.options.Disk = c }

// Network returns the network, for faults and tests.
func (w *World) Network() *network.Network { return network.Of(w.network) }

// Net is [World.Network] with all methods.
func (w friendWorld) Net() *simnet.Network { return w.network }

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

// At schedules a call of f at virtual time at, or now if that has passed.
func (w *World) At(at time.Duration, f func()) {
	ref, place := w.actions.place()
	*place = action{f, w.cause}
	w.schedule(event{at: max(at, w.now), kind: actionEvent, ref: ref})
}

// schedule adds an event to the agenda.
func (w *World) schedule(e event) {
	w.agenda.seq = w.queue.seq // both have one order
	w.queue.seq++
	w.agenda.replace(e)
}

// RunFor runs the simulation for d of virtual time, or until the first
// violation. It reports whether there is no violation. Like all methods that run
// the simulation, it also returns when [Options.Context] ends.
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
	if w.handling != nil {
		panic("sim: a handler called RunFor, RunUntil or RunWhile: only tests can")
	}
	limit, waiting = min(limit, MaxTime), w.withAfterEach(waiting)
	w.monitor.setRunning(true)
	for !w.run(waiting, limit) {
	}
	w.monitor.setRunning(false)
	w.leaveMachines()
	w.cause = 0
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
	w.wakeMachines()
	for len(w.violations) == 0 && waiting() {
		q := w.earlierQueue()
		if q.len() == 0 || q.heap[0].at > limit || w.monitor.stopped() {
			return true
		}
		e := q.next()
		w.now = e.at
		switch e.kind {
		case deliverEvent:
			if !w.deliverPlain(e.ref) && w.arrives(e) {
				w.deliver(e.ref)
			}
		case timerEvent:
			if t := w.timers.values[e.ref]; t.expires(e) {
				w.fire(t)
			}
		case wakeEvent:
			w.wake(w.actors[e.ref])
		case actionEvent:
			a := w.actions.take(e.ref)
			w.tick(nil, "function passed to World.At")
			w.cause = a.cause
			w.runFunction("a function passed to World.At", a.do)
		}
		if w.machines {
			w.wakeMachines()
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

// runFunction runs a function of a test. What describes it, for reports.
func (w *World) runFunction(what string, f func()) {
	w.leaveMachines()
	if w.guard == nil {
		f()
		return
	}
	w.guard.begin(nil, what)
	f()
	w.guard.end(w)
}

// A Violation is a failure detected during a run.
type Violation struct {
	Checker string        // what detected it, such as "always" or "panic"
	Kind    string        // the property, if the checker checks several
	About   string        // the name of what it is about, such as a key, or ""
	Message string        // what is wrong
	At      time.Duration // the virtual time at which it was detected
}

// Violate records a violation, which stops the run. Kind is the violated
// property, if the checker checks several.
func (w *World) Violate(checker, kind, format string, args ...any) {
	w.ViolateAbout("", checker, kind, format, args...)
}

// ViolateAbout is like [World.Violate], with the name of what the violation is
// about, such as a key. An explanation of the run includes the log messages and
// operations that mention it.
func (w *World) ViolateAbout(name, checker, kind, format string, args ...any) {
	if w.second.muted {
		return
	}
	v := Violation{Checker: checker, Kind: kind, About: name, Message: fmt.Sprintf(format, args...), At: w.now}
	v = w.doubt(v)
	w.violations = append(w.violations, v)
	if w.trace != nil {
		w.trace.Mark(w.trace.add(w.now, ViolationEvent, w.cause, 0, 0, v.Checker, v.Message))
	}
}

// Violations returns the violations so far, in the order in which they were
// detected.
func (w *World) Violations() []Violation { return w.violations }

// Close ends all processes. Otherwise their coroutines would keep the World in
// memory. The World cannot run afterwards, but its trace, history and other
// results can still be read.
func (w *World) Close() {
	w.unwatch()
	if w.guard != nil {
		w.guard.flush(w)
	}
	if w.second.twin != nil {
		w.second.twin.Close()
	}
	if w.trace != nil && !w.machines {
		w.recordOutput()
		w.recordLastStates()
	}
	w.history.SetChecks(nil)
	for _, a := range w.actors[1:] {
		if p := a.process; p != nil {
			a.process, a.state = nil, down
			p.kill()
		}
		if a.program != nil {
			a.program.kill()
			a.program = nil
		}
	}
	w.queue, w.agenda = queue{}, queue{}
	w.endMachines()
	w.keepRemains()
	w.closeDatabases()
	if w.releaseChildren != nil {
		w.releaseChildren()
	}
}
