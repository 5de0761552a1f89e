//go:build long || slow

package claims

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

func open(t *testing.T, name string) (*store.Repro, *runner.Scenario) {
	t.Helper()
	repro, err := Open(name)
	if err != nil {
		t.Fatal(err)
	}
	scenario, err := bundled.Find(repro.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	return repro, scenario
}

func TestRunsShowWhatThePageSays(t *testing.T) {
	for _, name := range Names() {
		t.Run(strings.TrimPrefix(name, Prefix), func(t *testing.T) {
			repro, scenario := open(t, name)
			if *rewrite {
				renew(t, name, repro, scenario)
				return
			}
			result, err := showsStory(t.Context(), scenario, repro.Config(), stories[name])
			if err != nil {
				t.Fatal(err)
			}
			if result.Hash != repro.TraceHash {
				t.Error("the story is true, but the run is not the saved one; if that is intended, use -rewrite")
			}
		})
	}
}

// showsStory makes a run. It returns an error unless the run fails as a story says, needs each of its faults for that,
// and holds without its mistake.
func showsStory(
	ctx context.Context, scenario *runner.Scenario, config runner.Config, story []statement,
) (*runner.Result, error) {
	recorded, err := record(ctx, scenario, config)
	if err != nil {
		return nil, err
	}
	if recorded.Verdict != checkers.Violated {
		return nil, fmt.Errorf("the verdict is %q", recorded.Verdict)
	}
	if err := verify(recorded, story); err != nil {
		return nil, err
	}

	correct := config
	correct.Mistake = ""
	if err := holds(ctx, scenario, correct); err != nil {
		return nil, fmt.Errorf("without the mistake: %w", err)
	}
	for i, entry := range config.Plan {
		smaller := config
		smaller.Plan = slices.Delete(slices.Clone(config.Plan), i, i+1)
		if err := holds(ctx, scenario, smaller); err != nil {
			return nil, fmt.Errorf("without the fault %q: %w", entry, err)
		}
	}
	// A violation of the recorded run would describe operations as JSON.
	return scenario.Run(ctx, config)
}

func holds(ctx context.Context, scenario *runner.Scenario, config runner.Config) error {
	result, err := scenario.Run(ctx, config)
	if err != nil {
		return err
	}
	if result.Verdict != checkers.Holds {
		return fmt.Errorf("the verdict is %q: %s%v", result.Verdict, result.Reason, result.Violations)
	}
	return nil
}

// The page says that the run of figure 8 without its mistake is step (e) of the figure.
func TestFigure8WithoutTheMistake(t *testing.T) {
	repro, scenario := open(t, "claim:figure-8")
	config := repro.Config()
	config.Mistake = ""
	recorded, err := record(t.Context(), scenario, config)
	if err != nil {
		t.Fatal(err)
	}
	stepE := all(
		leads(1, 4), crashAt(1, "entries committed, before they are applied"),
		logs("1 2 4", "1 2 4", "1 2 4", "1", "1 3"),
		never(becomes(5, "Leads=true")),
	)
	if err := stepE(newReading(recorded)); err != nil {
		t.Error(err)
	}
}

func TestEachRunHasAStory(t *testing.T) {
	told := slices.Sorted(maps.Keys(stories))
	if !slices.Equal(told, Names()) {
		t.Errorf("there are stories for %q, and runs for %q", told, Names())
	}
}

// A story that fits another run would not notice if its own were replaced.
func TestNoStoryFitsAnotherRun(t *testing.T) {
	for _, name := range Names() {
		repro, scenario := open(t, name)
		for _, mistake := range []string{repro.Mistake, ""} {
			config := repro.Config()
			config.Mistake = mistake
			recorded, err := record(t.Context(), scenario, config)
			if err != nil {
				t.Fatal(err)
			}
			for other, story := range stories {
				own := other == name && mistake != ""
				if !own && verify(recorded, story) == nil {
					t.Errorf("the story of %s fits the run of %s with the mistake %q", other, name, mistake)
				}
			}
		}
	}
}

func TestUnknownNames(t *testing.T) {
	for _, name := range []string{"claim:", "claim:figure-9", "figure-8", "claim:../runs/figure-8"} {
		_, err := Open(name)
		var unknown *runner.UnknownError
		if !errors.As(err, &unknown) || !slices.Contains(unknown.Known, "claim:figure-8") {
			t.Errorf("%s: the error is %v, want one with the known names", name, err)
		}
	}
}
