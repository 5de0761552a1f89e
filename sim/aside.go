//seedbed:allow the monitor is for other goroutines

package sim

import (
	"time"

	"seedbed.example/internal/guest/machine"
	"seedbed.example/sim/choice"
)

// This file has the worlds that prepare something for all runs, such as a migrated database.

// preparation is what a world knows of those.
type preparation struct {
	builder func(*World) // the function that is building this world; nil at other times

	// These are set in a world of [friendWorld.Rebuilt].
	purpose   any
	dormant   map[NodeID]bool // servers that start when a machine first sends them a packet
	lastWoken time.Duration   // when the latest of them has; never if none
}

// Aside calls f, within [friendWorld.Prepare], with an empty world. That can have programs but no machines, since this
// world has those of the process.
func (w friendWorld) Aside(choices choice.Source, f func(*World) error) error {
	return w.withOtherWorld(choices, func(other *World) error {
		other.machines, other.ended = true, true // so that it neither begins nor ends the use of machines
		return f(other)
	})
}

func (w *World) withOtherWorld(choices choice.Source, f func(*World) error) (err error) {
	other := NewWorld(Options{Choices: choices, Context: w.Context(), Monitor: w.monitor})
	other.surroundings.Watch, other.surroundings.Processes.New = w.surroundings.Watch, true
	other.preparation.lastWoken = never
	w.monitor.builds.Store(false) // the watchdog looks after the other world
	defer func() {
		if other.noMachines != nil {
			_ = recover() // the panic of cannotRun
			err = other.noMachines
		}
		other.Close()
		w.watch().Children.Store(w.children)
		w.monitor.builds.Store(true)
	}()
	return f(other)
}

// SetBuilder says which function is building the world, or with nil that it has returned.
func (w friendWorld) SetBuilder(build func(*World)) { w.preparation.builder = build }

// CanRebuild reports whether [friendWorld.Rebuilt] may be called.
func (w friendWorld) CanRebuild() bool { return w.preparation.builder != nil && w.counts.Events == 0 }

// Rebuilt is like [friendWorld.Aside], but the function that is building this world builds the other one too. Its clients
// and scripts never run there, and each server starts only when a machine sends it a packet.
//
// The function may set variables outside of itself, which then belong to the wrong world, so the caller must have this
// run repeated.
func (w friendWorld) Rebuilt(choices choice.Source, purpose any, f func(*World) error) error {
	// Only one world at a time can have machines. None of this one has started yet.
	machine.End()
	w.machines = false
	defer func() {
		w.addMachine()
		w.monitor.builds.Store(true)
	}()
	return w.withOtherWorld(choices, func(other *World) error {
		other.surroundings.Origin, other.surroundings.AllVariables = w.surroundings.Origin, true
		other.preparation.purpose = purpose
		w.preparation.builder(other)

		other.agenda, other.afterEach, other.watchers = queue{}, nil, nil // the agenda has all starts
		other.preparation.dormant = make(map[NodeID]bool)
		for _, id := range other.Servers() {
			other.preparation.dormant[id] = true
		}
		return f(other)
	})
}

// Purpose returns the argument of [friendWorld.Rebuilt] in the world that it has made, and nil in any other.
func (w friendWorld) Purpose() any { return w.preparation.purpose }

// wakeDormant is called before a machine sends a packet.
func (w *World) wakeDormant(to NodeID) {
	if w.preparation.dormant[to] && !w.Up(to) {
		delete(w.preparation.dormant, to)
		w.preparation.lastWoken = w.now
		w.boot(w.actor(to))
	}
}

// WokeWithin reports whether a server of a rebuilt world has had its first start in the last d.
func (w friendWorld) WokeWithin(d time.Duration) bool {
	return w.preparation.lastWoken != never && w.now-w.preparation.lastWoken < d
}

// ForgetViolations lets such a world go on.
func (w friendWorld) ForgetViolations() { w.violations = nil }
