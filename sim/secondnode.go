package sim

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/internal/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// An invariant may ask what a server would know after a power failure. Only the server's own code can tell, so a second
// node is started on a copy of its disk, while the first one goes on.
//
// That code calls the hooks of the test, and may change variables of the function that has built the world. So the second
// node comes from a twin: another world that the same function has built, and that never runs. The twin is built first, so
// that variables outside of that function belong to the world that does run.

// secondNodes is what a world needs to start those.
type secondNodes struct {
	wanted  bool
	twin    *World // nil if there is none
	lacking string // why there is none
	shared  any    // see [friendWorld.Invariants]
	allows  func(kind string, server NodeID) bool

	muted   bool // a second node is starting, so what its hooks report to this world is ignored
	started bool // one has been

	sampleFailed bool // see [friendWorld.NeedsThoroughRun]
	unfaithful   bool // see [friendWorld.RefuseSecondNodes]
}

var errSameNode = errors.New("its function returns the same node at each start")

// Invariants returns where package invariant keeps what all rules of the world share.
func (w friendWorld) Invariants() *any { return &w.second.shared }

// WantSecondNodes is called while a world is built.
func (w friendWorld) WantSecondNodes() { w.second.wanted = true }

// NeedsTwin reports whether a world that has just been built is to become the twin of one that is built again.
func (w friendWorld) NeedsTwin() bool {
	return w.second.wanted && len(w.violations) == 0 && w.whyNoTwin() == ""
}

// whyNoTwin returns why a world that has just been built can have no twin, or "".
func (w friendWorld) whyNoTwin() string {
	switch {
	case w.surroundings.NoSecondNodes:
		return "a restarted node gets state from variables of the test, or changes them, as a second node would too. " +
			"Keep a node's state on Env.Disk, and declare the test's variables inside the function that builds the world"
	case w.machines:
		return "the world has machines or programs, and can't be built a second time beside them"
	case w.counts.Events > 0:
		return "the function that builds the world also runs it"
	}
	return ""
}

// SetTwin is called when the world has been built. Twin is nil if it needs none or can have none. Allows says which faults
// the test allows.
func (w friendWorld) SetTwin(twin *World, allows func(kind string, server NodeID) bool) {
	w.second.twin, w.second.allows, w.second.lacking = twin, allows, w.whyNoTwin()
}

// WithoutSecondNode returns why no second node of a server can be started, or "".
func (w friendWorld) WithoutSecondNode(server NodeID) string {
	s, a := &w.second, w.actor(server)
	switch {
	case s.allows == nil:
		return "they were not declared by the function that builds the world of simtest.Run or of a scenario"
	case !s.allows("crash", server):
		return "the Setup rules out crashes, at least of some servers"
	case s.lacking != "":
		return s.lacking
	case s.twin == nil:
		return "they were declared while the world was running"
	case int(a.id) >= len(s.twin.actors) || s.twin.actors[a.id].name != a.name || s.twin.actors[a.id].newNode == nil:
		return "a server is no node, or was added while the world was running"
	}
	return ""
}

// MayRot reports whether the test lets a bit flip on the disk of a server that can have a second node.
func (w friendWorld) MayRot(server NodeID) bool { return w.second.allows("bitrot", server) }

// SecondNode starts a node of a server on a disk, apart from the run: what it sends, logs and asserts goes nowhere. The error
// says that it has halted or panicked.
func (w friendWorld) SecondNode(server NodeID, disk *simdisk.Disk) (Node, error) {
	twin := w.second.twin
	twin.now = w.now
	a := twin.actor(server)
	return w.startApart(w.actor(server), disk, func() Node {
		node := a.newNode()
		if isSameNode(node, a.lastNode) {
			panic(errSameNode)
		}
		a.lastNode, twin.violations = node, nil
		return node
	})
}

// OwnSecondNode is like SecondNode, but the node has the variables and hooks of this world, as it would after a real restart.
// That may disturb the run, so the caller must end it.
func (w friendWorld) OwnSecondNode(server NodeID, disk *simdisk.Disk) (Node, error) {
	a := w.actor(server)
	return w.startApart(a, disk, func() Node {
		node := a.newNode()
		if isSameNode(node, a.lastNode) { // which must not be started while it runs
			panic(errSameNode)
		}
		return node
	})
}

// Muted reports whether the hooks of the test are being called by a node that is no part of the run.
func (w friendWorld) Muted() bool { return w.second.muted }

