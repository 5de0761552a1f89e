package explore_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/strategy"
	"seedbed.example/sim"
)

// letter is the only message of the scenario letters.
type letter struct{ number int }

// sender is both nodes of the scenario letters. Node 1 sends three letters and,
// if the first has not been answered by then, a fourth. Its last letter is in
// flight when the run ends.
type sender struct {
	env      sim.Env
	answered bool
}

func (s *sender) Start(env sim.Env) {
	if s.env = env; env.ID() != 1 {
		return
	}
	for i := range 3 {
		env.After(time.Duration(i+1)*100*time.Millisecond, func() { env.Send(2, letter{i}) })
	}
	env.After(350*time.Millisecond, func() {
		if !s.answered {
			env.Send(2, letter{3})
		}
	})
	env.After(time.Second-time.Nanosecond, func() { env.Send(2, letter{4}) })
}

func (s *sender) Receive(from sim.NodeID, m sim.Message) {
	if s.answered = true; s.env.ID() == 2 && m.(letter).number == 0 {
		s.env.Send(from, letter{0})
	}
}

// letters is a scenario without parameters in which every run fails, so that a
// report lists all runs.
func letters() *runner.Scenario {
	return &runner.Scenario{
		ID: "letters",
		Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
			w.AddNode("node 1", func() sim.Node { return &sender{} })
			w.AddNode("node 2", func() sim.Node { return &sender{} })
			return runner.Setup{Span: time.Second, Check: func() (checkers.Verdict, []checkers.Violation) {
				return checkers.Violated, []checkers.Violation{{Checker: "all"}}
			}}
		},
	}
}

// describe lists the deviations of a run.
func describe(config runner.Config) string {
	var words []string
	for _, o := range config.Overrides {
		words = append(words, fmt.Sprint(o.Domain, " ", o.Subject, " ", o.Index, "=", o.Value))
	}
	for _, e := range config.Plan {
		if _, point := e.Fault.(faults.Point); point {
			words = append(words, e.Fault.String())
		}
	}
	return strings.Join(words, "; ")
}

// exhaust makes an exhaustive search. It returns the deviations of each run, and
// the report.
func exhaust(t *testing.T, depth int, domains ...string) (runs []string, report *explore.Report) {
	t.Helper()
	report = run(t, explore.Hunt{Scenario: letters(), Strategy: "exhaustive", Depth: depth, Domains: domains, Seeds: 10_000, KeepGoing: true})
	for _, f := range report.Failures {
		if f.Choices.Benign {
			runs = append(runs, describe(f.Config()))
		}
	}
	return runs, report
}

func TestExhaustiveSearchMakesEachSetOfDeviationsOnce(t *testing.T) {
	const first, answer = "network loss 1->2 letter 0=999999", "network loss 2->1 letter 0=999999"
	letter := func(i int) string { return fmt.Sprintf("network loss 1->2 letter %d=999999", i) }
	got, report := exhaust(t, 2, "network loss")
	want := []string{
		"",
		first, answer, letter(1), letter(2), letter(3), // letter(3) is the one in flight at the end
		// Without the first letter or its answer, there is a fourth letter.
		first + "; " + letter(1), first + "; " + letter(2), first + "; " + letter(3), first + "; " + letter(4),
		answer + "; " + letter(1), answer + "; " + letter(2), answer + "; " + letter(3), answer + "; " + letter(4),
		letter(1) + "; " + letter(2), letter(1) + "; " + letter(3),
		letter(2) + "; " + letter(3),
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +made):\n%s", diff)
	}
	if diff := cmp.Diff([]strategy.Figure{{Name: "complete up to depth", Value: 2}, {Name: "duplicate runs"}, {Name: "network loss", Value: 5}}, report.Figures); diff != "" {
		t.Errorf("figures (-want +got):\n%s", diff)
	}
}

// All delays of a letter beyond the end of the run give the same trace.
func TestExhaustiveSearchDoesNotExtendDuplicates(t *testing.T) {
	runs, report := exhaust(t, 2, "network delay")
	duplicates := report.Figures[1]
	if duplicates.Value == 0 {
		t.Fatal("there are no duplicates")
	}
	hashes := make(map[sim.Hash]int)
	want := uint64(0)
	for _, f := range report.Failures[1:] {
		if hashes[f.Hash]++; hashes[f.Hash] > 1 {
			want++
		}
	}
	if duplicates.Value != want {
		t.Errorf("%d duplicates, want %d, among %d runs:\n%s", duplicates.Value, want, len(runs), strings.Join(runs, "\n"))
	}
}

// The trace hash does not cover the contents of messages. If random numbers
// deviate, runs with equal hashes may differ.
func TestExhaustiveSearchExtendsAllRunsIfContentsMayDiffer(t *testing.T) {
	_, report := exhaust(t, 1, "network delay", "rand")
	want := []strategy.Figure{{Name: "complete up to depth", Value: 1}, {Name: "duplicate runs"}, {Name: "network delay", Value: 5}, {Name: "rand"}}
	if diff := cmp.Diff(want, report.Figures); diff != "" {
		t.Errorf("figures (-want +got):\n%s", diff)
	}
}

func TestExhaustiveSearchCrashesServersAfterEachMessage(t *testing.T) {
	got, _ := exhaust(t, 1, strategy.CrashDomain)
	want := []string{
		"",
		"crash node 1 for 100ms when node 1 sends its 1st letter",
		"crash node 2 for 100ms when node 2 sends its 1st letter",
		"crash node 1 for 100ms when node 1 sends its 2nd letter",
		"crash node 1 for 100ms when node 1 sends its 3rd letter",
		"crash node 1 for 100ms when node 1 sends its 4th letter",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +made):\n%s", diff)
	}
}

func TestIncompleteExhaustiveSearchReportsItsCompleteDepth(t *testing.T) {
	hunt := explore.Hunt{Scenario: letters(), Strategy: "exhaustive", Depth: 2, Domains: []string{"network loss"}, Seeds: 9, KeepGoing: true}
	report := run(t, hunt)
	if complete := report.Figures[0]; report.Runs != 9 || complete.Value != 1 {
		t.Errorf("after %d runs it is complete up to depth %d, want 9 runs and depth 1", report.Runs, complete.Value)
	}
}

func TestExhaustiveSearchKeepsRandomNumbersOfFirstSeed(t *testing.T) {
	bad := failingSeeds(t, 1)[0]
	for seed, want := range map[uint64]int{bad: 2, bad + 1: 0} {
		report := run(t, explore.Hunt{Scenario: coin(nil), Strategy: "exhaustive", From: seed, Seeds: 10, KeepGoing: true})
		if report.Runs != 2 || len(report.Failures) != want {
			t.Errorf("seed %d: %d of %d runs failed, want %d of 2: the run of the seed and the benign run", seed, len(report.Failures), report.Runs, want)
		}
	}
}
