package runner

import (
	"fmt"
	"time"

	"seedbed.example/internal/plugin/ability"
)

// An awaiter runs the world after the faults until something has happened. It gives up when its patience ends, and earlier if
// the run loops.
type awaiter struct {
	*basis
	phases       *phases
	overtime     *overtime
	patience     *patience
	coreTrial    *coreTrial
	replicaJudge *replicaJudge
}

const (
	// Machines are busy if they have a batch of events within busyTime; heartbeats alone take many times as long. The
	// run is given up after so many busy batches in a row without progress.
	batchEvents = 25_000
	busyTime    = 10 * time.Second
	busyBatches = 5
)

// busyness counts the events of a wait.
type busyness struct {
	next             uint64        // the number of events at which the current batch ends
	began, idleSince time.Duration // of that batch, and of the busy ones without progress
	batches          int
}

// await runs the world until done returns true, and reports whether it did. It gives up [patience.length] after since or
// after the time that progress returns, or at the horizon if the run waits that long, or when the run loops.
func (a *awaiter) await(since time.Duration, done func() bool, progress func() time.Duration) (finished bool) {
	if a.awaitWithin(a.claims.Bound, since, done, progress) {
		return true
	}
	deadline := a.patience.length() // which is too costly to compute for each run
	if deadline > a.claims.Bound && a.awaitWithin(deadline, max(since, progress()), done, progress) {
		return true
	}
	if a.phases.over() {
		return false
	}

	late := a.patience.atDeadline()
	for late != nil && late.GoesOn() && !a.phases.over() {
		last := max(since, progress())
		finished = a.awaitWithin(a.world.Now()-last+late.stride(), last, done, progress)
		if finished || progress() > last {
			a.patience.wasLate = true
		}
		if finished {
			return true
		}
	}
	return false
}

func (a *awaiter) awaitWithin(bound, since time.Duration, done func() bool, progress func() time.Duration) (finished bool) {
	w, waiting := a.world, func() bool { return !done() }
	if len(a.setup.CatchUp) > 0 || ability.Any(w, ability.RunThreads) {
		b := &busyness{next: w.Counts().Events + batchEvents, began: w.Now(), idleSince: w.Now()}
		waiting = func() bool { return !done() && a.replicaJudge.looping() == nil && !a.tooBusy(b, progress) }
	}
	for limit := since; since+bound > limit && !a.phases.over(); since = max(since, progress()) {
		limit = since + bound
		for w.RunWhile(waiting, limit) && !a.phases.over() {
			if a.replicaJudge.looping() == nil {
				return true
			}
			a.replicaJudge.judgeLoop()
		}
	}
	return false
}

// tooBusy gives up a run whose machines are busy without progress. They might get somewhere in the end, so the verdict
// is unknown.
func (a *awaiter) tooBusy(b *busyness, progress func() time.Duration) bool {
	w := a.world
	if w.Counts().Events < b.next {
		return a.phases.gaveUp != ""
	}
	seen := w.History().Len() > 0 || len(a.setup.CatchUp) > 0 // otherwise no progress would show
	mayBackOff := a.overtime.lasted > 0                       // while clients poll
	if !a.stopsEarly || !ability.Any(w, ability.RunThreads) || !seen || mayBackOff {
		return false
	}
	if b.batches++; progress() >= b.began || w.Now()-b.began > busyTime {
		b.batches, b.idleSince = 0, w.Now()
	}
	b.next, b.began = b.next+batchEvents, w.Now()
	if b.batches == busyBatches {
		a.coreTrial.noteGivenUp()
		a.phases.gaveUp = fmt.Sprintf("the run seems to loop, and was ended early: after the faults had ended, it had %d events "+
			"from %v to %v, but no client got an answer and no replica got further. If that is work that takes so long, "+
			"call Client.Progressed. A run with a given plan or EventLimit is not ended early",
			busyBatches*batchEvents, b.idleSince.Round(time.Millisecond), w.Now().Round(time.Millisecond))
	}
	return a.phases.gaveUp != ""
}
