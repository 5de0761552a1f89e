package sim

import (
	"time"

	"seedbed.example/internal/guest/startup"
)

// starts is what a world knows of how its programs start, beyond the lives of each.
type starts struct {
	faulted bool // a fault was noted, or the test has crashed or stopped a program
	hurried bool // see restartDelay

	bound, deadline time.Duration // see ExpectStarts
}

// ExpectStarts says that the programs, except those in mayExit, must work at the deadline, which is a bound after the
// faults have ended.
func (w friendWorld) ExpectStarts(deadline, bound time.Duration, mayExit []NodeID) {
	w.starts.deadline, w.starts.bound = deadline, bound
	w.allowExits(mayExit)
}

func (w *World) allowExits(servers []NodeID) {
	for _, id := range servers {
		if int(id) > 0 && int(id) < len(w.actors) {
			w.actors[id].mayExit = true
		}
	}
}

// restartDelay returns how long a node that has halted stays down.
//
// A program that never gets through its start would be started hundreds of times, which can take minutes. If the
// surroundings allow it, its delays double, as with many real supervisors. It still gets a start just before the
// deadline, so the run finds out whether it has only been waiting for something.
func (a *actor) restartDelay() time.Duration {
	const usualRestarts, mostDoublings = 3, 10
	w, usual := a.world, a.world.options.RestartAfter
	if !w.surroundings.Purpose.MayHurry() || a.lives == nil || a.mayExit || a.lives.piped {
		return usual
	}
	doublings := min(max(a.lives.Failures-usualRestarts, 0), mostDoublings)
	delay := min(usual<<doublings, w.starts.bound/4)
	lastChance := w.starts.deadline - 2*usual - w.now
	if lastChance > 0 {
		delay = min(delay, lastChance)
	}
	if delay <= usual {
		return usual
	}
	w.starts.hurried = true
	return delay
}

// Hurried reports whether a program was restarted less often than usual: see [surroundings.Purpose.MayHurry].
func (w friendWorld) Hurried() bool { return w.starts.hurried }

// Startup returns what the programs have needed so far. The world may be closed.
func (w friendWorld) Startup() startup.World {
	all := startup.World{Nodes: make([]startup.Node, len(w.actors)), Disturbed: w.starts.faulted, Hurried: w.starts.hurried}
	for _, a := range w.actors[1:] {
		n := &all.Nodes[a.id]
		n.Name, n.Number, n.Client = a.name, int(a.id), a.client != 0
		n.Up, n.MayExit, n.HasCommand = a.state == up, a.mayExit, len(a.commands) > 0
		l := a.lives
		if l == nil || l.piped { // its messages are no packets, and whoever has added it judges its exits
			continue
		}
		n.Machine, n.Record, n.Lives = true, l.needs, l.Record
		n.Output, n.MissingCalls = l.latest.lastOutput(), l.latest.missingCalls()
		if a.disk != nil {
			n.Root = a.disk.Root()
		}
	}
	return all
}
