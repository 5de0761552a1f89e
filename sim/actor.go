package sim

import (
	"fmt"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/sketch"
	"seedbed.example/internal/base/steplist"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/internal/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// An actor is a server or client with its machine: clock, disk and inbox. Its
// code is a state machine or a process (a coroutine). The exported methods of
// actor are those that [Env] and [Process] have in common.
type actor struct {
	// Each event reads these fields, so they lie together.
	world       *World
	id          NodeID
	client      int // a client's number, from 1; 0 for a server
	node        Node
	state       actorState
	paused      bool
	suspended   bool // only its program is paused, not the kernel of its machine
	stopping    stopping
	waking      bool          // a wakeEvent for busyUntil is queued
	ending      ending        // how the running handler was interrupted
	incarnation uint32        // counts crashes
	exits       uint32        // counts the ends of programs whose kernel has stayed up
	calls       int           // calls of its Env by the running handler
	perEvent    time.Duration // what each event costs on a slow machine
	spent       time.Duration // time that the running handler has taken so far
	busyUntil   time.Duration // when the last handler finishes or was interrupted
	hooks       []*hook       // functions to call when it sends a message or reaches a point
	inbox       ring[event]   // events that came due while it was paused or busy

	name    string
	newNode func() Node    // nil for a process
	body    func(*Process) // nil for a state machine

	process *Process
	program program // of a machine, or of a process that has called Run
	lives   *lives  // of the programs of a machine
	mayExit bool    // see [friendWorld.ExpectStarts]
	stock   bool    // see [friendWorld.SetStock]

	lastNode Node // of its last start, also while it is down: see noteStart

	database database // nil unless it is one

	commands []Command // the versions of its program, if it has any
	version  int       // that starts next
	tool     *tool     // runs in place of them, if it is not nil

	bootLife uint32        // the value of life for which a start was last scheduled
	booted   time.Duration // when its current start began; never if that has ended
	endings  []Ending      // of its earlier starts
	overruns []overrun

	stopEnds time.Duration // see [friendWorld.StopsEnd]

	crashAt    time.Duration // the next planned crash, or never
	planned    []plannedEnd  // all planned crashes and kills, in order
	haltReason error
	role       string // its current role, in a recorded run
	status     string // what its method Status has returned last, in a recorded run

	onlyStatus   bool // its node has no fields that can be read, so its status is its state
	waitsForDisk bool // its process is blocked in a call of the disk

	easel // see [sketch.Attach]
	logSink
	saboteur

	lookups     lookups // of its name
	addressing  addressing
	preemptions preemptions // of its goroutines
	slowStarts  []*slowStart
	api         friend.API // nil unless it stands in for an outside API

	clock   clock.Clock
	disk    *simdisk.Disk
	remains *remains                  // see keptRemains
	outcome uint64                    // see [friendWorld.RedrawCrashes]
	cached  bool                      // it was killed and is no machine, so only its page cache is left
	streams map[string]*choice.Stream // of Rand, by purpose
	order   *choice.Stream            // of interleave; nil until first used

	watchedDisk watchedDisk // so that Disk need not allocate one
}

// A nodeEnv is the [Env] of a state machine. It adds timers, which a [Process]
// does not have.
type nodeEnv struct{ *actor }

type actorState uint8

const (
	down actorState = iota
	up
)

// never is a virtual time after the end of every run.
const never = time.Duration(1<<63 - 1)

// addActor adds an actor. Names are part of the keys of choices: if the name is
// taken, the actor's number is added to it.
func (w *World) addActor(name string) *actor {
	number := len(w.actors)
	if number >= 1<<nodeBits {
		panic(fmt.Sprintf("sim: more than %d nodes and clients in one world", 1<<nodeBits-1))
	}
	for _, other := range w.actors[1:] {
		if other.name == name {
			name = fmt.Sprintf("%s (%d)", name, number)
			break
		}
	}
	a := &actor{world: w, id: NodeID(number), name: name, crashAt: never}
	a.logSink = friend.NewLogSink(w.trace != nil)
	a.easel = sketch.NewEasel(w.sketches)
	w.actors = append(w.actors, a)
	w.network.Grow(number)
	return a
}

// actor returns the actor at id. It panics if there is none.
func (w *World) actor(id NodeID) *actor {
	number := int(id.Node())
	if number == 0 || number >= len(w.actors) {
		panic(noSuchNode{id, len(w.actors) - 1})
	}
	return w.actors[number]
}

// noSuchNode is the panic for a wrong ID. It makes its text later, so that [World.actor] can be inlined.
type noSuchNode struct {
	id    NodeID
	nodes int
}

func (e noSuchNode) Error() string {
	return fmt.Sprintf("sim: no node %v: want 1 to %d", e.id, e.nodes)
}

// localNow returns the virtual time at the current point of a running handler;
// between handlers, it returns the time at which the next one can start.
func (a *actor) localNow() time.Duration { return max(a.world.now, a.busyUntil) + a.spent }

// life returns a number that grows each time the actor goes down, or a start of it is canceled.
func (a *actor) life() uint32 { return a.incarnation + a.exits }

// powered reports whether the actor is up, or at least the kernel of its machine.
func (a *actor) powered() bool { return a.state == up || a.program != nil }

// isMachine reports whether the actor is a server with a kernel that is up.
func (a *actor) isMachine() bool { return a.program != nil && a.body == nil }

// free reports whether the actor can handle an event now.
func (a *actor) free() bool {
	return !a.paused && a.busyUntil <= a.world.now && a.inbox.len() == 0
}

// hold puts an event that has come due into the inbox.
func (a *actor) hold(e event) {
	a.inbox.push(e)
	a.wakeLater()
}

// wakeLater queues a wakeEvent for the time at which the actor can handle its
// inbox, if there is something in it.
func (a *actor) wakeLater() {
	if a.paused || a.waking || a.inbox.len() == 0 {
		return
	}
	a.waking = true
	a.world.queue.push(event{at: max(a.busyUntil, a.world.now), kind: wakeEvent, ref: uint32(a.id)})
}

// wake handles events of the inbox until the actor is busy again.
func (w *World) wake(a *actor) {
	a.waking = false
	for a.inbox.len() > 0 && a.powered() && !a.paused && a.busyUntil <= w.now && len(w.violations) == 0 &&
		(w.interleave == 0 || w.now < a.crashAt) {
		pause := time.Duration(0)
		if w.interleave > 0 && a.client == 0 && a.inbox.len() > 1 {
			pause = a.interleave()
		}
		e := a.inbox.pop()
		if e.kind == deliverEvent {
			w.deliver(e.ref)
		} else if t := w.timers.values[e.ref]; t.due() {
			w.fire(t)
		}
		if pause > 0 {
			a.busyUntil = max(a.busyUntil, w.now) + pause
		}
		w.callAfterEach()
	}
	a.wakeLater()
}

// begin is called before each handler and end after it. What describes the
// event, for reports.
func (a *actor) begin(what string) {
	a.calls = 0
	a.world.handling = a
	if a.world.machines && a.program == nil {
		machine.Restore() //seedbed:allow it only moves memory
	}
	if g := a.world.guard; g != nil {
		g.begin(a, what)
	}
	if a.world.trace != nil {
		a.world.recordOutput()
		a.world.sketches.Begin(int(a.id), a.world.cause, a.readable())
	}
	if a.perEvent > 0 {
		a.spent = a.world.untilDelaysEnd(a.world.now, a.perEvent, 0)
		if a.localNow() >= a.crashAt {
			a.ending = crashed
			panic(interrupted{a})
		}
	}
}

func (a *actor) end() {
	for _, f := range a.world.observers.handlers {
		if a.node != nil && a.ending == running {
			f(a.id)
		}
	}
	a.world.handling = nil
	if g := a.world.guard; g != nil {
		g.end(a.world)
	}
	if a.ending != running {
		a.settle() // its code has recovered from the panic that interrupts it
	} else if a.spent > 0 {
		a.busyUntil = a.localNow()
		a.spent = 0
	}
	if a.world.coverage != nil {
		a.world.coverage.sample(a)
	}
	if a.world.trace != nil && a.ending == running {
		a.recordEnd(true)
	}
}

// ID returns the address of the process.
func (a *actor) ID() NodeID { return a.id }

// Now returns the time on the local wall clock, which may be wrong and may jump.
func (a *actor) Now() time.Time {
	a.enter()
	now := a.clock.Wall(a.localNow())
	if a.world.trace != nil {
		a.recordClock(now, now.Sub(clock.Epoch)-a.localNow())
	}
	return now
}

// Elapsed returns the time on the local monotonic clock since an arbitrary point.
func (a *actor) Elapsed() time.Duration {
	a.enter()
	elapsed := a.clock.Monotonic(a.localNow())
	if a.world.trace != nil {
		a.recordClock(elapsed, elapsed-a.localNow())
	}
	return elapsed
}

// Rand returns the random numbers for one purpose, such as "request ID". Drawing for one
// purpose does not change the numbers of another. They stay random when a run is shrunk,
// except those with which a client draws its next "operation": there 0 means none.
func (a *actor) Rand(purpose string) *choice.Stream {
	a.enter()
	stream := a.streams[purpose]
	if stream == nil {
		stream = a.newStream("rand", purpose)
		if a.client != 0 && purpose == "operation" {
			stream.Shrinkable()
		}
		if a.streams == nil {
			a.streams = make(map[string]*choice.Stream)
		}
		a.streams[purpose] = stream
	}
	return stream
}

func (a *actor) newStream(domain, purpose string) *choice.Stream {
	return choice.NewStream(a.world.options.Choices, domain, a.name+" "+purpose)
}

// Disk returns the local disk. Synced data survives crashes; other writes may be
// lost.
func (a *actor) Disk() storage.Disk {
	a.enter()
	if a.world.disksWatched {
		a.watchedDisk = watchedDisk{a.simulatedDisk(), a}
		return &a.watchedDisk
	}
	return a.simulatedDisk()
}

func (a *actor) simulatedDisk() *simdisk.Disk {
	if a.disk == nil {
		a.disk = simdisk.New(diskChoices{a}, a.name, diskHost{a})
		a.disk.SetConditions(a.world.options.Disk)
		a.disk.SetClock(a.localNow)
		if a.world.trace != nil {
			a.disk.ObserveOperations(a.traceDisk)
		}
	}
	return a.disk
}

// A diskHost lets a disk take virtual time of the actor that uses it.
type diskHost struct{ a *actor }

// Spend makes the running handler take d of virtual time, for a disk operation
// that blocks. If a crash is planned within that time, it happens here.
func (h diskHost) Spend(d time.Duration) {
	a := h.a
	a.enter()
	if a.program == nil { // as on a disk that is watched
		a.crashIfDue()
	}
	d = a.world.untilDelaysEnd(a.localNow(), d, a.world.options.Disk.Slowest())
	switch {
	case d <= 0:
	case a.world.handling != a: // a test uses the disk, not a handler
	case a.program != nil && a.awaitDisk(d):
	case a.process != nil:
		cause, now := a.world.cause, a.world.now
		a.waitsForDisk = true
		a.process.Sleep(a.clock.Monotonic(now+d) - a.clock.Monotonic(now)) // disks don't depend on clocks
		a.world.cause = cause                                              // the disk does not cause what comes next
		a.waitsForDisk = false
	default:
		a.spent = min(a.spent+min(d, MaxTime), MaxTime)
		if a.world.notesSteps() {
			a.world.steps.reach(steplist.During)
		}
		if a.localNow() >= a.crashAt {
			a.leave(crashed)
		}
	}
}

// Log adds a message to the trace. It costs almost nothing unless the run is
// recorded.
func (a *actor) Log(format string, args ...any) {
	a.enter()
	if w := a.world; w.trace != nil {
		note := w.trace.add(a.localNow(), NoteEvent, w.cause, a.id, 0, "log", fmt.Sprintf(format, args...))
		a.recordNote(note, format, args)
	}
}
