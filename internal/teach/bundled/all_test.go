package bundled_test

import (
	"fmt"
	"github.com/google/go-cmp/cmp"
	"maps"
	"reflect"
	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"slices"
	"testing"
)

// The tests in this file are about every bundled scenario. What is special to one is in
// a file of its own.

func runScenario(t testing.TB, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	result, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// holds fails the test if a scenario is violated, or unknown, with one of these
// parameters and one of the first seeds. Without the tag "slow" it takes a fifth of the
// seeds, and other ones for each set of parameters.
func holds(t *testing.T, s *runner.Scenario, seeds uint64, parameters ...map[string]string) {
	t.Helper()
	if testing.Short() {
		seeds = 1 + seeds/10
	}
	fifth := 1 + (seeds-1)/5
	for i, p := range parameters {
		t.Run(fmt.Sprint(s.ID, p), func(t *testing.T) {
			t.Parallel()
			offset := slow.Or(uint64(i)*fifth, 0)
			for _, seed := range slow.Seeds(fifth, max(seeds, 3)) { // no third is empty
				seed += offset
				if result := runScenario(t, s, runner.Config{Seed: seed, Parameters: p}); result.Verdict != checkers.Holds {
					t.Fatalf("seed %d: %v, %v\n%v", seed, result.Verdict, result.Violations, result.Plan)
				}
			}
		})
	}
}

// variations returns the parameters to test a scenario with: the defaults, every fault
// profile, every word that a parameter can be, and the smallest clusters.
func variations(s *runner.Scenario) []map[string]string {
	all := []map[string]string{{}}
	for _, p := range s.Parameters {
		for _, word := range p.OneOf {
			if word != p.Default {
				all = append(all, map[string]string{p.ID: word})
			}
		}
		if p.ID == "nodes" {
			for n := p.Int.Min; n <= p.Int.Min+1; n++ {
				all = append(all, map[string]string{p.ID: fmt.Sprint(n), "clients": "2"})
			}
		}
	}
	return all
}

func TestCorrectProtocolsHold(t *testing.T) {
	for _, s := range bundled.All() {
		seeds := uint64(40)
		if s.ID == "service" || s.ID == "crdt" || s.ID == "dynamo" { // whose runs take longest
			seeds = slow.Or[uint64](15, 40)
		}
		holds(t, s, seeds, variations(s)...)
	}
}

// Clients with little to do must still finish in time.
func TestFewOperationsOverALongTimeHold(t *testing.T) {
	for _, s := range bundled.All() {
		holds(t, s, 10, map[string]string{"operations": "5", "span": "1m", "faults": "calm"})
	}
}

// rare are mistakes that a thousand runs may miss.
var rare = []string{
	"raft.commitOldTerm", "paxos.promiseNotDurable", "paxos.acceptKeepsPromise", "paxos.ballotReuse",
	"quorum.numberUsedAgain", "outbox.publishBeforeCommit", "lock.loadsNotFenced",
}

// Every mistake that is not rare is detected by a checker that it names, and the correct
// version holds with the same seed.
func TestMistakesAreDetected(t *testing.T) {
	for _, s := range bundled.All() {
		for _, m := range s.Mistakes {
			if slices.Contains(rare, m.ID) {
				continue
			}
			t.Run(m.ID, func(t *testing.T) {
				t.Parallel()
				correct := make(map[string]string)
				for _, need := range m.Needs {
					correct[need.Parameter] = need.Value
				}
				mixed := m.ID == "service.deadlineNotPassed" || m.ID == "lsm.syncAgain" // timed faults hardly ever show them
				for _, seed := range seedsToDetect(t, m.ID) {
					result := runScenario(t, s, runner.Config{Seed: seed, Mistake: m.ID, Mixed: mixed})
					if result.Verdict != checkers.Violated {
						continue
					}
					if by := result.Violations[0].Checker; !slices.Contains(m.FoundBy, by) {
						t.Errorf("seed %d: detected by %s, want one of %s: %v", seed, by, m.FoundBy, result.Violations)
					}
					if result := runScenario(t, s, runner.Config{Seed: seed, Parameters: correct, Mixed: mixed}); result.Verdict != checkers.Holds {
						t.Errorf("seed %d: the correct version: %v", seed, result.Violations)
					}
					return
				}
				t.Error("not detected in 1000 runs")
			})
		}
	}
}

// seedsToDetect returns the first thousand seeds. Without the tag "slow", the one of the stored run of the mistake
// goes first.
func seedsToDetect(t *testing.T, mistake string) (seeds []uint64) {
	repro, err := store.OpenRepro("../../search/explore/testdata/repros/" + mistake + ".repro.json")
	if err != nil {
		t.Fatal(err)
	}
	if !slow.Enabled && repro.Seed < 1000 {
		seeds = append(seeds, repro.Seed)
	}
	for seed := range uint64(1000) {
		seeds = append(seeds, seed)
	}
	return seeds
}

func TestNoMessageIsChangedAfterItWasSent(t *testing.T) {
	for _, s := range bundled.All() {
		for _, parameters := range variations(s) {
			if !slow.Enabled { // the guard makes a run many times slower
				if profile := parameters["faults"]; profile != "" && profile != "chaos" {
					continue
				}
				parameters["span"], parameters["operations"] = "2s", "60"
			}
			guarded := runScenario(t, s, runner.Config{Parameters: parameters, Guard: true})
			plain := runScenario(t, s, runner.Config{Parameters: parameters})
			if len(guarded.Violations) > 0 || guarded.Hash != plain.Hash {
				t.Errorf("%s, %v: hash %v with the guard, %v without; %v", s.ID, parameters, guarded.Hash, plain.Hash, guarded.Violations)
			}
		}
	}
}

// The points and alternatives that a scenario declares are those that its servers reach.
func TestDeclaredPointsAndAlternativesAreReached(t *testing.T) {
	for _, s := range bundled.All() {
		var declared runner.Setup
		spy := *s
		spy.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			declared = s.Build(w, values, mistake)
			return declared
		}
		reached := make(map[string]bool)
		for seed := range uint64(60) {
			if !slow.Enabled && seed >= 3 && len(reached) >= len(declared.Points)+len(declared.Alternatives) {
				break
			}
			config := runner.Config{Seed: seed, Record: true, Parameters: map[string]string{"faults": "chaos"}}
			for _, e := range runScenario(t, &spy, config).World.Trace().Events {
				switch {
				case e.Kind == sim.PointEvent:
					reached["point: "+e.Name] = true
				case e.Kind == sim.FaultEvent && e.Name == "buggify" && e.Node != 0:
					reached["alternative: "+e.Detail] = true
				}
			}
		}
		var want []string
		for _, name := range declared.Points {
			want = append(want, "point: "+name)
		}
		for _, name := range declared.Alternatives {
			want = append(want, "alternative: "+name)
		}
		slices.Sort(want)
		if diff := cmp.Diff(want, slices.Sorted(maps.Keys(reached))); diff != "" {
			t.Errorf("%s (-declared +reached):\n%s", s.ID, diff)
		}
	}
}

