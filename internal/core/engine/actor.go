package engine

import (
	"fmt"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
)

// An Actor is a server or client with its machine: clock, disk and inbox. Its code is a state machine, a process (a
// coroutine) or a guest. Plug-ins may read the exported fields.
type Actor struct {
	// Each event reads these fields, so they lie together.
	world     *World
	id        NodeID
	site      NodeID        // its own ID, or that of the server on whose computer it is: see [World.GoBeside]
	Client    int           // a client's number, from 1; 0 for a server
	Node      Node          // nil unless it is a state machine that is up
	Version   int           // of that state machine, if it has several
	Paused    bool          // its events wait in the inbox
	Suspended bool          // only its guest's process is paused, and not the kernel
	waking    bool          // a wakeEntry for BusyUntil is queued
	perEvent  time.Duration // what each event costs on a slow machine
	BusyUntil time.Duration // when the last handler finishes or was interrupted
	inbox     ring[entry]   // events that came due while it was paused or busy
	handler
	lifecycle

	Name     string
	NewNode  func() Node        // nil unless it is a state machine
	start    func(Node, *Actor) // starts the result of NewNode
	LastNode Node               // of its last start, also while it is down
	body     func(*Process)     // nil unless it is a process
	Process  *Process           // nil unless it is one that is up
	Guest    Guest              // nil in a world without any
	Repeats  func() bool        // reports whether a client makes its last request once more; nil for never

	Clock       clock.Clock
	disk        *simdisk.Disk             // nil until it is used
	watchedDisk watchedDisk               // so that Disk need not allocate one
	outcome     uint64                    // selects another set of choices for what crashes leave on the disk
	streams     map[string]*choice.Stream // of Rand, by purpose
	order       *choice.Stream            // of interleave; nil until first used
	role        string                    // its current role, in a recorded run
}

// handler is the state of an actor's running handler.
type handler struct {
	ending       ending        // how it was interrupted
	calls        int           // of its environment, so far
	spent        time.Duration // virtual time that it has taken so far
	waitsForDisk bool          // its process is blocked in a call of the disk
}

// lifecycle is what the starts and ends of an actor change.
type lifecycle struct {
	Up          bool          // its code is running, though it may be paused
	Cached      bool          // its process was killed or has halted, and its unsynced writes are still in the page cache
	Stopping    Stopping      // whether its guest has been asked to end
	incarnation uint32        // counts crashes; a timer dies with the incarnation that has made it
	Exits       uint32        // counts the ends of processes whose kernel has stayed up
	bootLife    uint32        // the value of Life for which a start was last scheduled
	Booted      time.Duration // when its latest start began
	crashAt     time.Duration // the next planned crash, or Never
	planned     []plannedEnd  // all planned crashes and kills, in order
	HaltReason  error         // with which it has halted itself, until it starts again
}

// Never is a virtual time after the end of every run.
const Never = time.Duration(1<<63 - 1)

// addActor adds an actor. Names are part of the keys of choices: if the name is
// taken, the actor's number is added to it.
func (w *World) addActor(name string) *Actor {
	number := len(w.actors)
	if number >= 1<<nodeBits {
		panic(fmt.Sprintf("sim: more than %d nodes and clients in one world", 1<<nodeBits-1))
	}
	for _, other := range w.Actors() {
		if other.Name == name {
			name = fmt.Sprintf("%s (%d)", name, number)
			break
		}
	}
	a := &Actor{world: w, id: NodeID(number), site: NodeID(number), Name: name}
	a.crashAt = Never
	w.actors = append(w.actors, a)
	w.network.Grow(number)
	return a
}

// Actor returns the actor at id. It panics if there is none.
func (w *World) Actor(id NodeID) *Actor {
	number := int(id.Node())
	if number == 0 || number >= len(w.actors) {
		panic(noSuchNode{id, len(w.actors) - 1})
	}
	return w.actors[number]
}

// Actors returns all servers and clients. The first has the ID 1.
func (w *World) Actors() []*Actor { return w.actors[1:] }

// Self returns the actor, for a caller that has a value which embeds it.
func (a *Actor) Self() *Actor { return a }

