package replayer

import (
	"cmp"
	"context"
	"reflect"
	"regexp"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/store"
)

// Options say how [Renew] runs.
type Options struct {
	Scenario *runner.Scenario
	Record   bool           // a trace of the run that it returns
	Exact    bool           // make only the run of the file
	Ignore   *regexp.Regexp // known failures, for runs near the saved one

	// These are of the search that the test makes today.
	Parameters runner.Values
	HasPlan    bool

	// Files is how many saved failures the test has, if that is known. Many of them get shorter searches.
	Files int

	// For, unless it is 0, is the real time for which the search near a saved failure goes on after its usual runs. From says
	// with which of its runs it begins, so that each night can have others.
	For  time.Duration
	From uint64

	Workers    int           // as in [executor.Executor]
	StuckAfter time.Duration // likewise

	Progress func(runs int) // if not nil, is called during the search

	hasFailed bool // the run of the file or one near it has, with zeros for random numbers
}

func (o Options) executor() executor.Executor {
	return executor.Executor{Scenario: o.Scenario, Workers: o.Workers, StuckAfter: o.StuckAfter}
}

// Renew is like [Exact], for code and a Setup that may have changed. It makes only runs that today's Setup allows. If those of
// the file hold, it searches near them, and returns the first run with any violation.
func Renew(ctx context.Context, repro *store.Repro, how Options) (*Replay, error) {
	r := savedRun{repro}
	replay, err := Exact(ctx, repro, how.Scenario, how.Record)
	var void string // why the run of the file says nothing about today's code
	if err != nil {
		r, replay, void, err = r.withinLimits(ctx, how, err)
	}
	if err != nil || how.Exact || r.Violation == nil {
		return replay, err
	}

	fitted, ruledOut := r.withinSetup(how, replay.Result)
	if fitted != r {
		allowed, err := Exact(ctx, fitted.Repro, how.Scenario, how.Record)
		if err != nil {
			return nil, err
		}
		switch {
		case ruledOut != "":
			void = cmp.Or(void, "today's Setup rules out its own run: "+ruledOut)
		case replay.fails() && allowed.fails(): // the new parameters don't matter, so the report keeps the saved run
			allowed = replay
		case replay.fails():
			void = cmp.Or(void, "its own run fails only with the Bound, Faults or Clients that the Setup had when it was saved")
		}
		r, replay = fitted, allowed
	}

	sound := r.withRandomNumbers(replay)
	if sound != r && replay.fails() {
		return sound.confirm(ctx, how, replay)
	}
	if !replay.held() {
		return r.preferSavedSymptom(ctx, how, replay)
	}

	if sound != r && !how.hasFailed {
		how.hasFailed, err = r.failsNearZeros(ctx, how, replay)
		if err != nil {
			return nil, err
		}
	}
	void = cmp.Or(void, sound.exceedsMaxDelay(ctx, how, replay.Result))
	replay, err = sound.renew(ctx, how, replay)
	if err != nil {
		return nil, err
	}
	if void != "" && replay.Stale && r.Mistake == "" { // it is known why the faults or choices of the file do nothing
		replay.acquit()
	}
	replay.void = void
	return replay, nil
}

// preferSavedSymptom returns a replay that has not held. But an injected bug has several symptoms, and its file is about one. If
// the replay shows another, this returns a run near it that has the saved one.
func (r savedRun) preferSavedSymptom(ctx context.Context, how Options, replay *Replay) (*Replay, error) {
	if r.Mistake == "" || !replay.fails() || replay.SameViolation {
		return replay, nil
	}
	s := r.newSearch(how, replay)
	err := s.run(ctx, []savedRun{r})
	if err != nil || s.found == nil {
		return replay, err
	}
	s.renewal = "its own run has another violation, and a run near it has the saved one"
	return s.repeatFound(ctx)
}

// renew looks for a failure near a saved run whose replay has held.
func (r savedRun) renew(ctx context.Context, how Options, replay *Replay) (*Replay, error) {
	translated := r.Translate(replay.Result.UnusedOverrides())
	numberings := savedRun{translated}.renumberings(ctx, how, replay.Result.World)
	today := numberings[0]
	if !reflect.DeepEqual(today.Config(), r.Config()) || !reflect.DeepEqual(today.Listed, r.Listed) {
		again, err := Exact(ctx, today.Repro, how.Scenario, how.Record)
		if err != nil {
			return nil, err
		}
		if again.fails() {
			again.Renewal = "it fails with today's names and numbers of its nodes, points and choices"
		}
		replay = again
		if !replay.held() {
			return replay, nil
		}
	}

	s := today.newSearch(how, replay)
	if err := s.run(ctx, numberings); err != nil {
		return nil, err
	}
	if s.found == nil {
		replay.searched, replay.Nearby, replay.Outworn = s.searched, s.guesses+s.nearby, s.aboutSteps()
		if replay.Stale && s.coversFile() {
			replay.acquit()
		}
		return replay, nil
	}
	if today.hasOwnChecker(s.found.Violations) {
		return s.repeatFound(ctx)
	}

	// That may be another bug, which says nothing about the saved one.
	own := today.newSearch(how, replay)
	own.onlyOwnChecker = true
	if err := own.run(ctx, numberings); err != nil {
		return nil, err
	}
	if own.found != nil {
		return own.repeatFound(ctx)
	}
	other, err := s.repeatFound(ctx)
	if err != nil {
		return nil, err
	}
	other.IsOtherBug = !replay.Stale || own.coversFile()
	return other, nil
}

// repeatFound makes the run that the search has found again, for its verdict.
func (s *search) repeatFound(ctx context.Context) (*Replay, error) {
	config := s.found.Config
	config.Record, config.EventLimit = s.how.Record, s.EventLimit
	result, err := executor.Run(ctx, s.how.Scenario, config)
	if err != nil {
		return nil, err
	}
	if result.Verdict != checkers.Violated {
		result.SetUnknown(reason.New(reason.NotRepeatable, "a run near the saved one failed, "+
			"and held when it was repeated: it depends on something outside of its world"))
		return s.compare(result), nil
	}
	replay := s.compare(result)
	replay.Renewal, replay.Nearby = s.renewal, s.guesses+s.nearby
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
		result.SetUnknown(planted.Result.WhyUnknown())
	}
	replay := r.compare(result)
	replay.Renewal = planted.Renewal
	return replay, nil
}

// held reports whether the run had no violation, whether or not that says something.
func (r *Replay) held() bool { return r.Stale || r.Result.Verdict == checkers.Holds }

func (r *Replay) fails() bool { return r.Result.Verdict == checkers.Violated }

// acquit lets a stale run hold, since a search has tested what it has not.
func (r *Replay) acquit() {
	r.Result.SetUnknown(reason.Reason{}) // which clears the reason
	r.Result.Verdict = checkers.Holds
	r.Stale = false
}
