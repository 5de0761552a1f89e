package shrinker_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// counters is a scenario whose clients write random values. It violates the
// property "few" if 7 has been written twice while nodes 1 and 2 are down, and the
// property "none" if 9 has been written three times.
func counters() *runner.Scenario {
	return &runner.Scenario{
		ID: "counters",
		Parameters: []runner.Parameter{
			runner.Nodes(4, 2, 9), runner.Faults("crash"), runner.Size("clients", "", 3, 1, 9), runner.Size("operations", "", 40, 1, 100),
		},
		Build: func(w *sim.World, values runner.Values, _ string) runner.Setup {
			setup := runner.Setup{Span: 2 * time.Second}
			for i := range values.Int("nodes") {
				w.AddNode(fmt.Sprintf("node %d", i+1), func() sim.Node { return idle{} })
			}
			counts := make(map[uint64]int)
			for i := range values.Int("clients") {
				w.Go(fmt.Sprintf("client %d", i+1), func(p *sim.Process) {
					draw := p.Rand("operation")
					for range values.Int("operations") / values.Int("clients") {
						p.Sleep(20*time.Millisecond + p.Rand("pause").Between(0, 50*time.Millisecond))
						value := draw.N(12)
						if value == 0 {
							continue
						}
						p.Invoke(history.Input{F: history.Write, Value: fmt.Sprint(value)}).OK(history.Output{})
						counts[value]++
						switch {
						case counts[7] >= 2 && !w.Up(1) && !w.Up(2):
							w.Violate("count", "few", "two sevens while nodes 1 and 2 are down")
						case counts[9] >= 3:
							w.Violate("count", "none", "three nines")
						}
					}
				})
			}
			return setup
		},
	}
}

type idle struct{}

func (idle) Start(sim.Env)                   {}
func (idle) Receive(sim.NodeID, sim.Message) {}

// violating returns the runs among the first seeds that violate the property.
func violating(t *testing.T, s *runner.Scenario, kind string, seeds uint64) []runner.Config {
	t.Helper()
	var all []runner.Config
	for seed := range seeds {
		result, err := s.Run(t.Context(), runner.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		if len(result.Violations) > 0 && result.Violations[0].Kind == kind {
			all = append(all, runner.Config{Seed: seed})
		}
	}
	if len(all) < 3 {
		t.Fatalf("%d of %d seeds violate %q, want at least 3 for this test", len(all), seeds, kind)
	}
	if testing.Short() || !slow.Enabled {
		return all[:3]
	}
	return all
}

func shrunk(t *testing.T, shrink shrinker.Shrink, config runner.Config) *shrinker.Shrunk {
	t.Helper()
	s, err := shrink.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Smaller runs with a known failure don't show the new one.
func TestShrinkIgnoresOtherFailures(t *testing.T) {
	coins := runner.New("coins", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) {
			heads, draw := uint64(0), p.Rand("coin").Shrinkable()
			for range 20 {
				heads += draw.N(2)
			}
			w.Violate("heads", "", "%d", heads)
		})
		return runner.Setup{Faults: "calm"}
	})
	for pattern, want := range map[string]string{"^$": "0", ": [0-4]$": "5"} {
		s := shrunk(t, shrinker.Shrink{Scenario: coins, Ignore: regexp.MustCompile(pattern)}, runner.Config{Seed: 1})
		if got := s.Result.Violations[0].Message; !strings.HasSuffix(got, want) {
			t.Errorf("without %q: shrunk to %q, want %q", pattern, got, want)
		}
	}
}

func TestShrinkRemovesWhatIsNotNeeded(t *testing.T) {
	for _, config := range violating(t, counters(), "few", 150) {
		s := shrunk(t, shrinker.Shrink{Scenario: counters()}, config)
		r := s.Result
		if v := r.Violations[0]; v.Kind != "few" {
			t.Errorf("seed %d: the shrunk run violates %q", config.Seed, v.Kind)
		}
		// One crash of both nodes or one for each; two operations, and possibly a
		// third that delays them.
		if !s.Minimal || s.After.Faults > 2 || s.After.Operations > 3 || r.Values.Int("nodes") != 2 {
			t.Errorf("seed %d: %v, minimal: %v, with %v\n%v\n%v", config.Seed, s.After, s.Minimal, r.Values, r.Plan, r.Config.Overrides)
		}
	}
}

