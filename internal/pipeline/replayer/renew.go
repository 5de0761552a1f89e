package replayer

import (
	"context"
	"errors"
	"fmt"
	"regexp"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/internal/pipeline/store"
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

// Options say how [Renew] runs.
type Options struct {
	Scenario *scenarios.Scenario
	Record   bool           // a trace of the run that it returns
	Exact    bool           // make only the run of the file
	Ignore   *regexp.Regexp // known failures, for runs near the saved one
	Progress func(runs int) // if not nil, is called during the hunt
}

// Renew is like [Exact]. But if the saved failure does not show, it translates old names and then hunts near
// the saved run for the same violation: a shrunk run depends on exact times, which any change of the code can move.
func Renew(ctx context.Context, repro *store.Repro, how Options) (*Replay, error) {
	r := savedRun{repro}
	replay, err := Exact(ctx, repro, how.Scenario, how.Record)
	if err != nil || how.Exact || r.Violation == nil || !replay.held() {
		return replay, err
	}
	translated, changed := r.Translate(replay.Result.UnusedOverrides())
	if changed {
		again, err := Exact(ctx, translated, how.Scenario, how.Record)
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
	found, runs, err := savedRun{translated}.huntNearby(ctx, how, replay)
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
	result, err := executor.Run(ctx, how.Scenario, config)
	if err != nil {
		return nil, err
	}
	if result.Verdict != checkers.Violated {
		friend.Of(result).SetUnknown(reason.New(reason.NotRepeatable, "a run near the saved one failed, "+
			"and held when it was repeated: it depends on something outside of its world"))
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
func WithoutMistake(ctx context.Context, repro *store.Repro, how Options) (*Replay, error) {
	r := savedRun{repro}
	planted, err := Renew(ctx, repro, how)
	if err != nil {
		return nil, err
	}
	config := planted.Result.Config
	config.Mistake, config.Parameters = "", planted.Result.Values
	result, err := executor.Run(ctx, how.Scenario, config)
	if err != nil {
		return nil, err
	}
	if planted.Stale && result.Verdict == checkers.Holds {
		friend.Of(result).SetUnknown(friend.Of(planted.Result).WhyUnknown())
	}
	replay := r.compare(result)
	replay.Renewal = planted.Renewal
	return replay, nil
}

// held reports whether the run had no violation, whether or not that says something.
func (r *Replay) held() bool { return r.Stale || r.Result.Verdict == checkers.Holds }

// huntNearby returns the first run near the saved one that has its violation, or nil, and the number of runs up to it.
func (r savedRun) huntNearby(
	ctx context.Context, how Options, replay *Replay,
) (found *scenarios.Result, runs int, err error) {
	limit, events := nearbyRuns, int64(nearbyEvents)
	if replay.Result.World.HasMachines() {
		limit = nearbyMachineRuns
	}
	if !replay.Stale {
		limit, events = limit/probablyFixed, events/probablyFixed
	}
	near, err := newNeighborhood(ctx, how.Scenario, r.Repro)
	if err != nil {
		return nil, 0, err
	}
	reproduces := func(o *executor.Outcome) bool {
		return r.matches(o.Verdict, o.Violations) && !judge.Known(how.Ignore, o.Violations)
	}

	pool := executor.Executor{Scenario: how.Scenario}.StartTrials(ctx, replay.Result)
	defer pool.Close()
	for o := range pool.Run(near.first(limit), reproduces) {
		if _, stuck := errors.AsType[*executor.StuckError](o.Err); stuck {
			return nil, runs, o.Err
		}
		if o.Err != nil { // the changed plan does not fit the world
			continue
		}
		runs++
		if reproduces(o) {
			return o.Result(), runs, nil
		}
		events -= int64(o.Counts.Events)
		if events < 0 {
			break
		}
		if how.Progress != nil {
			how.Progress(runs)
		}
	}
	return nil, runs, ctx.Err()
}
