package replayer

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/feature"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// A search looks for the failure of a saved run that holds today.
type search struct {
	savedRun
	how    Options
	replay *Replay // of the saved run
	near   *neighborhood
	survey *survey
	names  renamer

	searched
	fix     *store.Fix        // that has shortened it, or nil
	found   *scenarios.Result // the run that has the failure, or nil
	renewal string            // how it was found
}

func (r savedRun) newSearch(how Options, replay *Replay) *search {
	s := &search{savedRun: r, how: how, replay: replay}
	s.near = newNeighborhood(how.Scenario, r.Repro, replay.Result.Servers)
	s.survey = newSurvey(how.executor(), namesIn(s.near.saved))
	s.measured = r.Search
	return s
}

func (s *search) run(ctx context.Context) error {
	b, trusted := s.budgetAfterFix()
	if trusted {
		s.fix = s.how.Fix
		return s.hunt(ctx, b)
	}
	if s.replay.Stale {
		err := s.followRenames(ctx)
		if err != nil || s.found != nil {
			return err
		}
	}
	s.near.renamed = len(s.gone) > 0
	b = s.budget(isCostly(s.replay.Result), s.near.renamed)
	if b.wide {
		if err := s.widen(ctx); err != nil {
			return err
		}
	}
	return s.hunt(ctx, b)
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
	s.names.recurs = func(r *scenarios.Result) bool { return s.recursIn(r.Violations, s.how.Ignore) }
	s.names.fit(ctx)
	s.gone = s.survey.gone(s.near.saved)
	s.found, s.renewal = s.names.found, "it has the same violation with "+s.names.describe()
	return s.names.err
}

// surveyRuns returns runs that show many names. Some of those occur only under faults.
func (s *search) surveyRuns(seeds int) []scenarios.Config {
	saved := s.near.saved
	saved.Plan = append(faults.Plan{}, s.replay.Result.Plan...) // without what the world refuses
	configs := []scenarios.Config{saved}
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

// widen adds the original run to the neighborhood, as far as today's Setup allows its faults.
func (s *search) widen(ctx context.Context) error {
	// A file without a measurement is most likely from an old release, and its seed still gives the original run there.
	config := s.near.larger
	config.Plan, config.SearchVersion = nil, feature.FirstSearch
	drawn, err := s.survey.run(ctx, config)
	if err != nil {
		return fatal(ctx, err)
	}
	original := store.OriginalOf(drawn)
	if s.Search != nil && s.Search.Original != nil {
		original = s.Search.Original
	}
	s.near.widen(s.how.Scenario, original)

	// The user may have ruled out faults since then that the system does not promise to survive.
	config = s.near.original
	id := cmp.Or(s.how.Profile, s.survey.profile, config.Parameters["faults"], "mix")
	if config.Parameters["faults"] != "" {
		config = runspec.WithParameter(config, "faults", id)
	}
	profile, _ := faults.FindProfile(id)
	allowed := profile.Allowance(friend.Of(drawn).Shape())
	config = s.names.best.apply(config)
	config.Plan = slices.DeleteFunc(slices.Clone(config.Plan), func(e faults.Entry) bool {
		return !allowed.Allows(e.Fault)
	})
	s.near.original = config
	return nil
}

// hunt makes runs of the neighborhood until one has the failure.
func (s *search) hunt(ctx context.Context, b budget) error {
	if b.runs == 0 {
		return nil
	}
	configs := func(yield func(scenarios.Config) bool) {
		for run := range b.runs {
			config := s.names.guess(run).apply(s.near.config(run))
			if !yield(config) {
				return
			}
		}
	}
	recurs := func(o *executor.Outcome) bool { return s.recursIn(o.Violations, s.how.Ignore) }
	runs := s.how.executor()
	runs.Scenario = afterBuild(runs.Scenario, attachWorld)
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
		s.runs++
		if recurs(o) && !restsOnZeros(pool, o.Config, o.Violations[0]) {
			s.found, s.renewal = o.Result(), fmt.Sprintf("run %d of a hunt near its plan has the same violation", s.runs)
			if o.Config.Plan == nil {
				s.renewal = fmt.Sprintf("run %d of a hunt, with other faults, has the same violation", s.runs)
			}
			return nil
		}
		if o.Verdict == checkers.Holds {
			s.held++
		}
		events += o.Counts.Events
		if events >= b.events {
			break
		}
		if s.how.Progress != nil {
			s.how.Progress(s.runs, b.runs)
		}
	}
	return ctx.Err()
}

// coversFile reports whether the search has tested what the saved run itself no longer does. Each name must occur today,
// or others have been tried in its place, and each fault without a name must have had an effect.
func (s *search) coversFile() bool {
	if s.Mistake != "" || s.lacksCgo() || s.needsItsPlatform(s.replay) || s.held <= s.runs/2 {
		return false
	}
	for _, old := range s.gone {
		if len(s.survey.successors(old)) == 0 {
			return false
		}
	}
	return !slices.ContainsFunc(s.replay.Result.NotInjected(), func(e faults.Entry) bool {
		names := namesIn(scenarios.Config{Plan: faults.Plan{e}})
		return len(names) == 0 && !s.survey.injected[faults.KindOf(e.Fault)]
	})
}
