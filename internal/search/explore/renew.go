package explore

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"sync"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
)

// The hunt near a saved run is limited by runs and events, not by time, so that its result is the same on every
// computer.
const (
	nearbyRuns        = 4000
	nearbyMachineRuns = 200
	nearbyEvents      = 20_000_000

	// A run that holds with all its faults is probably fixed, and may be replayed by every go test from now on. It
	// gets this much less.
	probablyFixed = 20
)

// A Renew says how [Repro.Renew] runs.
type Renew struct {
	Scenario *scenarios.Scenario
	Record   bool           // a trace of the run that it returns
	Exact    bool           // make only the run of the file
	Ignore   *regexp.Regexp // as [Hunt.Ignore], for runs near the saved one
	Progress func(runs int) // if not nil, is called during the hunt
}

// Renew is like [Repro.Replay]. But if the saved failure does not show, it translates old names and then hunts near
// the saved run for the same violation: a shrunk run depends on exact times, which any change of the code can move.
func (r *Repro) Renew(ctx context.Context, how Renew) (*Replay, error) {
	replay, err := r.Replay(ctx, how.Scenario, how.Record)
	if err != nil || how.Exact || r.Violation == nil || !replay.held() {
		return replay, err
	}
	translated, changed := r.translate(replay.Result.UnusedOverrides())
	if changed {
		again, err := translated.Replay(ctx, how.Scenario, how.Record)
		if err != nil {
			return nil, err
		}
		if again.SameViolation {
			again.Renewal = "old names of its points and choices were translated"
		}
		if replay = again; !replay.held() {
			return replay, nil
		}
	}
	found, runs, err := translated.huntNearby(ctx, how, replay)
	if err != nil {
		return nil, err
	}
	if found == nil {
		if replay.Nearby = runs; replay.Stale {
			replay.Result.Reason += fmt.Sprintf("\n  None of %d runs near it has the violation.", runs)
		}
		return replay, nil
	}
	config := found.Config
	config.Record, config.EventLimit = how.Record, r.EventLimit
	result, err := Run(ctx, how.Scenario, config)
	if err != nil {
		return nil, err
	}
	if result.Verdict != checkers.Violated {
		result.Verdict, result.Reason = checkers.Unknown, "a run near the saved one failed, "+
			"and held when it was repeated: it depends on something outside of its world"
		return r.compare(result), nil
	}
	replay = r.compare(result)
	replay.Renewal, replay.Nearby = fmt.Sprintf("run %d of a hunt near its plan has the same violation", runs), runs
	if config.Plan == nil {
		replay.Renewal = fmt.Sprintf("run %d of a hunt, with other faults, has the same violation", runs)
	}
	return replay, nil
}

// WithoutMistake renews the repro, and makes that run without the planted mistake. That it holds says something only
// if it fails with the mistake.
func (r *Repro) WithoutMistake(ctx context.Context, how Renew) (*Replay, error) {
	planted, err := r.Renew(ctx, how)
	if err != nil {
		return nil, err
	}
	config := planted.Result.Config
	config.Mistake, config.Parameters = "", planted.Result.Values
	result, err := Run(ctx, how.Scenario, config)
	if err != nil {
		return nil, err
	}
	if planted.Stale && result.Verdict == checkers.Holds {
		result.Verdict, result.Reason = checkers.Unknown, planted.Result.Reason
	}
	replay := r.compare(result)
	replay.Renewal = planted.Renewal
	return replay, nil
}

// held reports whether the run had no violation, whether or not that says something.
func (r *Replay) held() bool { return r.Stale || r.Result.Verdict == checkers.Holds }

// huntNearby returns the first run near the saved one that has its violation, or nil, and the number of runs up to it.
func (r *Repro) huntNearby(
	ctx context.Context, how Renew, replay *Replay,
) (found *scenarios.Result, runs int, err error) {
	limit, events, workers := nearbyRuns, int64(nearbyEvents), runtime.GOMAXPROCS(0)
	if replay.Result.World.HasMachines() { // a process runs one such world at a time
		limit, workers = nearbyMachineRuns, 1
	}
	if !replay.Stale {
		limit, events = limit/probablyFixed, events/probablyFixed
	}
	near, err := newNeighborhood(ctx, how.Scenario, r)
	if err != nil {
		return nil, 0, err
	}
	for tried := 0; tried < limit; tried += workers {
		results, errs := make([]*scenarios.Result, min(workers, limit-tried)), make([]error, workers)
		var running sync.WaitGroup
		for i := range results {
			running.Go(func() { results[i], errs[i] = Run(ctx, how.Scenario, near.config(uint64(tried+i))) })
		}
		running.Wait()
		for i, result := range results {
			if stuck := (*StuckError)(nil); errors.As(errs[i], &stuck) || ctx.Err() != nil {
				return nil, runs, errors.Join(errs[i], ctx.Err())
			}
			if errs[i] != nil { // the changed plan does not fit the world
				continue
			}
			runs++
			if r.matches(result.Verdict, result.Violations) && !Known(how.Ignore, result.Violations) {
				return result, runs, nil
			}
			if events -= int64(result.Counts.Events); events < 0 {
				return nil, runs, nil
			}
		}
		if how.Progress != nil {
			how.Progress(runs)
		}
	}
	return nil, runs, nil
}
