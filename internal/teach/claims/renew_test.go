//go:build long || slow

package claims

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim/choice"
)

var rewrite = flag.Bool("rewrite", false, "renew the saved runs: see README.md")

// renew writes the file of a claim anew.
func renew(t *testing.T, name string, repro *store.Repro, scenario *runner.Scenario) {
	result, err := findRun(t.Context(), scenario, repro.Config(), stories[name])
	if err != nil {
		t.Fatalf("%v\nChange %s or its story.", err, pathOf(name))
	}
	renewed := store.NewRepro(result)
	renewed.Versions = store.Versions{} // so that the file does not depend on the machine
	if err := renewed.SaveAs(pathOf(name)); err != nil {
		t.Fatal(err)
	}
}

// findRun returns the given run if it shows a story. Otherwise it looks for one that does and is just as small: it has
// the same faults and operations, but the latencies and election timeouts of a seed.
func findRun(
	ctx context.Context, scenario *runner.Scenario, config runner.Config, story []statement,
) (*runner.Result, error) {
	result, failure := showsStory(ctx, scenario, config, story)
	if failure == nil {
		return result, nil
	}
	kept, err := choicesApartFromTiming(ctx, scenario, config)
	if err != nil {
		return nil, err
	}
	const seeds = 10_000
	config.Choices, config.Overrides = choice.Mode{}, kept
	for config.Seed = range seeds {
		result, err := showsStory(ctx, scenario, config, story)
		if err == nil {
			return result, nil
		}
	}
	return nil, fmt.Errorf("%w; nor do %d runs with another timing", failure, seeds)
}

// choicesApartFromTiming returns the answers to the choices of a run, including the benign ones, that are not about
// latencies or election timeouts.
func choicesApartFromTiming(
	ctx context.Context, scenario *runner.Scenario, config runner.Config,
) ([]choice.Override, error) {
	config.Decisions = new(choicelog.Recorder)
	if _, err := scenario.Run(ctx, config); err != nil {
		return nil, err
	}
	var kept []choice.Override
	for _, d := range config.Decisions.Decisions() {
		timing := strings.HasSuffix(d.Domain, " latency") || strings.HasSuffix(d.Subject, " election timeout")
		if !timing {
			kept = append(kept, choice.Override{Key: d.Key, Value: d.Value})
		}
	}
	return kept, nil
}

// Without its one override, another server times out first in this run, as it might after a change of Raft.
func TestRenewalFindsAnotherTiming(t *testing.T) {
	const name = "claim:power-failure"
	repro, scenario := open(t, name)
	config := repro.Config()
	config.Choices, config.Overrides = choice.Mode{Benign: true}, nil
	if _, err := showsStory(t.Context(), scenario, config, stories[name]); err == nil {
		t.Fatal("the run shows its story without its choices")
	}
	result, err := findRun(t.Context(), scenario, config, stories[name])
	if err != nil {
		t.Fatal(err)
	}
	if len(result.Plan) != len(repro.Plan) || result.Operations != 0 {
		t.Errorf("the run has the faults %v and %d operations, want those of the saved one",
			result.Plan, result.Operations)
	}
}