func TestShrinkKeepsTheViolatedProperty(t *testing.T) {
	for _, config := range violating(t, counters(), "none", 40) {
		s := shrunk(t, shrinker.Shrink{Scenario: counters()}, config)
		if v := s.Result.Violations[0]; v.Kind != "none" || s.After != (shrinker.Size{Nodes: s.After.Nodes, Operations: 3, Choices: 3}) {
			t.Errorf("seed %d: %q, %v", config.Seed, v.Kind, s.After)
		}
	}
}

// The crash can go only when the first choice has gone, and that only when the second has been lowered. Each pass
// tries these in the opposite order.
func TestShrinkRepeatsItsPasses(t *testing.T) {
	chain := runner.New("chain", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return idle{} })
		w.Go("client", func(p *sim.Process) {
			first, second := p.Rand("first").Shrinkable().N(1<<40), p.Rand("second").Shrinkable().N(1<<40)
			p.Sleep(time.Second)
			p.Never("chain", first > 0 && second > 0 && !w.Up(server) || first == 0 && second == 1)
		})
		return runner.Setup{Span: 2 * time.Second}
	})
	plan := faults.Plan{{At: time.Millisecond, For: 2 * time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	s := shrunk(t, shrinker.Shrink{Scenario: chain}, runner.Config{Seed: 1, Plan: plan})
	if !s.Minimal || s.After.Faults != 0 || s.After.Choices != 1 {
		t.Errorf("%v, minimal: %v; want only one choice", s.After, s.Minimal)
	}
}

// Clients that send with Each need no code of their own for this: each operation can be left
// out, and the others keep their random values.
func TestShrinkLeavesOutOperationsOfEach(t *testing.T) {
	lottery := runner.New("lottery", func(w *sim.World) runner.Setup {
		wins := 0
		return runner.Setup{Faults: "calm", Workload: runner.Workload{Client: func(c *runner.Client) {
			c.Each(func(i int) {
				ticket := c.Rand("ticket").N(10)
				c.Invoke(ticket).OK(nil)
				if i >= 10 && ticket == 7 {
					wins++
				}
				c.Never("two late wins", wins == 2)
			})
		}}}
	})
	for _, config := range violating(t, lottery, "two late wins", 10)[:3] {
		s := shrunk(t, shrinker.Shrink{Scenario: lottery}, config)
		if !s.Minimal || s.After.Operations != 2 {
			t.Errorf("seed %d: %v, minimal: %v, with %v\n%v", config.Seed, s.After, s.Minimal, s.Result.Values, s.Result.Config.Overrides)
		}
	}
}

// Only operations of Each can be left out. A client with a loop of its own makes them all, and the size says so.
func TestShrinkKeepsOperationsOfOwnLoops(t *testing.T) {
	loop := runner.New("loop", func(w *sim.World) runner.Setup {
		return runner.Setup{Faults: "calm", Workload: runner.Workload{Client: func(c *runner.Client) {
			for i := range 20 {
				c.Invoke(i).OK(nil)
			}
			c.Never("done", true)
		}}}
	})
	if s := shrunk(t, shrinker.Shrink{Scenario: loop}, runner.Config{}); s.After.Operations != 20 || s.Before.Operations%20 != 0 {
		t.Errorf("from %v to %v: want 20 operations", s.Before, s.After)
	}
}

// quickMistakes returns mistakes of Raft with short runs and different kinds of
// violation.
func quickMistakes() []string {
	all := []string{"raft.quorumOffByOne", "raft.ackBeforeFsync", "raft.truncateAlways", "raft.noUpToDateCheck"}
	if testing.Short() {
		return all[:1]
	}
	return slow.Or(all[1:2], all)
}

// firstFailure hunts for a run that shows the mistake.
func firstFailure(t *testing.T, mistake string, from uint64) runner.Config {
	t.Helper()
	config := runner.Config{Mistake: mistake}
	report, err := explore.Hunt{Scenario: bundled.Raft(), Config: config, From: from, Seeds: 10_000}.Run(t.Context())
	if err != nil || len(report.Failures) == 0 {
		t.Fatalf("%s was not found: %v", mistake, err)
	}
	config.Seed = report.Failures[0].Seed
	return config
}

// Removing any single fault or choice from the shrunk run makes the violation
// disappear.
func TestShrunkRunIsOneMinimal(t *testing.T) {
	for _, mistake := range quickMistakes() {
		t.Run(mistake, func(t *testing.T) {
			t.Parallel()
			s := shrunk(t, shrinker.Shrink{Scenario: bundled.Raft()}, firstFailure(t, mistake, 0))
			if !s.Minimal || s.After.Faults > 3 || s.After.Operations > 12 {
				t.Errorf("%v, minimal: %v", s.After, s.Minimal)
			}
			config := s.Result.Config
			for i := range config.Plan {
				less := config
				less.Plan = append(append(faults.Plan{}, config.Plan[:i]...), config.Plan[i+1:]...)
				mustNotReproduce(t, less, s.Result.Violations[0], "without "+config.Plan[i].String())
			}
			for i, o := range config.Overrides {
				less := config
				less.Overrides = slices.Delete(slices.Clone(config.Overrides), i, i+1)
				mustNotReproduce(t, less, s.Result.Violations[0], "without "+o.String())
			}
		})
	}
}

func mustNotReproduce(t *testing.T, config runner.Config, v checkers.Violation, change string) {
	t.Helper()
	result, err := bundled.Raft().Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	if len(result.Violations) > 0 && result.Violations[0].Checker == v.Checker && result.Violations[0].Kind == v.Kind {
		t.Errorf("%s the run still violates %s %s", change, v.Checker, v.Kind)
	}
}

var sharedShrunk *shrinker.Shrunk

// shrunkByOneWorker returns a shrunk run of Raft, which tests that are not parallel share.
func shrunkByOneWorker(t *testing.T) *shrinker.Shrunk {
	if sharedShrunk == nil {
		config := firstFailure(t, "raft.quorumOffByOne", 100)
		sharedShrunk = shrunk(t, shrinker.Shrink{Scenario: bundled.Raft(), Workers: 1}, config)
	}
	return sharedShrunk
}

func TestStoppedShrinkReturnsItsBestRun(t *testing.T) {
	config := firstFailure(t, "raft.quorumOffByOne", 100)
	ctx, cancel := context.WithCancel(t.Context())
	stopped := shrinker.Shrink{Scenario: bundled.Raft(), Progress: func(*shrinker.Shrunk) { cancel() }}
	s, err := stopped.Run(ctx, config)
	if err != nil || s.Minimal || s.After.Faults >= s.Before.Faults || s.Result.Verdict != checkers.Violated {
		t.Errorf("canceled after the first smaller run: %v, %+v", err, s)
	}
	s = shrunk(t, shrinker.Shrink{Scenario: bundled.Raft(), Runs: 10}, config)
	if s.Minimal || s.Runs > 16 {
		t.Errorf("limited to 10 runs: minimal: %v, after %d runs", s.Minimal, s.Runs)
	}
}

func TestShrinkOfPassingRunReturnsError(t *testing.T) {
	if _, err := (shrinker.Shrink{Scenario: bundled.Raft()}).Run(t.Context(), runner.Config{Seed: 1}); err == nil {
		t.Error("a passing run was shrunk")
	}
	if _, err := (shrinker.Shrink{Scenario: bundled.Raft()}).Run(t.Context(), runner.Config{Mistake: "raft.no"}); err == nil {
		t.Error("an unknown mistake was accepted")
	}
}

func TestShrunkRunDoesNotDependOnItsSeed(t *testing.T) {
	config := shrunkByOneWorker(t).Result.Config
	want, err := bundled.Raft().Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	config.Seed += 12345
	config.Decisions = new(choicelog.Recorder)
	got, err := bundled.Raft().Run(t.Context(), config)
	if err != nil || got.Hash != want.Hash {
		t.Errorf("another seed changes the run: %v, %v", got, err)
	}
	if decided := config.Decisions.OverridesFor(config.Choices.Calm); len(decided) != len(config.Overrides) {
		t.Errorf("the choices of the run are %v, its overrides %v", decided, config.Overrides)
	}
}

// brittle is a scenario that fails when node 1 crashes in the first 300 ms, or
// crashes for the second time.
func brittle() *runner.Scenario {
	return &runner.Scenario{
		ID: "brittle",
		Parameters: []runner.Parameter{
			runner.Nodes(2, 2, 9), runner.Faults("crash"), runner.Duration("span", "", 5*time.Second, time.Millisecond, time.Hour),
		},
		Build: func(w *sim.World, values runner.Values, _ string) runner.Setup {
			setup := runner.Setup{Span: values.Duration("span")}
			for i := range values.Int("nodes") {
				w.AddNode(fmt.Sprintf("node %d", i+1), func() sim.Node { return idle{} })
			}
			w.Go("client", func(p *sim.Process) {
				for down, up := 0, true; p.Elapsed() < values.Duration("span"); up = w.Up(1) {
					p.Sleep(5 * time.Millisecond)
					if up && !w.Up(1) {
						down++
					}
					if down == 2 || down == 1 && p.Elapsed() < 300*time.Millisecond {
						w.Violate("brittle", "broken", "node 1 went down")
					}
				}
			})
			return setup
		},
	}
}

// Two crashes are needed at the times of the plan, but one is enough at an earlier
// time, which only resampling finds.
func TestShrinkMovesFaultsInTime(t *testing.T) {
	config := runner.Config{Plan: faults.Plan{
		{At: 3 * time.Second, For: 50 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
		{At: 4 * time.Second, For: 50 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}}
	s := shrunk(t, shrinker.Shrink{Scenario: brittle()}, config)
	if !s.Minimal || s.After.Faults != 1 || faults.KindOf(s.Result.Plan[0].Fault) != "crash" || s.Result.Violations[0].Kind != "broken" {
		t.Errorf("%v, minimal: %v\n%v", s.After, s.Minimal, s.Result.Plan)
	}
}

// A report does not list the entries that only say when clients send.
func TestPaceOfClientsIsNotCountedAsAFault(t *testing.T) {
	config := runner.Config{Plan: faults.Plan{
		{Fault: faults.Steady{}},
		{At: 100 * time.Millisecond, For: 50 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}}
	s := shrunk(t, shrinker.Shrink{Scenario: brittle(), Runs: 1}, config)
	if len(s.Result.Plan) != 2 || s.After.Faults != 1 {
		t.Errorf("got %v, want one fault for the plan\n%v", s.After, s.Result.Plan)
	}
}

// Each operation fails unless its choice is benign, so the smallest run that misses the objective barely misses it.
func TestShrinkKeepsAnOverloadSevere(t *testing.T) {
	s := runner.New("overload", func(w *sim.World) runner.Setup {
		w.Go("client 1", func(p *sim.Process) {
			for range 40 {
				if op := p.Invoke("page"); p.Rand("load").Shrinkable().N(1000) == 0 {
					op.OK(nil)
				} else {
					op.Failed()
				}
			}
		})
		return runner.Setup{Faults: "calm", Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Objectives(w.History(), checkers.Objective{PerMille: 500}))
		}}
	})
	shrunk, err := shrinker.Shrink{Scenario: s, Runs: 500}.Run(t.Context(), runner.Config{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if got := shrunk.Result.Violations[0].Message; !strings.HasPrefix(got, "2 of 40 ") {
		t.Errorf("%s; want 2 of 40, as it began with 0 and 20 are enough", got)
	}
}