// Servers send messages of all kinds that a scenario declares.
func TestDeclaredKindsAreSent(t *testing.T) {
	for _, s := range bundled.All() {
		var left []string
		spy := *s
		spy.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			setup := s.Build(w, values, mistake)
			left = setup.Kinds
			return setup
		}
		runScenario(t, &spy, runner.Config{})
		left = slices.Clone(left)
		for seed := uint64(0); seed < 20 && len(left) > 0; seed++ {
			for _, parameters := range variations(s) {
				if len(left) == 0 && !slow.Enabled {
					break
				}
				parameters["faults"] = "chaos"
				for _, e := range runScenario(t, s, runner.Config{Seed: seed, Record: true, Parameters: parameters}).World.Trace().Events {
					left = slices.DeleteFunc(left, func(kind string) bool { return e.Kind == sim.SendEvent && e.Name == kind })
				}
			}
		}
		if len(left) > 0 {
			t.Errorf("%s: no message was sent of the kinds %q", s.ID, left)
		}
	}
}

func TestRecordingDoesNotChangeRun(t *testing.T) {
	for _, s := range bundled.All() {
		for seed := range slow.Or[uint64](3, 10) {
			plain, recorded := runScenario(t, s, runner.Config{Seed: seed}), runScenario(t, s, runner.Config{Seed: seed, Record: true})
			if plain.Hash != recorded.Hash || !reflect.DeepEqual(plain.World.History().Operations(), recorded.World.History().Operations()) {
				t.Errorf("%s, seed %d: hash %v, recorded %v", s.ID, seed, plain.Hash, recorded.Hash)
			}
			// Only the messages of a run that is not recorded take the short paths, which must count the same.
			if plain.Counts != recorded.Counts {
				t.Errorf("%s, seed %d: counts %+v, recorded %+v", s.ID, seed, plain.Counts, recorded.Counts)
			}
			diff := cmp.Diff(plain.Evidence(), recorded.Evidence())
			if diff != "" {
				t.Errorf("%s, seed %d: the evidence differs (-plain +recorded):\n%s", s.ID, seed, diff)
			}
		}
	}
}

// A run depends on its profile only through the plan that the profile draws.
func TestGivenPlanGivesSameRunAsDrawnPlan(t *testing.T) {
	for _, s := range bundled.All() {
		for seed := range slow.Or[uint64](3, 10) {
			drawn := runScenario(t, s, runner.Config{Seed: seed})
			plan := append(faults.Plan{}, drawn.Plan...)
			if given := runScenario(t, s, runner.Config{Seed: seed, Plan: plan}); given.Hash != drawn.Hash {
				t.Errorf("%s, seed %d: hash %v with the drawn plan, %v with the same plan given", s.ID, seed, drawn.Hash, given.Hash)
			}
		}
	}
}

// BenchmarkScenarios measures whole runs with swarm faults, checks included.
func BenchmarkScenarios(b *testing.B) {
	for _, s := range bundled.All() {
		b.Run(s.ID, func(b *testing.B) {
			b.ReportAllocs()
			seed := uint64(0)
			for b.Loop() {
				if result := runScenario(b, s, runner.Config{Seed: seed}); result.Verdict != checkers.Holds {
					b.Fatal(seed, result.Violations)
				}
				seed++
			}
			b.ReportMetric(float64(seed)/b.Elapsed().Seconds(), "runs/s")
		})
	}
}
