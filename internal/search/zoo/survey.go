package zoo

import (
	"context"
	"errors"
	"slices"
	"time"

	"seedbed.example/internal/search/explore"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
)

// A Survey describes how to hunt for a mistake: several times, each time from
// another first seed. The correct version then runs over the same seeds.
type Survey struct {
	Starts      int           // hunts for each mistake
	Limit       time.Duration // real time for all hunts for one mistake; 0 means no limit
	CorrectRuns uint64        // minimum number of runs of the correct version
	Shrinks     int           // failing runs to shrink for each mistake

	// Hunt configures each hunt, except for the scenario, the mistake and the number of seeds. From is the first seed of the first one.
	Hunt explore.Hunt

	Strategy string // one of [explore.Strategies]; "" means the default
	MaxRuns  uint64 // runs after which a hunt stops, at most [SeedDistance]; 0 means SeedDistance
	Workers  int    // runs at a time; 0 means one for each core

	// Progress, if not nil, is called after every run with the current activity
	// and its state.
	Progress func(doing string, r *explore.Report)
}

// SeedDistance is the distance between the first seeds of two hunts for the
// same mistake.
const SeedDistance = 1_000_000

// Find hunts for one mistake of a scenario, or for whatever is wrong with it if the mistake has no ID. If ctx
// ends early, Find returns the results so far together with ctx's error.
func (s Survey) Find(ctx context.Context, scenario *scenarios.Scenario, m mistake.Mistake) (*Finding, error) {
	f := &Finding{Mistake: m, Scenario: scenario.ID, Runs: []uint64{}, Seconds: []float64{}, Detections: make(map[string]int)}
	failing, err := s.huntMistake(ctx, scenario, f)
	if err == nil && m.ID != "" {
		err = s.runCorrect(ctx, scenario, f)
	}
	if err == nil {
		err = s.shrink(ctx, scenario, f, failing)
	}
	return f, errors.Join(err, ctx.Err())
}

func (s Survey) maxRuns() uint64 {
	if s.MaxRuns == 0 {
		return SeedDistance
	}
	return min(s.MaxRuns, SeedDistance)
}

func (s Survey) hunt(scenario *scenarios.Scenario, config scenarios.Config, from, runs uint64, doing string) explore.Hunt {
	h := s.Hunt
	h.Scenario, h.Config, h.From, h.Seeds, h.Strategy, h.Workers = scenario, config, from, runs, s.Strategy, s.Workers
	if s.Progress != nil {
		h.Progress = func(r *explore.Report) { s.Progress(doing, r) }
	}
	return h
}

// huntMistake hunts for the mistake from each start and returns the first
// failing run of each hunt.
func (s Survey) huntMistake(ctx context.Context, scenario *scenarios.Scenario, f *Finding) (failing []scenarios.Config, err error) {
	limited := ctx
	if s.Limit > 0 {
		var stop context.CancelFunc
		limited, stop = context.WithTimeout(ctx, s.Limit)
		defer stop()
	}
	for start := range uint64(s.Starts) {
		config := s.Hunt.Config
		config.Mistake = f.ID
		hunt := s.hunt(scenario, config, s.Hunt.From+start*SeedDistance, s.maxRuns(), "hunting "+f.ID)
		report, err := hunt.Run(limited)
		if err != nil {
			return nil, err
		}
		f.add(report)
		if len(report.Failures) > 0 {
			failing = append(failing, report.Failures[0].Config())
		}
		if limited.Err() != nil {
			break
		}
	}
	slices.Sort(f.Runs)
	slices.Sort(f.Seconds)
	return failing, nil
}

// runCorrect runs the correct version, with the parameters that the mistake
// needs, over the seeds of each hunt, and over more seeds if CorrectRuns asks
// for them.
func (s Survey) runCorrect(ctx context.Context, scenario *scenarios.Scenario, f *Finding) error {
	config := scenarios.Config{Parameters: make(map[string]string)}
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
		hunt := s.hunt(scenario, config, s.Hunt.From+start*SeedDistance, min(runs, SeedDistance), "the correct version for "+f.ID)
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
func (s Survey) shrink(ctx context.Context, scenario *scenarios.Scenario, f *Finding, failing []scenarios.Config) error {
	for _, config := range failing[:min(s.Shrinks, len(failing))] {
		shrunk, err := explore.Shrink{Scenario: scenario, Workers: s.Workers, Ignore: s.Hunt.Ignore}.Run(ctx, config)
		if err != nil || ctx.Err() != nil {
			return err
		}
		f.Shrunk = append(f.Shrunk, shrunk.After)
	}
	slices.SortFunc(f.Shrunk, func(a, b explore.Size) int {
		if a.Faults != b.Faults {
			return a.Faults - b.Faults
		}
		return a.Operations - b.Operations
	})
	return nil
}
