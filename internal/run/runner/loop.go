package runner

import (
	"fmt"
	"time"

	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/guests"
	"seedbed.example/sim"
)

// A run that loops is busy for all of [Setup.Bound], which can cost a minute of CPU time. These limits end it early.
const (
	// A replica loops if it restores so many snapshots in at least so much time without getting further, while it is
	// behind or no client gets an answer.
	loopRestores = 100
	loopTime     = time.Second

	// Machines are busy if they have a batch of events within busyTime; heartbeats alone take many times as long. The
	// run is given up after so many busy batches in a row without progress.
	batchEvents = 25_000
	busyTime    = 10 * time.Second
	busyBatches = 5
)

// await runs the world until done returns true, and reports whether it did. It gives up [run.patience] after since or
// after the time that progress returns, or when the run loops.
func (r *run) await(since time.Duration, done func() bool, progress func() time.Duration) (finished bool) {
	if r.awaitWithin(r.setup.Bound, since, done, progress) {
		return true
	}
	longer := r.patience() // which is too costly to compute for each run
	return longer > r.setup.Bound && r.awaitWithin(longer, max(since, progress()), done, progress)
}

// patience returns how long the system may take for an answer after the faults. A wall clock that was a minute ahead has
// left deadlines that are now a minute further away, which is more than the default bound. Any other bound is taken
// as it is. An outage adds the time for a backoff to either.
func (r *run) patience() time.Duration {
	bound := r.setup.Bound
	if bound == defaultBound {
		bound = min(bound+r.injector.UndoneOffset(), sim.MaxTime)
	}
	return min(bound+r.backoff()+r.detection(), sim.MaxTime)
}

// detection returns how long correct code may take to notice a dead connection or a new address, which the default bound
// allows for. That is enough for ordinary timeouts, caches of names and the keep-alive probes of net/http, and far less
// than the 15 minutes after which TCP gives up by itself.
func (r *run) detection() time.Duration {
	if r.setup.Bound != defaultBound || !guests.Of(r.world).NeedsTimeouts() {
		return 0
	}
	return 5 * time.Minute
}

func (r *run) awaitWithin(bound, since time.Duration, done func() bool, progress func() time.Duration) (finished bool) {
	w, waiting := r.world, func() bool { return !done() }
	if len(r.setup.CatchUp) > 0 || ability.Any(w, ability.RunThreads) {
		b := &busyness{next: w.Counts().Events + batchEvents, began: w.Now(), idleSince: w.Now()}
		waiting = func() bool { return !done() && r.looping() == nil && !r.tooBusy(b, progress) }
	}
	for limit := since; since+bound > limit && !r.over(); since = max(since, progress()) {
		limit = since + bound
		for w.RunWhile(waiting, limit) && !r.over() {
			if r.looping() == nil {
				return true
			}
			r.judgeLoop()
		}
	}
	return false
}

// over reports whether the run has its verdict, or will get none.
func (r *run) over() bool {
	return len(r.world.Violations()) > 0 || r.gaveUp != "" || r.world.Context().Err() != nil
}

// busyness counts the events of a wait.
type busyness struct {
	next             uint64        // the number of events at which the current batch ends
	began, idleSince time.Duration // of that batch, and of the busy ones without progress
	batches          int
}

// tooBusy gives up a run whose machines are busy without progress. They might get somewhere in the end, so the verdict
// is unknown.
func (r *run) tooBusy(b *busyness, progress func() time.Duration) bool {
	w := r.world
	if w.Counts().Events < b.next {
		return r.gaveUp != ""
	}
	seen := w.History().Len() > 0 || len(r.setup.CatchUp) > 0 // otherwise no progress would show
	mayBackOff := r.overtime.lasted > 0                       // while clients poll
	if !r.stopsEarly || !ability.Any(w, ability.RunThreads) || !seen || mayBackOff {
		return false
	}
	if b.batches++; progress() >= b.began || w.Now()-b.began > busyTime {
		b.batches, b.idleSince = 0, w.Now()
	}
	b.next, b.began = b.next+batchEvents, w.Now()
	if b.batches == busyBatches {
		r.operator.failsForAction = r.waitsOnlyForActions()
		r.gaveUp = fmt.Sprintf("the run seems to loop, and was ended early: after the faults had ended, it had %d events "+
			"from %v to %v, but no client got an answer and no replica got further. If that is work that takes so long, "+
			"call Client.Progressed. A run with a given plan or EventLimit is not ended early",
			busyBatches*batchEvents, b.idleSince.Round(time.Millisecond), w.Now().Round(time.Millisecond))
	}
	return r.gaveUp != ""
}

// watchReplicas begins anew to count the snapshots that replicas restore, from a time on.
func (r *run) watchReplicas(calm time.Duration) {
	for _, replicas := range r.setup.CatchUp {
		replicas.calm, replicas.looping = calm, nil
		for _, s := range replicas.all {
			s.best, s.restores = replicas.position(s), 0
		}
	}
}

// furthest returns the report with the highest position.
func (r *Replicas) furthest() (highest report) {
	for _, s := range r.all {
		if s.furthest.position > highest.position {
			highest = s.furthest
		}
	}
	return highest
}

// countRestore notes that a replica has restored a snapshot.
func (r *Replicas) countRestore(s *replica) {
	now := r.world.Now()
	if now < r.calm {
		return
	}
	if s.restores++; s.restores == 1 {
		s.restored, s.lagged = now, s.best < r.furthest().position
	}
	if s.restores >= loopRestores && now-s.restored >= loopTime {
		r.looping = s
	}
}

// looping returns a sequence with a replica that loops, or nil.
func (r *run) looping() *Replicas {
	for _, replicas := range r.setup.CatchUp {
		if replicas.looping != nil {
			return replicas
		}
	}
	return nil
}

// judgeLoop reports a replica that loops. A server outside the core, which may be half cut off, could be the reason. So
// the loop counts only if it goes on after that one has been healed, or if it is down. A replica that is excused here
// and stays behind is counted by [run.judgeChase].
func (r *run) judgeLoop() {
	w, replicas := r.world, r.looping()
	s := replicas.looping
	stalled := !r.catchingUp && !r.clientsFinished() && w.History().Len() > 0 && r.lastAnswer() < s.restored
	if !s.lagged && !stalled { // it may get the whole state regularly
		replicas.looping, s.restores = nil, 0
		return
	}
	healed := r.healRest()
	if healed || r.exemption(s) != "" || r.obstacle(nil) != "" {
		replicas.looping, s.restores = nil, 0
		return
	}
	meanwhile := ", and no client got an answer"
	if s.lagged {
		meanwhile = replicas.lead(replicas.furthest())
	}
	w.Violate("liveness", "a replica keeps restoring snapshots",
		"%s after it has restored %d snapshots in %v without a fault%s\n%s", replicas.where(s), s.restores,
		(w.Now() - s.restored).Round(time.Millisecond), meanwhile, replicas.table())
}
