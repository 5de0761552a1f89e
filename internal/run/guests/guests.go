// Package guests declares what real code adds to a run. The runner and the search know real code only by these interfaces,
// and by the abilities and lives of its servers: see packages ability and life.
//
// Package host has the implementation, and gives it to each world. In a world of nodes, its methods have nothing to say.
package guests

import (
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
)

// A Supervisor starts the programs of a world, and knows what they need.
type Supervisor interface {
	// Err returns why the real code of the world can't be built or run. Then the world is of no use.
	Err() error

	// ExpectStarts says that the programs, except those in mayExit, must work at the deadline, which is a bound after the
	// faults have ended.
	ExpectStarts(deadline, bound time.Duration, mayExit []engine.NodeID)

	// LimitStarts says how long a program may take to start before its probe ends it, unless its command says that.
	LimitStarts(time.Duration)

	// ProbeDelay returns how long a probe takes to end a start that hangs. It is 0 if no start has been slow.
	ProbeDelay() time.Duration

	// AwaitPrograms is called at the end of a run, and reports a program that keeps exiting as a violation of liveness. To
	// find out, it may call heal, which ends all faults, and run the world further. If heal is nil, no exit is a violation.
	AwaitPrograms(bound time.Duration, heal func(), mayExit ...engine.NodeID)

	// NeedsTimeouts reports whether something has happened of which no packet tells a server, such as a dead connection.
	NeedsTimeouts() bool

	// KeepConnections makes kernels go on sending data that a peer has not acknowledged, as they do if tcp_retries2 is large.
	// The timeouts that a program has set itself still end its connections.
	KeepConnections()
}

// A Witness says what the real code of a world means for the result of its run.
type Witness interface {
	// Doubt returns why a violation may come from a limit of the simulation and not from the code, or "".
	Doubt(violation string) string

	// AddEvidence adds what has made the run slow, and what it could not examine.
	AddEvidence(*evidence.Evidence)

	// Inventory returns what the world has had so far.
	Inventory() Inventory
}

// A Host has the real code of one world.
type Host struct {
	Supervisor
	Witness
	Shortcuts
}

// Attach gives a new world its host.
func Attach(w *engine.World, host Host) { w.Attach(&host) }

// Of returns the host of a world.
func Of(w *engine.World) *Host { return engine.Attached[Host](w) }

// Evidence returns what the checks of a world have examined, with what its versions and its host add.
func Evidence(w *engine.World) evidence.Evidence {
	all := watch.Examined(w).Sum()
	versions.AddEvidence(w, &all)
	Of(w).AddEvidence(&all)
	addLongRun(w, &all)
	return all
}

// addLongRun says where the events of a run come from, if they take about a second.
func addLongRun(w *engine.World, all *evidence.Evidence) {
	many := uint64(2_000_000)
	if !Of(w).Inventory().IsEmpty() {
		many = 100_000
	}
	if w.Counts().Events >= many {
		all.AddSlowdown(evidence.Slowdown{
			Cause:   "a run has more than " + prose.Large(many) + " events, mostly",
			Example: w.Busiest(),
			Remedy:  "Longer intervals, a shorter span or fewer operations make runs faster.",
		})
	}
}
