// Package shadow starts the second nodes of invariants.
//
// An invariant may ask what a server would know after a power failure. Only the server's own code can tell, so a second
// node is started on a copy of its disk, while the first one goes on.
//
// That code calls the hooks of the test, and may change variables of the function that has built the world. So the second
// node comes from a twin: another world that the same function has built, and that never runs. The twin is built first, so
// that variables outside of that function belong to the world that does run.
package shadow

import (
	"errors"
	"fmt"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// Nodes is what a world needs to start second nodes.
type Nodes struct {
	*engine.World
	Examined *watch.Examination // of the world

	wantsVersions bool
	versionNodes  map[sim.NodeID][]engine.Node // see [Nodes.NodesOfVersions]

	wanted  bool
	twin    *engine.World // nil if there is none
	lacking string        // why there is none
	allows  func(kind faultkind.ID, server sim.NodeID) bool

	started      bool // one has been
	sampleFailed bool // see [Nodes.NeedsThoroughRun]
	unfaithful   bool // see [Nodes.RefuseSecondNodes]
}

// Of returns those of a world.
func Of(w *engine.World) *Nodes {
	nodes := engine.Attached[Nodes](w)
	if nodes == nil {
		nodes = &Nodes{World: w, Examined: watch.Examined(w)}
		w.Attach(nodes)
	}
	return nodes
}

var errSameNode = errors.New("its function returns the same node at each start")

// WantSecondNodes is called while a world is built.
func (w *Nodes) WantSecondNodes() { w.wanted = !w.SparesSecondNodes() }

// Forgets is in the message of each violation that a second node has shown. Repro files have those messages.
const Forgets = "would restart without"

// IsNeededFor reports whether a violation takes second nodes. A run that looks for any other one can do without them, which
// may be a hundred times as fast.
func IsNeededFor(checker, message string) bool {
	return checkname.Is(checker, checkname.Invariant) && strings.Contains(message, Forgets)
}

// SparesSecondNodes reports whether the run looks for a violation that needs none.
func (w *Nodes) SparesSecondNodes() bool { return surroundings.Of(w.World).SparesSecondNodes }

// NeedsTwin reports whether a world that has just been built is to become the twin of one that is built again.
func (w *Nodes) NeedsTwin() bool {
	return (w.wanted || len(w.wantedVersions()) > 0) && len(w.Violations()) == 0 && w.whyNoTwin() == ""
}

// whyNoTwin returns why a world that has just been built can have no twin, or "".
func (w *Nodes) whyNoTwin() string {
	switch {
	case surroundings.Of(w.World).NoSecondNodes:
		return "a restarted node gets state from variables of the test, or changes them, as a second node would too. " +
			"Keep a node's state on Env.Disk, and declare the test's variables inside the function that builds the world"
	case ability.Any(w.World, ability.RunThreads):
		return "the world has machines or programs, and can't be built a second time beside them"
	case w.Counts().Events > 0:
		return "the function that builds the world also runs it"
	}
	return ""
}

// SetTwin is called when the world has been built. Twin is nil if it needs none or can have none. Allows says which faults
// the test allows.
func (w *Nodes) SetTwin(twin *engine.World, allows func(kind faultkind.ID, server sim.NodeID) bool) {
	w.twin, w.allows, w.lacking = twin, allows, w.whyNoTwin()
	if twin != nil {
		w.Observe(engine.Closing, engine.ObserverFunc(func(engine.Event) { twin.Close() }))
		w.makeVersionNodes()
	}
}

// WithoutSecondNode returns why no second node of a server can be started, or "".
func (w *Nodes) WithoutSecondNode(server sim.NodeID) string {
	a := w.Actor(server)
	switch {
	case w.allows == nil:
		return "they were not declared by the function that builds the world of simtest.Run or of a scenario"
	case !w.allows(faultkind.Crash, server):
		return "the Setup rules out crashes, at least of some servers"
	case w.lacking != "":
		return w.lacking
	case w.twin == nil:
		return "they were declared while the world was running"
	case int(a.ID()) > len(w.twin.Actors()) || w.twin.Actor(server).Name != a.Name || w.twin.Actor(server).NewNode == nil:
		return "a server is no node, or was added while the world was running"
	}
	return ""
}

// MayRot reports whether the test lets a bit flip on the disk of a server that can have a second node.
func (w *Nodes) MayRot(server sim.NodeID) bool {
	return w.allows(faultkind.BitRot, server)
}

// SecondNode starts a node of a server on a disk, apart from the run: what it sends, logs and asserts goes nowhere. It has the
// version that a restart would have. The error says that it has halted or panicked.
func (w *Nodes) SecondNode(server sim.NodeID, disk *simdisk.Disk) (sim.Node, error) {
	twin := w.twin
	twin.Skip(w.Now())
	a := twin.Actor(server)
	return w.startApart(w.Actor(server), disk, func() sim.Node {
		node := versions.NewNode(twin, server, versions.Next(w.World, server))
		if watch.IsSameNode(node, a.LastNode) {
			panic(errSameNode)
		}
		a.LastNode = node
		twin.ForgetViolations()
		return node.(sim.Node)
	})
}

// OwnSecondNode is like SecondNode, but the node has the variables and hooks of this world, as it would after a real restart.
// That may disturb the run, so the caller must end it.
func (w *Nodes) OwnSecondNode(server sim.NodeID, disk *simdisk.Disk) (sim.Node, error) {
	a := w.Actor(server)
	return w.startApart(a, disk, func() sim.Node {
		node := versions.NewNode(w.World, server, versions.Next(w.World, server))
		if watch.IsSameNode(node, a.LastNode) { // which must not be started while it runs
			panic(errSameNode)
		}
		return node.(sim.Node)
	})
}

// RefuseSecondNodes ends a run in which a second node has turned out to be unlike a restarted one. It is made again
// without any.
func (w *Nodes) RefuseSecondNodes(server sim.NodeID) {
	w.unfaithful = true
	w.Violate(checkname.Unsupported, "needs a second node", "a restarted node of %s gets state from variables of the test", w.Name(server))
}

// RefusesSecondNodes reports whether RefuseSecondNodes has been called.
func (w *Nodes) RefusesSecondNodes() bool { return w.unfaithful }

// StartedSecondNodes reports whether the run has started any.
func (w *Nodes) StartedSecondNodes() bool { return w.started }

// SamplesInvariants reports whether the run may leave out second nodes, to save time.
func (w *Nodes) SamplesInvariants() bool {
	return surroundings.Of(w.World).Checks == surroundings.Sampled
}

// NoteSampledFailure says that an invariant has failed in a run that checks only some of its occasions.
func (w *Nodes) NoteSampledFailure() { w.sampleFailed = true }

// NeedsThoroughRun reports whether a quick check has found something. A thorough one finds the first step that is wrong.
func (w *Nodes) NeedsThoroughRun() bool {
	return w.sampleFailed || watch.NeedsThoroughGuard(w.World)
}

// startApart starts a node with the address and the clocks of an actor.
func (w *Nodes) startApart(a *engine.Actor, disk *simdisk.Disk, newNode func() sim.Node) (node sim.Node, err error) {
	env := &apartEnv{actor: a, now: max(w.Now(), a.LocalNow()), disk: disk}
	w.started = true
	w.Mute(true)
	defer w.Mute(false)
	if w.Trace() != nil { // what it prints belongs to no step
		record.Of(w.World).RecordOutput()
		defer surroundings.Of(w.World).Output.Take()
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
