package explore_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
)

// alternation counts how often another node than the last one starts.
type alternation struct {
	count uint64
	last  sim.NodeID
}

// alternating is a node that takes part in an alternation, and publishes the
// count as its state if reports is set.
type alternating struct {
	*alternation
	reports bool
}

func (n *alternating) Start(env sim.Env) {
	if n.last != env.ID() {
		n.count, n.last = n.count+1, env.ID()
	}
}

func (n *alternating) Receive(sim.NodeID, sim.Message) {}

func (n *alternating) State() sim.State {
	if !n.reports {
		return sim.State{}
	}
	return sim.State{Own: n.count}
}

// alternations is a scenario that fails when the count reaches limit.
func alternations(limit uint64, reports bool) *runner.Scenario {
	return &runner.Scenario{
		ID:         "alternations",
		Parameters: []runner.Parameter{runner.Nodes(2, 2, 2), runner.Faults("crash")},
		Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
			a := &alternation{}
			for range 2 {
				w.AddNode("node", func() sim.Node { return &alternating{a, reports} })
			}
			for at := range 100 {
				w.At(time.Duration(at)*10*time.Millisecond, func() {
					if a.count >= limit {
						w.Violate("limit", "", "the count is %d", a.count)
					}
				})
			}
			return runner.Setup{Span: time.Second}
		},
	}
}

// Random runs hardly ever reach the limit. A guided search reaches it step by
// step, but only if nodes report their states.
func TestGuidedSearchReachesDeepStates(t *testing.T) {
	runsUntilFailure := func(strategy string, reports bool) uint64 {
		report := run(t, explore.Hunt{Scenario: alternations(22, reports), Strategy: strategy, Seeds: 4000})
		if len(report.Failures) == 0 {
			return 0
		}
		return report.Runs
	}
	if runs := runsUntilFailure("", true); runs != 0 {
		t.Errorf("seeds reach the limit after %d runs: it is too low for this test", runs)
	}
	if runs := runsUntilFailure("guided", false); runs != 0 {
		t.Errorf("a guided search without states reaches the limit after %d runs", runs)
	}
	if runsUntilFailure("guided", true) == 0 {
		t.Error("a guided search does not reach the limit")
	}
}

func TestGuidedSearchCountsStatesAndKeptRuns(t *testing.T) {
	report := run(t, explore.Hunt{Scenario: alternations(1000, true), Strategy: "guided", Seeds: 200})
	states, kept := report.Figures[0], report.Figures[1]
	if states.Name != "states seen" || kept.Name != "runs kept" || kept.Value < 2 || kept.Value > states.Value || states.Value < 10 || states.Value > 10_000 {
		t.Errorf("figures %v", report.Figures)
	}
	without := run(t, explore.Hunt{Scenario: coin(nil), Strategy: "guided", Seeds: 100})
	if without.Figures[0].Value != 0 || without.Figures[1].Value != 0 {
		t.Errorf("nodes report no states: %v", without.Figures)
	}
}

func TestFirstGenerationOfGuidedSearchIsPlainSeeds(t *testing.T) {
	seeds, guided := smallRaft("", ""), smallRaft("guided", "")
	seeds.Seeds, guided.Seeds = 64, 64
	if diff := cmp.Diff(findingOf(run(t, seeds)), findingOf(run(t, guided))); diff != "" {
		t.Errorf("(-seeds +guided):\n%s", diff)
	}
}

// Without the number of servers, mutants would have invalid plans, which end the
// hunt with an error.
func TestGuidedSearchDoesNotNeedTheParameterNodes(t *testing.T) {
	scenario := alternations(1000, true)
	scenario.Parameters = []runner.Parameter{runner.Faults("chaos")}
	report := run(t, explore.Hunt{Scenario: scenario, Strategy: "guided", Seeds: 1500})
	if kept := report.Figures[1].Value; kept < 5 {
		t.Errorf("only %d runs were kept for mutation", kept)
	}
}
