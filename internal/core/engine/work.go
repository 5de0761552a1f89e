package engine

import (
	"fmt"

	"seedbed.example/internal/base/prose"
)

// This file says what a run costs, and why. No run depends on it.

// AddWork counts something that takes real time and is no event, such as a system call. Its unit is what an event of this
// world takes.
func (w *World) AddWork(events uint64) { w.limits.otherWork += events }

// Work returns the events of the run and all other work. It is the same on every computer.
func (w *World) Work() uint64 { return w.counts.Events + w.limits.otherWork }

// sampleEvent is called for one event in checkEvery. Most runs are too short for anybody to ask.
func (w *World) sampleEvent(a *Actor, t *Timer) {
	const shortRun, samplesPerNews = 20_000, 16
	l, events := &w.limits, w.counts.Events
	if events < shortRun {
		return
	}
	if l.sample == nil {
		l.sample = make(tallies)
	}
	l.sample[w.describeEvent(a, t)] += checkEvery
	if events/checkEvery%samplesPerNews == 0 {
		w.monitor.tell(fmt.Sprintf("it has had %s events by virtual time %v, mostly %s",
			prose.Large(events), w.now, w.Busiest()))
	}
}

// Busiest estimates how often the most frequent events of a long run have happened. It returns "" for a short run.
func (w *World) Busiest() string { return w.limits.sample.most() }