// World returns the world of the actor.
func (a *Actor) World() *World { return a.world }

// IsProcess reports whether the actor's code is a process, even if that is down.
func (a *Actor) IsProcess() bool { return a.body != nil }

// noSuchNode is the panic for a wrong ID. It makes its text later, so that [World.Actor] can be inlined.
type noSuchNode struct {
	id    NodeID
	nodes int
}

func (e noSuchNode) Error() string {
	return fmt.Sprintf("sim: no node %v: want 1 to %d", e.id, e.nodes)
}

// LocalNow returns the virtual time at the current point of a running handler;
// between handlers, it returns the time at which the next one can start.
func (a *Actor) LocalNow() time.Duration { return max(a.world.now, a.BusyUntil) + a.spent }

// Life identifies one start of the actor. It grows each time the actor goes down, or a start of it is canceled.
func (a *Actor) Life() uint32 { return a.incarnation + a.Exits }

// Powered reports whether the actor is up, or at least the kernel of its machine.
func (a *Actor) Powered() bool { return a.Up || a.HasKernel() }

// free reports whether the actor can handle an event now.
func (a *Actor) free() bool {
	return !a.Paused && a.BusyUntil <= a.world.now && a.inbox.len() == 0
}

// hold puts an event that has come due into the inbox.
func (a *Actor) hold(e entry) {
	a.inbox.push(e)
	a.wakeLater()
}

// wakeLater queues a wakeEntry for the time at which the actor can handle its
// inbox, if there is something in it.
func (a *Actor) wakeLater() {
	if a.Paused || a.waking || a.inbox.len() == 0 {
		return
	}
	a.waking = true
	a.world.queue.push(entry{at: max(a.BusyUntil, a.world.now), kind: wakeEntry, ref: uint32(a.id)})
}

// wake handles events of the inbox until the actor is busy again.
func (w *World) wake(a *Actor) {
	a.waking = false
	for a.inbox.len() > 0 && a.Powered() && !a.Paused && a.BusyUntil <= w.now && len(w.violations) == 0 &&
		(w.interleave == 0 || w.now < a.crashAt) {
		pause := time.Duration(0)
		if w.interleave > 0 && a.Client == 0 && a.inbox.len() > 1 {
			pause = a.interleave()
		}
		e := a.inbox.pop()
		if e.kind == deliverEntry {
			w.deliver(e.ref)
		} else if t := w.timers.values[e.ref]; t.due() {
			w.fire(t)
		}
		if pause > 0 {
			a.BusyUntil = max(a.BusyUntil, w.now) + pause
		}
		w.idle(a)
	}
	a.wakeLater()
}

// begin is called before each handler and end after it. What describes the event, for reports.
func (a *Actor) begin(what string) {
	w := a.world
	a.calls = w.limits.headStart
	w.current.actor = a
	if w.Wants(Switching) && !a.HasKernel() {
		w.switchTo(a)
	}
	if w.Wants(HandlerBegins) {
		w.Tell(Event{Kind: HandlerBegins, Actor: a, Name: what})
	}
	if a.perEvent > 0 {
		a.spent += w.UntilDelaysEnd(w.now, a.perEvent, 0)
	}
	if (a.spent > 0 || a.perEvent > 0) && a.LocalNow() >= a.crashAt {
		a.ending = crashed
		panic(Interruption{a})
	}
}

// Charge makes the next handler take d before its code runs. Interceptors of [Delivered] may call it.
func (a *Actor) Charge(d time.Duration) { a.spent = min(d, MaxTime) }

func (a *Actor) end() {
	w := a.world
	if w.Wants(HandlerReturns) && a.Node != nil && a.ending == running {
		w.Tell(Event{Kind: HandlerReturns, Actor: a})
	}
	w.current.actor = nil
	if a.ending != running {
		a.settle() // its code has recovered from the panic that interrupts it
		return
	}
	if a.spent > 0 {
		a.BusyUntil = a.LocalNow()
		a.spent = 0
	}
	w.tellEnd(a, true)
}

