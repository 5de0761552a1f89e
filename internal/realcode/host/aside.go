//seedbed:allow the monitor is for other goroutines

package host

import (
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/sim/choice"
)

// This file has the worlds that prepare something for all runs, such as a migrated database.

// preparation is what a world of [Host.Rebuilt] knows about itself.
type preparation struct {
	purpose   any
	dormant   map[engine.NodeID]bool // servers that start when a machine first sends them a packet
	lastWoken time.Duration          // when the latest of them has; never if none
}

// PreparationChoices are benign, as those of a shrunk run are. But their random numbers are others, or such a run would draw
// the same UUIDs and keys as its preparation.
type PreparationChoices struct {
	// IsRandom, if it is not nil, selects further choices that are random numbers.
	IsRandom func(*choice.Topic) bool
}

// Choose implements [choice.Source].
func (c PreparationChoices) Choose(topic *choice.Topic, index, n uint64) uint64 {
	const seed = 0x9e3779b97f4a7c15
	if topic.Domain == "machine random" || c.IsRandom != nil && c.IsRandom(topic) {
		return choice.Seed(seed).Choose(topic, index, n)
	}
	return 0
}

// BeginInThePast turns the clocks of all servers back by a day, so that what they write is in the past of each run.
func (w *Host) BeginInThePast() {
	for _, id := range w.Servers() {
		w.AdjustClock(id, func(c *clock.Clock, now time.Duration) { c.Jump(now, -24*time.Hour) })
	}
}

// Aside calls f, within [Host.Prepare], with an empty world. That can have programs but no machines, since this
// world has those of the process.
func (w *Host) Aside(choices choice.Source, f func(*Host) error) error {
	return w.withOtherWorld(choices, func(other *Host) error {
		other.machines, other.ended = true, true // so that it neither begins nor ends the use of machines
		ability.Announce(other.World, ofMachines)
		other.subscribe(engine.Switching)
		return f(other)
	})
}

func (w *Host) withOtherWorld(choices choice.Source, f func(*Host) error) (err error) {
	world := engine.NewWorld(engine.Options{Choices: choices, Context: w.Context()})
	world.UseMonitor(w.Monitor())
	watch.Start(world)
	life.Start(world)
	other := Start(world)
	other.surroundings.Watch, other.surroundings.Processes.New = w.surroundings.Watch, true
	other.preparation.lastWoken = engine.Never
	w.Monitor().SetBuilding(false) // the watchdog looks after the other world
	defer func() {
		if other.noMachines != nil {
			_ = recover() // the panic of cannotRun
			err = other.noMachines
		}
		other.Close()
		w.watch().Children.Store(w.children)
		w.Monitor().SetBuilding(true)
	}()
	return f(other)
}

// CanRebuild reports whether [Host.Rebuilt] may be called.
func (w *Host) CanRebuild() bool {
	return w.surroundings.Rebuild != nil && w.Counts().Events == 0
}

// Rebuilt is like [Host.Aside], but the function that is building this world builds the other one too. Its clients
// and scripts never run there, and each server starts only when a machine sends it a packet.
//
// The function may set variables outside of itself, which then belong to the wrong world, so the caller must have this
// run repeated.
func (w *Host) Rebuilt(choices choice.Source, purpose any, f func(*Host) error) error {
	// Only one world at a time can have machines. None of this one has started yet.
	machine.End()
	w.machines = false
	defer func() {
		w.addMachine()
		w.Monitor().SetBuilding(true)
	}()
	return w.withOtherWorld(choices, func(other *Host) error {
		other.surroundings.Origin, other.surroundings.AllVariables = w.surroundings.Origin, true
		other.preparation.purpose = purpose
		other.surroundings.IsAuxiliary = true
		w.surroundings.Rebuild(other.World)

		other.Unschedule(other)
		other.preparation.dormant = make(map[engine.NodeID]bool)
		for _, id := range other.Servers() {
			other.preparation.dormant[id] = true
		}
		return f(other)
	})
}

// Purpose returns the argument of [Host.Rebuilt] in the world that it has made, and nil in any other.
func (w *Host) Purpose() any { return w.preparation.purpose }

// wakeDormant is called before a machine sends a packet.
func (w *Host) wakeDormant(to engine.NodeID) {
	if w.preparation.dormant[to] && !w.Up(to) {
		delete(w.preparation.dormant, to)
		w.preparation.lastWoken = w.Now()
		w.Restart(to)
	}
}

// WokeWithin reports whether a server of a rebuilt world has had its first start in the last d.
func (w *Host) WokeWithin(d time.Duration) bool {
	return w.preparation.lastWoken != engine.Never && w.Now()-w.preparation.lastWoken < d
}
