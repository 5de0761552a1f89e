package judge_test

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
)

// searchOf returns the facts of enough runs to miss a situation, in a world that makes its calls when it is built.
func searchOf(t *testing.T, calls func(w *sim.World)) *judge.Facts {
	s := runner.New("calls", func(w *sim.World) runner.Setup {
		w.Serve("server", func(*sim.Process) {})
		calls(w)
		return runner.Setup{Faults: "calm"}
	})
	report, err := explore.Hunt{Scenario: s, Seeds: judge.CoverageRuns}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report.Facts()
}

func TestOptionalSituationNeedNotHold(t *testing.T) {
	facts := searchOf(t, func(w *sim.World) {
		w.Optional("false", "true", "not called")
		w.Sometimes("false", false)
		w.Sometimes("true", true)
	})
	verdict, why := facts.Verdict()
	notes := strings.Join(facts.NotTested(), "\n")
	if verdict != checkers.Holds || notes != `World.Optional "false", "not called", which no run has reached, as the world allows` {
		t.Errorf("got %s: %s, with the notes %q", verdict, why.Text, notes)
	}
	for name, want := range map[string]bool{"false": false, "true": false, "not called": false, "another one": true} {
		if facts.NeverCalled(name) != want {
			t.Errorf("NeverCalled(%q) is %v", name, !want)
		}
	}
}

func TestSituationIsOptionalOnlyInTheWorldThatSaysSo(t *testing.T) {
	facts := searchOf(t, func(w *sim.World) {
		if sim.Choose(w, "small", false, true) {
			w.Optional("a fast path")
		}
		w.Sometimes("a fast path", false)
	})
	expect(t, facts, checkers.Unknown, `Sometimes\("a fast path"\) was never true.*World.Optional`)
}
