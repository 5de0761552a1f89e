// Package surroundings has what a run needs from the code that starts it, beyond its configuration. The executor passes
// it to the scenario, and that to its world.
package surroundings

import (
	"fmt"
	"sync/atomic"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/remains"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/sim/history"
)

// Run is the surroundings of one run. A run that a user starts through the public API has the zero value.
type Run struct {
	Purpose Purpose

	// AllVariables compares all package variables at each switch between machines, which is slow. Otherwise one machine
	// may see a brief change that another has made.
	AllVariables bool

	// Checks says how much time the invariants may save, and whether the run may be repeated for a closer look.
	Checks Checks

	// NoSecondNodes keeps invariants from starting a node on a copy of a disk.
	NoSecondNodes bool

	// SparesSecondNodes is that of the configuration of the run.
	SparesSecondNodes bool

	// Processes says in which processes programs run.
	Processes Processes

	// Brief is what a workload that reviews a failure tells its counterpart in another run, and otherwise nil.
	Brief any

	// KeepRemains keeps what crashes leave on the disks, and a dump of each database, for the user to look at.
	KeepRemains bool

	// Script replaces the operations that clients would draw, unless it is nil.
	Script *steer.Script

	// RepairAfter is the event of a recorded run after whose step a bundled scenario takes its injected bug out, unless
	// it is 0. A time would not do, since many steps can have the same.
	RepairAfter uint64

	// Output has what the nodes print, or is nil. A world with real code ends it, since that has an output of its own.
	Output *console.Diversion

	// BreakAt is the handler of a recorded run, counted from 1, before whose code a debugger is stopped; or 0.
	BreakAt int

	// Sabotage breaks the run on purpose, unless it is "".
	Sabotage sabotage.Kind

	// Origin is the same for the runs of one function that builds worlds, which may therefore share what is costly to
	// prepare, such as a migrated database.
	Origin string

	// Watch is nil if no watchdog looks after the run.
	Watch *Watch

	// Rebuild calls the function that is building the world for another world, and is nil once that function has returned.
	Rebuild func(other *engine.World)

	// IsAuxiliary is set in such another world. It only prepares something for the run, such as a migrated database.
	IsAuxiliary bool

	// Driver is nil until package scenarios has made the world, or a check of it.
	Driver Driver
}

// Processes says in which processes the programs of a run are started.
type Processes struct {
	// New gives each life a new process.
	New bool
	// Debug is the name of a program, and DebugStart the start of it, from 1, that runs under a debugger.
	Debug      string
	DebugStart int
	// WithoutC has the main packages that are built without cgo if they can be, each with the reason.
	WithoutC map[string]string
}

// Of returns the surroundings of a world, which are the zero value until [Set] is called.
func Of(w *engine.World) *Run {
	around := engine.Attached[Run](w)
	if around == nil {
		around = new(Run)
		w.Attach(around)
	}
	return around
}

// Set gives a new world its surroundings, before anything is added to it.
func Set(w *engine.World, around Run) {
	*Of(w) = around
	if around.KeepRemains {
		remains.Keep(w)
	}
	if w.Trace() != nil {
		recorder := record.Of(w)
		recorder.Output, recorder.BreakAt = around.Output, around.BreakAt
	}
}

// Checks is a value of [Run.Checks]. A run in which a check that is not thorough finds something is made again.
type Checks uint8

const (
	// Thorough checks are those of a run that is not made again.
	Thorough Checks = iota

	// Quick ones may find that a message has changed, but not where.
	Quick

	// Sampled ones are quick, and look only at some of what is costly. Other seeds make up for that.
	Sampled
)

var origins atomic.Uint64

// NewOrigin returns a [Run.Origin] that no other in this process has. Closures of one function can do different things, so
// neither its name nor that of its test would do.
func NewOrigin() string { return fmt.Sprint("#", origins.Add(1)) }

// A Watch is what a run shares with its watchdog. Any goroutine may use it.
type Watch struct {
	// OfHost is what the real code of the run shares: see host.NewWatch.
	OfHost any

	// Violation is the first one of a run that has then ended its goroutine, and so has no result.
	Violation atomic.Pointer[string]
}

// A Driver takes a world through the phases of a scenario. Package scenarios has the only implementations.
type Driver interface {
	// LongestValue returns the most bytes to which the plan has clients pad what they write, or 0.
	LongestValue() int

	// HasInjected reports whether a fault of one of these kinds has occurred so far.
	HasInjected(kinds ...faultkind.ID) bool

	// Undecided gives the reason for a check that is about to return the verdict unknown.
	Undecided(why string)

	// CheckEarly adds a function that reports whether the beginning of a long history is wrong, whatever follows.
	CheckEarly(wrong func(*history.History) bool)
	// Doomed reports whether one of them has said so. Then clients leave out their remaining operations.
	Doomed() bool

	// RecordsRequests reports whether the requests of HTTP clients are operations of the history now.
	RecordsRequests() bool
	// NoteError keeps the first errors that clients get. They may explain why a run has tested nothing.
	NoteError(operation fmt.Stringer, err error)
}
