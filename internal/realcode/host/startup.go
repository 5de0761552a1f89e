package host

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/startup"
)

// starts is what a world knows of how its programs start, beyond the lives of each.
type starts struct {
	faulted bool // a fault was noted, or the test has crashed or stopped a program
	hurried bool // see RestartDelay

	bound, deadline time.Duration // see ExpectStarts
	limit           time.Duration // see LimitStarts
}

// ExpectStarts says that the programs, except those in mayExit, must work at the deadline, which is a bound after the
// faults have ended.
func (w *Host) ExpectStarts(deadline, bound time.Duration, mayExit []engine.NodeID) {
	w.starts.deadline, w.starts.bound = deadline, bound
	w.allowExits(mayExit)
}

// LimitStarts implements [guests.Supervisor].
func (w *Host) LimitStarts(limit time.Duration) { w.starts.limit = limit }

func (w *Host) allowExits(servers []engine.NodeID) {
	for _, id := range servers {
		if int(id) > 0 && int(id) <= len(w.Actors()) {
			w.actor(engine.NodeID(id)).mayExit = true
		}
	}
}

// RestartDelay implements [engine.Guest].
//
// A program that never gets through its start would be started hundreds of times, which can take minutes. If the
// surroundings allow it, its delays double, as with many real supervisors. It still gets a start just before the
// deadline, so the run finds out whether it has only been waiting for something.
func (a *actor) RestartDelay() time.Duration {
	const usualRestarts, mostDoublings = 3, 10
	w, usual := a.host, a.host.Options().RestartAfter
	if !w.surroundings.Purpose.MayHurry() || a.lives == nil || a.mayExit || a.lives.piped {
		return usual
	}
	doublings := min(max(a.lives.Failures-usualRestarts, 0), mostDoublings)
	delay := min(usual<<doublings, w.starts.bound/4)
	lastChance := w.starts.deadline - 2*usual - w.Now()
	if lastChance > 0 {
		delay = min(delay, lastChance)
	}
	if delay <= usual {
		return usual
	}
	w.starts.hurried = true
	return delay
}

// Startup returns what the programs have needed so far. The world may be closed.
func (w *Host) Startup() startup.World {
	all := startup.World{Nodes: make([]startup.Node, len(w.Actors())+1), Disturbed: w.starts.faulted}
	for _, a := range w.actors() {
		n := &all.Nodes[a.ID()]
		n.Name, n.Number, n.Client = a.Name, int(a.ID()), a.Client != 0
		n.Up, n.MayExit, n.HasCommand = a.Up, a.mayExit, len(a.commands) > 0
		l := a.lives
		if l == nil || l.piped { // its messages are no packets, and whoever has added it judges its exits
			continue
		}
		n.Machine, n.Record, n.Lives = true, l.needs, l.Record
		n.Output, n.MissingCalls = l.latest.lastOutput(), l.latest.missingCalls()
		if a.UsedDisk() != nil {
			n.Root = a.UsedDisk().Root()
		}
	}
	return all
}