func (w *World) tellEnd(a *Actor, complete bool) {
	if w.Wants(HandlerEnds) {
		w.Tell(Event{Kind: HandlerEnds, Actor: a, Value: complete})
	}
}

// Break makes a debugger stop before the code of the handler. Observers of [HandlerEnters] may call it.
func (w *World) Break() { w.current.breaks = true }

// breaks is called just before the code of a handler, and reports whether a debugger is to stop there.
func (w *World) breaks() bool { return w.trace != nil && w.enterHandler() }

func (w *World) enterHandler() (breaks bool) {
	w.current.breaks = false
	w.Tell(Event{Kind: HandlerEnters, Actor: w.current.actor})
	return w.current.breaks
}

// ID returns the address of the process.
func (a *Actor) ID() NodeID { return a.id }

// Now returns the time on the local wall clock, which may be wrong and may jump.
func (a *Actor) Now() time.Time {
	a.Enter()
	now := a.Clock.Wall(a.LocalNow())
	if a.world.trace != nil {
		a.world.Tell(Event{Kind: ClockRead, Actor: a, Value: now, Time: now.Sub(clock.Epoch) - a.LocalNow()})
	}
	return now
}

// Elapsed returns the time on the local monotonic clock since an arbitrary point.
func (a *Actor) Elapsed() time.Duration {
	a.Enter()
	elapsed := a.Clock.Monotonic(a.LocalNow())
	if a.world.trace != nil {
		a.world.Tell(Event{Kind: ClockRead, Actor: a, Value: elapsed, Time: elapsed - a.LocalNow()})
	}
	return elapsed
}

// Rand returns the random numbers for one purpose, such as "request ID". Drawing for one
// purpose does not change the numbers of another. They stay random when a run is shrunk,
// except those with which a client draws its next "operation": there 0 means none.
func (a *Actor) Rand(purpose string) *choice.Stream {
	a.Enter()
	stream := a.streams[purpose]
	if stream == nil {
		stream = a.NewStream("rand", purpose)
		if a.Client != 0 && purpose == "operation" {
			stream.Shrinkable()
		}
		if a.streams == nil {
			a.streams = make(map[string]*choice.Stream)
		}
		a.streams[purpose] = stream
	}
	return stream
}

// NewStream returns a stream of choices whose keys have the name of the actor.
func (a *Actor) NewStream(domain, purpose string) *choice.Stream {
	return choice.NewStream(a.world.options.Choices, domain, a.Name+" "+purpose)
}

// Log adds a message to the trace. It costs almost nothing unless the run is
// recorded.
func (a *Actor) Log(format string, args ...any) {
	a.Enter()
	if w := a.world; w.trace != nil {
		note := w.Record(a.LocalNow(), NoteEvent, w.current.cause, a.id, 0, "log", fmt.Sprintf(format, args...))
		w.Tell(Event{Kind: Logged, Actor: a, ID: note, Name: format, Value: args})
	}
}

// Clock returns the wall clock and the monotonic clock of a node.
func (w *World) Clock(node int) (time.Time, time.Duration) {
	a := w.Actor(NodeID(node))
	return a.Clock.Wall(a.LocalNow()), a.Clock.Monotonic(a.LocalNow())
}

// Servers returns the addresses of all actors that are no clients, in the order in which
// they were added.
func (w *World) Servers() []NodeID {
	var servers []NodeID
	for _, a := range w.Actors() {
		if a.Client == 0 {
			servers = append(servers, a.id)
		}
	}
	return servers
}

// Role records that the process takes a role, such as "orchestrator". An empty role records that it gives up the current
// one.
func (a *Actor) Role(format string, args ...any) {
	a.Enter()
	w := a.world
	if w.trace == nil {
		return
	}
	name := fmt.Sprintf(format, args...)
	detail := "became " + name
	if name == "" {
		if a.role == "" {
			return
		}
		detail = "steps down as " + a.role
	}
	a.role = name
	event := w.Record(a.LocalNow(), RoleEvent, w.current.cause, a.id, 0, name, detail)
	w.Tell(Event{Kind: Logged, Actor: a, ID: event, Name: "became " + format, Value: args})
}
