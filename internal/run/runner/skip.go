package runner

import (
	"slices"
	"time"

	"seedbed.example/sim"
)

// A service that polls is as costly while a test waits for it as while it works. So runs skip most of such a wait: they
// freeze the machines, and let them run for a moment now and then. Leases expire and retries come due all the same.
//
// The test has not asked for those pauses. They may break correct code, and they may repair broken code, as when a lapsed
// heartbeat brings back a lost job. So skipping is a shortcut, and a patient run, which waits, confirms what follows it: see
// wait.go, restfailure.go, restpass.go and docs/decisions/search.md.

const (
	// Machines are frozen when they have had no event for quietTime, since a request that is under way would time out.
	quietTime = 5 * time.Millisecond

	// awakeTime is how long they run between two freezes, at least: enough for a poll and a short job.
	awakeTime = 100 * time.Millisecond

	// shortestSkip is the least time for which a freeze is worth its events.
	shortestSkip = 2 * awakeTime

	// patientEvents is how much a run spends on the time that a wait has beyond [Setup.Bound]. It is twice the
	// budget of an outage, so that a backoff which counts ticks can end.
	patientEvents = 2 * outageEvents
)

// A skipper skips time, and counts how much.
type skipper struct {
	*basis
	phases *phases

	skipped time.Duration // in all, with frozen machines
	inWaits skippedWaits  // what has followed the part of it in which clients have waited
}

// IsService reports whether the run is one of a service, whose trials skip time.
func (r *Result) IsService() bool { return r.ofService }

// IsReadyMade reports whether the run has a ready workload, whose trials skip the time in which its clients wait.
func (r *Result) IsReadyMade() bool {
	run, ok := runOf(r.World)
	return ok && run.setup.readyMade()
}

// Skipped returns how much of the run's time has passed with frozen machines.
func (r *Result) Skipped() time.Duration { return r.skipped }

// isHasty reports whether the run skips the time in which no client waits for anything.
func (s *skipper) isHasty() bool { return s.maySkip && !s.patient }

// skip freezes machines for most of the coming time. It only schedules that, and the caller lets the time pass.
func (s *skipper) skip(machines []sim.NodeID, length time.Duration) {
	w := s.world
	thawAt := w.Now() + length - awakeTime
	lastChance := w.Now() + min(length/4, time.Second) // some services are never quiet

	var freezeIfQuiet func()
	var eventsBefore uint64
	lookLater := func() {
		eventsBefore = w.Counts().Events
		w.At(w.Now()+quietTime, freezeIfQuiet)
	}
	freezeIfQuiet = func() {
		quiet := w.Counts().Events <= eventsBefore+1 // this call is an event too
		if !quiet && w.Now() < lastChance {
			lookLater()
			return
		}
		s.skipped += thawAt - w.Now()
		thaw := w.Freeze(machines)
		w.At(thawAt, thaw)
	}
	if length >= shortestSkip {
		lookLater()
	}
}

// skipUntil runs the world until a time, and skips most of it.
func (s *skipper) skipUntil(end time.Duration) {
	w := s.world
	began := w.Now()
	machines := slices.Concat(w.Servers(), w.Clients())
	// A lease that has only just expired takes one poll to be noticed, and another to be taken.
	const lastPolls = 2 * time.Second
	length := max(end-began-lastPolls, 0)
	for _, stop := range append(growing(firstStop, stopFactor, length), length+lastPolls/2, length+lastPolls) {
		if s.phases.over() {
			return
		}
		until := min(began+stop, end)
		s.skip(machines, until-w.Now())
		w.RunUntil(until)
	}
}

// In a long time that is skipped, machines first run again after firstStop. Nobody knows the scale of their timers, so the
// times of the further stops grow by a factor. Each stop costs a poll of each worker.
const (
	firstStop  = 16 * time.Second
	stopFactor = 4
)

// growing returns times that grow by a factor. The last one is the end.
func growing(first, factor, end time.Duration) (times []time.Duration) {
	for t := first; t < end; t *= factor {
		times = append(times, t)
		if t > end/factor {
			break
		}
	}
	return append(times, end)
}
