package replayer

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// A search looks for the failure of a saved run that holds today.
type search struct {
	savedRun
	how    Options
	replay *Replay // of the saved run
	near   *neighborhood
	survey *survey
	names  renamer

	onlyOwnChecker bool // it passes over the violations of other checkers than the saved one

	first int // the number of the run with which each part of the search begins

	searched
	steps   int    // of the list
	applied int    // the most of those that a run has taken
	held    int    // of the runs near the plan
	gone    []name // of the plan, for which others were tried

	found   *runner.Result // the run that fails, or nil
	renewal string         // how it was found
}

// searched counts the runs of a search.
type searched struct {
	guesses int // of the list
	nearby  int // the plan
}

func (r savedRun) newSearch(how Options, replay *Replay) *search {
	s := &search{savedRun: r, how: how, replay: replay}
	s.near = newNeighborhood(how.Scenario, r.Repro, replay.Result.Servers)
	s.survey = newSurvey(how.executor(), namesIn(s.near.saved))
	return s
}

// run searches until a run fails. Numberings has the file with each likely numbering of its nodes.
func (s *search) run(ctx context.Context, numberings []savedRun) error {
	var parts []func(context.Context, budget) error
	guess := func(ctx context.Context, b budget) error { return s.playGuesses(ctx, numberings, b) }
	if s.Listed != nil {
		parts = append(parts, guess)
		if err := guess(ctx, s.how.share(budget{guessRuns, guessEvents})); err != nil || s.found != nil {
			return err
		}
	}
	if !s.hasOnlyList() {
		parts = append(parts, s.varyPlan)
		if err := s.searchNearPlan(ctx); err != nil || s.found != nil {
			return err
		}
	}
	if s.how.For == 0 {
		return nil
	}

	s.first = int(s.how.From%math.MaxInt16)*guessRuns + guessRuns
	for _, part := range parts {
		limited, stop := context.WithTimeout(ctx, s.how.For/time.Duration(len(parts)))
		err := part(limited, budget{math.MaxInt32 - s.first, math.MaxUint64})
		stop()
		timeIsUp := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil
		if err != nil && !timeIsUp {
			return err
		}
		if s.found != nil {
			break
		}
	}
	return nil
}

func (s *search) searchNearPlan(ctx context.Context) error {
	// A list follows the names of messages by itself.
	followsNames := s.Listed == nil || s.Mistake != "" || len(namesIn(runner.Config{Plan: s.Listed.Plan})) > 0
	if s.replay.Stale && followsNames {
		err := s.followRenames(ctx)
		if err != nil || s.found != nil {
			return err
		}
	}
	s.near.renamed = len(s.gone) > 0
	if s.expectsFailure() {
		if err := s.widen(ctx); err != nil {
			return err
		}
	}
	return s.varyPlan(ctx, s.nearbyBudget())
}

// expectsFailure reports whether the bug is likely to be there. Such a search is wider and longer, and ends early as a rule.
func (s *search) expectsFailure() bool { return s.Mistake != "" || s.how.hasFailed }

func (s *search) showProgress() {
	if s.how.Progress != nil {
		s.how.Progress(s.guesses + s.nearby)
	}
}

// followRenames finds the names of the file that are gone, and makes its run with others.
func (s *search) followRenames(ctx context.Context) error {
	seeds, guesses := 16, 400
	if isCostly(s.replay.Result) {
		seeds, guesses = 2, 40
	}
	for _, config := range s.surveyRuns(seeds) {
		_, err := s.survey.run(ctx, config)
		if err := fatal(ctx, err); err != nil {
			return err
		}
	}
	s.names = renamer{survey: s.survey, saved: s.near.saved, left: guesses}
	s.names.recurs = func(r *runner.Result) bool { return s.fails(r.Violations) }
	s.names.fit(ctx)
	s.gone = s.survey.gone(s.near.saved)
	s.found, s.renewal = s.names.found, "it fails with "+s.names.describe()
	return s.names.err
}

// surveyRuns returns runs that show many names. Some of those occur only under faults.
func (s *search) surveyRuns(seeds int) []runner.Config {
	saved := s.near.saved
	saved.Plan = append(faults.Plan{}, s.replay.Result.Plan...) // without what the world refuses
	configs := []runner.Config{saved}
	for seed := range uint64(seeds) {
		config := s.near.larger
		config.Seed, config.Plan = seed, saved.Plan
		if seed%2 == 1 {
			config.Plan = nil
		}
		configs = append(configs, config)
	}
	return configs
}

// widen adds the run from which the failure was shrunk to the neighborhood.
func (s *search) widen(ctx context.Context) error {
	config := s.near.larger
	config.Plan, config.Mixed = nil, true
	drawn, err := s.survey.run(ctx, config)
	if err != nil {
		return fatal(ctx, err)
	}
	original := s.near.saved
	original.Parameters, original.Choices, original.Overrides = drawn.Values, drawn.Config.Choices, nil
	original.Plan = append(faults.Plan{}, drawn.Plan...) // a nil plan would be drawn
	s.near.original, s.near.turns = original, wideTurns
	return nil
}

// varyPlan makes runs of the neighborhood until one fails.
func (s *search) varyPlan(ctx context.Context, b budget) error {
	configs := func(yield func(runner.Config) bool) {
		for i := range b.runs {
			run := s.first + i
			config := s.names.guess(run).apply(s.near.config(run))
			if !yield(config) {
				return
			}
		}
	}
	recurs := func(o *executor.Outcome) bool { return s.fails(o.Violations) && !o.Unfair }
	runs := s.how.executor()
	pool := runs.StartTrials(ctx, s.replay.Result)
	defer pool.Close()
	events := uint64(0)
	for o := range pool.Run(configs, recurs) {
		if err := fatal(ctx, o.Err); err != nil {
			return err
		}
		if o.Err != nil {
			continue
		}
		s.nearby++
		if recurs(o) {
			s.found, s.renewal = o.Result(), fmt.Sprintf("run %d of a search near its faults fails", s.nearby)
			if o.Config.Plan == nil {
				s.renewal = fmt.Sprintf("run %d of a search with other faults fails", s.nearby)
			}
			return nil
		}
		if o.Verdict == checkers.Holds {
			s.held++
		}
		events += o.Work
		if events >= b.events {
			break
		}
		s.showProgress()
	}
	return ctx.Err()
}

// coversFile reports whether the search has tested what the saved run itself no longer does. Each name must occur today,
// or others have been tried in its place, and each fault without a name must have had an effect.
func (s *search) coversFile() bool {
	if s.Mistake != "" || s.lacksCgo() || s.needsItsPlatform(s.replay) {
		return false
	}
	if s.guesses > 0 { // the list is the test, and says by itself if its steps no longer apply
		return true
	}
	if s.held <= s.nearby/2 {
		return false
	}
	for _, old := range s.gone {
		if old.of != ofSite && len(s.survey.successors(old)) == 0 { // a fix may remove a site, or the life that had it
			return false
		}
	}
	return !slices.ContainsFunc(s.replay.Result.NotInjected(), func(e faults.Entry) bool {
		return lacksNames(e) && !s.survey.injected[faults.KindOf(e.Fault)]
	})
}
