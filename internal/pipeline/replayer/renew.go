package replayer

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
)

// Options say how [Renew] runs.
type Options struct {
	Scenario *scenarios.Scenario
	Record   bool           // a trace of the run that it returns
	Exact    bool           // make only the run of the file
	Ignore   *regexp.Regexp // known failures, for runs near the saved one
	Profile  string         // the faults that the user asks for today, if not those of the Setup or of the file

	Fix *store.Fix // what an earlier search has found, or nil: see [Replay.NewFix]

	Workers    int           // as in [executor.Executor]
	StuckAfter time.Duration // likewise

	Progress func(runs, most int) // if not nil, is called during the hunt
}

func (o Options) executor() executor.Executor {
	return executor.Executor{Scenario: o.Scenario, Workers: o.Workers, StuckAfter: o.StuckAfter}
}

// Renew is like [Exact]. But if the saved failure does not show, it translates old names and then hunts near
// the saved run for the same violation: a shrunk run depends on exact times, which any change of the code can move.
func Renew(ctx context.Context, repro *store.Repro, how Options) (*Replay, error) {
	if how.Fix != nil && how.Fix.Of != repro.Checksum() {
		how.Fix = nil
	}
	r := savedRun{repro}
	replay, err := Exact(ctx, repro, how.Scenario, how.Record)
	var void string // see [Replay.Void]
	if err != nil {
		r, replay, void, err = r.withinLimits(ctx, how, err)
	}
	if err != nil || how.Exact || r.Violation == nil || r.hasOnlyList() {
		return replay, err
	}

	sound, changed := r.withoutZeros(ctx, how, replay)
	if changed {
		if r.matches(replay.Result.Verdict, replay.Result.Violations) {
			void = notReal
		}
		replay, err = Exact(ctx, sound.Repro, how.Scenario, how.Record)
		if err != nil {
			return nil, err
		}
		if replay.SameViolation {
			replay.Renewal = "with random numbers in place of its zeros it has the same violation"
		}
	}
	if !replay.held() {
		replay.Caveat = sound.caveat(ctx, how, replay)
		return replay, nil
	}

	void = cmp.Or(void, sound.ruledOut(ctx, how, replay.Result))
	replay, err = sound.renew(ctx, how, replay)
	if err != nil {
		return nil, err
	}
	if void != "" && replay.Stale && r.Mistake == "" { // it is known why the faults or choices of the file do nothing
		replay.acquit()
	}
	replay.void = void
	if replay.Renewal != "" && void != "" {
		why, _, _ := strings.Cut(void, ". ") // without the advice, which is for a failure that has not come back
		replay.Caveat = "The saved run itself is " + why + "."
	}
	return replay, nil
}

// renew looks for the failure of a saved run whose replay has held.
func (r savedRun) renew(ctx context.Context, how Options, replay *Replay) (*Replay, error) {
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
	s := savedRun{translated}.newSearch(how, replay)
	if err := s.run(ctx); err != nil {
		return nil, err
	}
	if s.found == nil {
		replay.Nearby, replay.searched, replay.fix = s.runs, s.searched, s.fix
		if replay.Stale && (s.fix != nil || s.coversFile()) {
			replay.acquit()
		} else if replay.Stale {
			replay.Result.Reason += fmt.Sprintf("\n  None of %d runs near it has the violation.", s.runs)
		}
		return replay, nil
	}
	config := s.found.Config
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
	replay.Renewal, replay.Nearby = s.renewal, s.runs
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
	result, err := withoutMistake(ctx, how.Scenario, planted.Result)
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

// acquit lets a stale run hold, since a search has tested what it has not.
func (r *Replay) acquit() {
	friend.Of(r.Result).SetUnknown(reason.Reason{}) // which clears the reason
	r.Result.Verdict = checkers.Holds
	r.Stale, r.partial = false, true
}

// recursIn reports whether a run near the saved one has its failure.
func (r savedRun) recursIn(violations []checkers.Violation, ignore *regexp.Regexp) bool {
	return r.matches(checkers.Violated, violations) && !judge.Known(ignore, violations)
}
