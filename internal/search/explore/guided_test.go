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
