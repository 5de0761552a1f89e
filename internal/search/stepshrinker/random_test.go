package stepshrinker_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/stepshrinker"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// An issuer draws an ID for each message and each tick, as the last number of the step that sets its timer.
type issuer struct {
	env    sim.Env
	timer  sim.Timer
	judge  func(n *issuer, repeated bool)
	used   map[uint64]bool
	ticks  int
	gotten int
}

func (n *issuer) Start(env sim.Env) {
	n.env, n.used = env, make(map[uint64]bool)
	n.timer = env.NewTimer(n.tick)
	n.issue()
}

func (n *issuer) tick() {
	n.ticks++
	n.issue()
}

func (n *issuer) Receive(sim.NodeID, sim.Message) {
	n.gotten++
	n.issue()
}

func (n *issuer) issue() {
	n.timer.Reset(100 * time.Millisecond)
	id := n.env.Rand("id").N(1 << 62)
	n.judge(n, n.used[id])
	n.used[id] = true
}

func issuing(judge func(n *issuer, repeated bool)) *runner.Scenario {
	return runner.New("issuing", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return &issuer{judge: judge} })
		client := func(c *runner.Client) { c.Each(func(int) { c.Send(server, "issue") }) }
		return runner.Setup{Faults: "network", Workload: runner.Workload{Client: client}}
	})
}

// The bug takes long, and a repeated ID has the same violation. A shrinker that can make IDs equal will do so.
func TestShrinkingNeverMakesIDsEqual(t *testing.T) {
	flawed := issuing(func(n *issuer, repeated bool) {
		n.env.Always("the ID is good", !repeated && (n.gotten < 6 || len(n.used) < 12))
	})
	fixed := issuing(func(n *issuer, repeated bool) { n.env.Always("the ID is good", !repeated) })
	for seed := range uint64(3) {
		shrunk, err := shrinker.Shrink{Scenario: flawed, Runs: 300}.Run(t.Context(), runner.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		listed := shrunk.Result.Listed()
		if listed == shrunk.Result {
			t.Fatalf("seed %d: the failure has no list", seed)
		}
		for _, r := range []*runner.Result{shrunk.Result, listed} {
			verdict := run(t, fixed, r.Config).Verdict
			if verdict != checkers.Holds {
				t.Errorf("seed %d: with the fix it is %s: %+v", seed, verdict, r.Config)
			}
		}
	}
}

func TestShrinkingAFileWithZerosGivesItRandomNumbers(t *testing.T) {
	flawed := issuing(func(n *issuer, _ bool) { n.env.Always("it is idle", n.ticks < 2) })
	withZeros := runner.Config{Plan: faults.Plan{}, Choices: choice.Mode{Benign: true}}
	shrunk, err := shrinker.Shrink{Scenario: flawed, Runs: 100}.Run(t.Context(), withZeros)
	if err != nil || !shrunk.Result.Config.Choices.IsCalm {
		t.Errorf("got %+v, %v", shrunk, err)
	}
}

func TestListKeepsTheSymptomOfItsPlan(t *testing.T) {
	// Without its ticks the list would be shorter, and would show the other bug.
	s := issuing(func(*issuer, bool) {})
	build := s.Build
	s.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		w.AfterEach(func() {
			n, up := w.Node(1).(*issuer)
			switch {
			case up && n.gotten == 5 && n.ticks == 0:
				w.Violate("ledger", "", "the server is overrun")
			case up && n.gotten == 5:
				w.Violate("ledger", "", "an order is missing")
			}
		})
		return build(w, values, mistake)
	}
	config := runner.Config{Plan: faults.Plan{}, Parameters: map[string]string{"clients": "1", "operations": "6"}}
	failed := run(t, s, config)
	want := shrinker.SymptomOf(&failed.Violations[0])
	got := shrinker.SymptomOf(&list(t, s, failed).Violations[0])
	if got != want {
		t.Errorf("the plan has %v, and the list %v", want, got)
	}
}

func TestListThatFailsOnlyAsATrialIsDropped(t *testing.T) {
	isTrial := func(list *steplist.List) bool { return list != nil && list.Trial != nil }
	shrink := stepshrinker.Shrink{
		Executor: executor.Executor{Scenario: flawedElection.scenario()},
		Fails:    func(r *runner.Result) bool { return r.Verdict == checkers.Violated && isTrial(r.Config.Steps) },
	}
	listed, err := shrink.From(t.Context(), flawedElection.fail(t))
	if listed != nil {
		t.Errorf("it has kept the list %v", listed.Config.Steps.Steps)
	}
	if err == nil {
		t.Error("it gives no reason")
	}
}