// RefuseSecondNodes ends a run in which a second node has turned out to be unlike a restarted one. It is made again
// without any.
func (w friendWorld) RefuseSecondNodes(server NodeID) {
	w.second.unfaithful = true
	w.Unsupported("needs a second node", "a restarted node of %s gets state from variables of the test", w.Name(server))
}

// RefusesSecondNodes reports whether RefuseSecondNodes has been called.
func (w friendWorld) RefusesSecondNodes() bool { return w.second.unfaithful }

// StartedSecondNodes reports whether the run has started any.
func (w friendWorld) StartedSecondNodes() bool { return w.second.started }

// SamplesInvariants reports whether the run may leave out second nodes, to save time.
func (w friendWorld) SamplesInvariants() bool { return w.surroundings.Checks == surroundings.Sampled }

// NoteSampledFailure says that an invariant has failed in a run that checks only some of its occasions.
func (w friendWorld) NoteSampledFailure() { w.second.sampleFailed = true }

// NeedsThoroughRun reports whether a quick check has found something. A thorough one finds the first step that is wrong.
func (w friendWorld) NeedsThoroughRun() bool {
	return w.second.sampleFailed || w.NeedsThoroughGuard()
}

// startApart starts a node with the address and the clocks of an actor.
func (w *World) startApart(a *actor, disk *simdisk.Disk, newNode func() Node) (node Node, err error) {
	env := &apartEnv{actor: a, now: max(w.now, a.localNow()), disk: disk}
	w.second.muted, w.second.started = true, true
	defer func() { w.second.muted = false }()
	if w.trace != nil { // what it prints belongs to no step
		w.recordOutput()
		defer w.surroundings.Output.Take()
	}
	defer func() {
		thrown := recover()
		if thrown != nil {
			node, err = nil, fmt.Errorf("%v", thrown)
		}
	}()
	node = newNode()
	files := disk.Root().Names()
	node.Start(env)

	// A node may leave its recovery to a timer. Any further timer could repair what the crash has lost.
	const mostTimers = 8
	for fired := 0; fired < mostTimers && len(files) > 0 && !disk.Opened(); fired++ {
		env.fireTimer()
	}
	return node, nil
}

// An apartEnv is the [Env] of a second node.
type apartEnv struct {
	actor  *actor
	now    time.Duration
	disk   *simdisk.Disk
	timers []*apartTimer
	draws  *choice.Stream
}

// An apartTimer fires only in [apartEnv.fireTimer].
type apartTimer struct {
	env *apartEnv
	due time.Duration // never while it is stopped
	f   func()
}

func (t *apartTimer) Reset(d time.Duration) { t.due = t.env.now + min(max(d, 0), MaxTime) }
func (t *apartTimer) Stop()                 { t.due = never }

// fireTimer fires the timer that is due first, if any is set.
func (e *apartEnv) fireTimer() {
	if len(e.timers) == 0 {
		return
	}
	first := slices.MinFunc(e.timers, func(a, b *apartTimer) int { return cmp.Compare(a.due, b.due) })
	if first.due == never {
		return
	}
	e.now, first.due = first.due, never
	first.f()
}

func (e *apartEnv) NewTimer(f func()) Timer {
	t := &apartTimer{env: e, due: never, f: f}
	e.timers = append(e.timers, t)
	return t
}

// Rand makes no choice of the run, whose later answers would change.
func (e *apartEnv) Rand(string) *choice.Stream {
	if e.draws == nil {
		e.draws = choice.NewStream(choice.Seed(e.now), "rand", e.actor.name)
	}
	return e.draws
}

func (e *apartEnv) After(d time.Duration, f func()) { e.NewTimer(f).Reset(d) }
func (e *apartEnv) ID() NodeID                      { return e.actor.id }
func (e *apartEnv) Now() time.Time                  { return e.actor.clock.Wall(e.now) }
func (e *apartEnv) Elapsed() time.Duration          { return e.actor.clock.Monotonic(e.now) }
func (e *apartEnv) Disk() storage.Disk              { return e.disk }
func (*apartEnv) Halt(reason error)                 { panic(reason) }
func (*apartEnv) Buggify(string) bool               { return false }
func (*apartEnv) Send(NodeID, Message)              {}
func (*apartEnv) Log(string, ...any)                {}
func (*apartEnv) Role(string, ...any)               {}
func (*apartEnv) Always(string, bool)               {}
func (*apartEnv) Sometimes(string, bool)            {}
func (*apartEnv) Point(string)                      {}
