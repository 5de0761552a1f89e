package replayer

import (
	"context"
	"errors"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A Measurement finds out how hard a failure is to find again, while its bug is still there.
type Measurement struct {
	Options
	Smallest *scenarios.Result // the run that is saved
	Found    scenarios.Config  // the run from which it was shrunk

	// ShrinkRuns is the number of runs that this has taken. With real code, the measurement keeps in proportion to it.
	ShrinkRuns int
}

// sampleEvents end a sample of long runs early.
const sampleEvents = 8_000_000

// enoughFailures returns how many end a sample of so many runs. Five tell the rate to within a factor of about two. A
// long sample makes do with fewer, since the user is waiting for a report.
func enoughFailures(runs int) int { return max(5-runs/700, 2) }

// Run returns the measurement, or nil if ctx ends first, or a run does not end.
func (m Measurement) Run(ctx context.Context) *store.Search {
	near := newNeighborhood(m.Scenario, store.NewRepro(m.Smallest), m.Smallest.Servers)
	narrowRuns, wideRuns := 400, 6000 // a rarer failure is beyond the longest search
	needed := 4                       // failures in the narrow search; fewer may be luck
	if isCostly(m.Smallest) {
		narrowRuns = min(max(m.ShrinkRuns/4, 20), nearbyMachineRuns/2)
		wideRuns, needed = narrowRuns, 2
	}
	narrow := m.worstSample(ctx, near, narrowRuns, needed)
	if narrow == nil || narrow.Failures >= needed {
		return narrow
	}

	found, err := m.executor().Try(ctx, m.Found)
	if err != nil {
		return nil
	}
	original := store.OriginalOf(found)
	near.widen(m.Scenario, original)
	wide := m.worstSample(ctx, near, wideRuns, 1)
	if wide != nil {
		wide.Original = original
	}
	return wide
}

// worstSample returns the lowest rate of the failure with the timers as they are, 10% shorter and 10% longer. Some
// faults give a failure with many seeds, but only as long as they fit a timeout. It gives up at a sample with fewer
// failures than needed.
func (m Measurement) worstSample(ctx context.Context, near *neighborhood, most, needed int) *store.Search {
	worst := m.sample(ctx, near, most)
	if isCostly(m.Smallest) {
		return worst
	}
	for _, ppm := range []int{100_000, -100_000} {
		if worst == nil || worst.Failures < needed {
			break
		}
		changed := m
		changed.Scenario = withDrift(m.Scenario, ppm)
		other := changed.sample(ctx, near, most)
		if other == nil || other.Failures*worst.Runs < worst.Failures*other.Runs {
			worst = other
		}
	}
	return worst
}

// withDrift returns a scenario in which the clocks of all servers drift alike, which is as if their timers were changed.
// Its Setup may not allow that, so its failures must never be reported.
func withDrift(s *scenarios.Scenario, ppm int) *scenarios.Scenario {
	return afterBuild(s, func(w *sim.World, _ *scenarios.Setup) {
		for _, server := range w.Servers() {
			w.AdjustClock(server, func(c *clock.Clock, now time.Duration) {
				_ = c.SetDrift(now, ppm) // within its range
			})
		}
	})
}

// sample counts the failures among the first runs of a neighborhood. Those that keep the timing are not made, and count
// as runs that hold.
func (m Measurement) sample(ctx context.Context, near *neighborhood, most int) *store.Search {
	var numbers []int // of the runs that have begun, and whose outcomes are still to come
	configs := func(yield func(scenarios.Config) bool) {
		for run := range most {
			if near.turn(run).keepsTiming {
				continue
			}
			numbers = append(numbers, run)
			if !yield(near.config(run)) {
				return
			}
		}
	}
	saved := savedRun{store.NewRepro(m.Smallest)}
	runs := m.executor()
	runs.Hasty = friend.Of(m.Smallest).IsService() // an estimate needs no proof of each failure
	pool := runs.StartTrials(ctx, m.Smallest)
	defer pool.Close()
	counted, events := new(store.Search), uint64(0)
	for o := range pool.Run(configs, nil) {
		if _, stuck := errors.AsType[*executor.StuckError](o.Err); stuck {
			return nil
		}
		counted.Runs, numbers = numbers[0]+1, numbers[1:]
		if saved.recursIn(o.Violations, m.Ignore) {
			counted.Failures++
		}
		events += o.Counts.Events
		if counted.Failures >= enoughFailures(counted.Runs) || events >= sampleEvents {
			break
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	return counted
}
