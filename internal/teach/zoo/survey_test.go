package zoo_test

import (
	"context"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/zoo"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

// dice is a scenario in which the mistake dice.loaded makes one run in ten
// fail, and dice.hidden makes none fail. The correct version of a run ends with
// the verdict correct.
func dice(correct checkers.Verdict) *runner.Scenario {
	return &runner.Scenario{
		ID: "dice", Parameters: []runner.Parameter{runner.Int("sides", "of the die", 1000, 1, 1_000_000)},
		Mistakes: []mistake.Mistake{
			{ID: "dice.loaded", Needs: []mistake.Setting{{Parameter: "sides", Value: "10"}}},
			{ID: "dice.hidden"},
		},
		Build: func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			mayFail := mistake == "dice.loaded" || correct == checkers.Violated
			w.Go("player", func(p *sim.Process) {
				thrown := p.Rand("die").N(uint64(values.Int("sides")))
				p.Always("nobody throws the highest number", !mayFail || thrown < 9)
			})
			return runner.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
				if mistake == "" && correct == checkers.Unknown {
					return checkers.Unknown, nil
				}
				return checkers.Holds, nil
			}}
		},
	}
}

func find(t *testing.T, s zoo.Survey, scenario *runner.Scenario, id string) *zoo.Finding {
	t.Helper()
	m, _ := scenario.Mistake(id)
	f, err := s.Find(context.Background(), scenario, m)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestMistakeIsFoundAndCorrectVersionHolds(t *testing.T) {
	f := find(t, zoo.Survey{Starts: 20, Shrinks: 2}, dice(checkers.Holds), "dice.loaded")
	if median, _, found := f.Quartile(2); !found || median < 3 || median > 15 {
		t.Errorf("median %d (found: %v); one run in ten should fail", median, found)
	}
	if f.Hunts != 20 || len(f.Runs) != 20 || f.CorrectRuns != f.TotalRuns() || f.CorrectFailures != 0 || len(f.Shrunk) != 2 || f.Verdict() != checkers.Holds {
		t.Errorf("got %+v", f)
	}
	if diff := cmp.Diff([]string{"always"}, f.DetectedBy()); diff != "" {
		t.Error(diff)
	}
}

func TestFailureOfCorrectVersionIsAViolation(t *testing.T) {
	f := find(t, zoo.Survey{Starts: 1, CorrectRuns: 200}, dice(checkers.Violated), "dice.loaded")
	if f.CorrectRuns != 200 || f.CorrectFailures < 5 || f.Verdict() != checkers.Violated {
		t.Errorf("got %+v", f)
	}
}

func TestUndecidedRunOfCorrectVersionMakesTheVerdictUnknown(t *testing.T) {
	f := find(t, zoo.Survey{Starts: 1, CorrectRuns: 30}, dice(checkers.Unknown), "dice.loaded")
	if f.Missed() || f.CorrectFailures != 0 || f.CorrectUnknown != 30 || f.Verdict() != checkers.Unknown {
		t.Errorf("got %+v with verdict %s, want 30 undecided runs and the verdict unknown", f, f.Verdict())
	}
}

func TestMissedMistakeMakesTheVerdictUnknown(t *testing.T) {
	f := find(t, zoo.Survey{Starts: 3, MaxRuns: 50}, dice(checkers.Holds), "dice.hidden")
	if !f.Missed() || f.Runs == nil || f.TotalRuns() != 150 || f.GaveUp != 50 || f.Verdict() != checkers.Unknown {
		t.Errorf("got %+v", f)
	}
}

func TestInterruptedSurveyReturnsTheHuntsSoFar(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	survey := zoo.Survey{Starts: 1000, Progress: func(_ string, r *explore.Report) {
		if r.From >= 3*explore.SeedDistance {
			cancel()
		}
	}}
	scenario := dice(checkers.Holds)
	f, err := survey.Find(ctx, scenario, scenario.Mistakes[0])
	if !errors.Is(err, context.Canceled) || f == nil || f.Hunts < 3 || f.Hunts > 5 {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestInterruptedSurveyReportsFailuresOfTheCorrectVersion(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	scenario := dice(checkers.Violated)
	survey := zoo.Survey{Starts: 1, CorrectRuns: 1_000_000, Progress: func(_ string, r *explore.Report) {
		if r.Runs > 100 {
			cancel()
		}
	}}
	f, err := survey.Find(ctx, scenario, scenario.Mistakes[0])
	if !errors.Is(err, context.Canceled) || f.CorrectRuns <= 100 || f.CorrectFailures == 0 || f.Verdict() != checkers.Violated {
		t.Errorf("got %+v, %v", f, err)
	}
}

// A hunt that the limit ends before its first run has no seeds for the correct
// version.
func TestLimitMayEndBeforeTheFirstRun(t *testing.T) {
	f := find(t, zoo.Survey{Starts: 3, Limit: 1}, dice(checkers.Holds), "dice.hidden")
	if !f.Missed() || f.Hunts != 1 || f.CorrectRuns != f.TotalRuns() {
		t.Errorf("got %+v", f)
	}
}

func TestMostFrequentCheckerIsListedFirst(t *testing.T) {
	f := zoo.Finding{Detections: map[string]int{"never": 1, "always": 1, "liveness": 3, "invariants": 4}}
	if diff := cmp.Diff([]string{"invariants", "liveness", "always", "never"}, f.DetectedBy()); diff != "" {
		t.Error(diff)
	}
}
