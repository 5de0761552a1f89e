package zoo

import (
	"context"
	"errors"
	"slices"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/protocols/mistake"
)

// A Survey describes how to hunt for a mistake: several times, each time from
// another first seed. The correct version then runs over the same seeds.
type Survey struct {
	Starts      int           // hunts for each mistake
	Limit       time.Duration // real time for all hunts for one mistake; 0 means no limit
	CorrectRuns uint64        // minimum number of runs of the correct version
	Shrinks     int           // failing runs to shrink for each mistake

	Strategy string // one of [strategy.All]; "" means the default
	MaxRuns  uint64 // runs after which a hunt stops, at most [explore.SeedDistance]; 0 means that
	Workers  int    // runs at a time; 0 means one for each core

	// Progress, if not nil, is called after every run with the current activity
	// and its state.
	Progress func(doing string, r *explore.Report)
}

// Find hunts for one mistake of a scenario. If ctx
// ends early, Find returns the results so far together with ctx's error.
func (s Survey) Find(ctx context.Context, scenario *runner.Scenario, m mistake.Mistake) (*Finding, error) {
	f := &Finding{Mistake: m, Scenario: scenario.ID, Detections: make(map[string]int)}
	failing, err := s.huntMistake(ctx, scenario, f)
	if err == nil {
		err = s.runCorrect(ctx, scenario, f)
	}
	if err == nil {
		err = s.shrink(ctx, scenario, f, failing)
	}
	return f, errors.Join(err, ctx.Err())
}

func (s Survey) hunt(scenario *runner.Scenario, config runner.Config, from, runs uint64, doing string) explore.Hunt {
	config.Mixed = true
	h := explore.Hunt{
		Scenario: scenario, Config: config, From: from, Seeds: runs, Strategy: s.Strategy, Workers: s.Workers,
	}
	if s.Progress != nil {
		h.Progress = func(r *explore.Report) { s.Progress(doing, r) }
	}
	return h
}

// huntMistake hunts for the mistake from each start and returns the first
// failing run of each hunt.
func (s Survey) huntMistake(ctx context.Context, scenario *runner.Scenario, f *Finding) (failing []runner.Config, err error) {
	limited := ctx
	if s.Limit > 0 {
		var stop context.CancelFunc
		limited, stop = context.WithTimeout(ctx, s.Limit)
		defer stop()
	}
	hunt := s.hunt(scenario, runner.Config{Mistake: f.ID}, 0, s.MaxRuns, "hunting "+f.ID)
	f.Effort, err = hunt.Measure(limited, s.Starts, func(r *explore.Report) {
		f.huntRuns = append(f.huntRuns, r.Runs)
		if len(r.Failures) > 0 {
			f.Detections[r.Failures[0].Violations[0].Checker]++
			failing = append(failing, r.Failures[0].Config())
		}
	})
	return failing, err
}

// runCorrect runs the correct version, with the parameters that the mistake
// needs, over the seeds of each hunt, and over more seeds if CorrectRuns asks
// for them.
func (s Survey) runCorrect(ctx context.Context, scenario *runner.Scenario, f *Finding) error {
	config := runner.Config{Parameters: make(map[string]string)}
	for _, need := range f.Needs {
		config.Parameters[need.Parameter] = need.Value
	}
	hunts := uint64(len(f.huntRuns))
	for start := uint64(0); start < hunts || f.CorrectRuns < s.CorrectRuns; start++ {
		runs := s.CorrectRuns - min(f.CorrectRuns, s.CorrectRuns)
		if start < hunts {
			runs = f.huntRuns[start]
		}
		if runs == 0 {
			continue // the time limit ended this hunt before its first run
		}
		hunt := s.hunt(scenario, config, start*explore.SeedDistance, min(runs, explore.SeedDistance),
			"the correct version for "+f.ID)
		hunt.KeepGoing = true
		report, err := hunt.Run(ctx)
		if err != nil {
			return err
		}
		f.CorrectRuns += report.Runs
		f.CorrectFailures += len(report.Failures)
		f.CorrectUnknown += len(report.Unknown)
		if ctx.Err() != nil {
			break // the failures so far still count
		}
	}
	return nil
}

// shrink shrinks the first failing runs and records their sizes.
func (s Survey) shrink(ctx context.Context, scenario *runner.Scenario, f *Finding, failing []runner.Config) error {
	for _, config := range failing[:min(s.Shrinks, len(failing))] {
		shrunk, err := shrinker.Shrink{Scenario: scenario, Workers: s.Workers, PlanOnly: true}.Run(ctx, config)
		if err != nil || ctx.Err() != nil {
			return err
		}
		f.Shrunk = append(f.Shrunk, shrunk.After)
	}
	slices.SortFunc(f.Shrunk, func(a, b shrinker.Size) int {
		if a.Faults != b.Faults {
			return a.Faults - b.Faults
		}
		return a.Operations - b.Operations
	})
	return nil
}
