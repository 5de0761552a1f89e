package explore

import (
	"context"
	"fmt"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/strategy"
)

// This file gives each stage of the pipeline its part of a hunt's description.

func (h *Hunt) search() (strategy.Search, error) {
	return strategy.Start(h.Strategy, strategy.Options{
		Scenario: h.Scenario, Config: h.Config, From: h.From, Seeds: h.Seeds,
		Depth: h.Depth, Domains: h.Domains, Corpus: h.Corpus,
	})
}

func (h *Hunt) executor() executor.Executor {
	return executor.Executor{
		Scenario: h.Scenario, Workers: h.Workers, StuckAfter: h.StuckAfter, Process: h.Process, Observe: h.Observe,
		Sabotage: h.Sabotage, Test: h.Test, Slow: h.Slow,
	}
}

// Shrink returns how the failures of the hunt are shrunk.
func (h *Hunt) Shrink() shrinker.Shrink {
	return shrinker.Shrink{
		Scenario: h.Scenario, Workers: h.Workers, StuckAfter: h.StuckAfter, Process: h.Process, Ignore: h.Ignore,
	}
}

// Replays returns how saved failures are run before the hunt.
func (h *Hunt) Replays() replayer.Options {
	return replayer.Options{
		Scenario: h.Scenario, Workers: h.Workers, StuckAfter: h.StuckAfter, Ignore: h.Ignore,
		Parameters: h.Config.Parameters, HasPlan: h.Config.Plan != nil,
	}
}

// Builds is [executor.Executor.Builds] for the world of the hunt.
func (h *Hunt) Builds(ctx context.Context) (string, error) {
	config := h.Config
	config.Seed = h.From
	return h.executor().Builds(ctx, config)
}

// First returns the configuration of the hunt's first run. If the hunt is [Hunt.Divisible], that is the run which
// every such hunt makes for the seed From.
func (h *Hunt) First() (runner.Config, error) {
	search, err := h.search()
	if err != nil {
		return runner.Config{}, err
	}
	runs := search.Generation()
	if runs != nil {
		for config := range runs {
			return config, nil
		}
	}
	return runner.Config{}, fmt.Errorf("the strategy %s has no run", h.Strategy)
}
