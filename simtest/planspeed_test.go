//go:build slow

package simtest

import (
	"flag"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// With -v this prints the figures that docs/measurements/search.md summarizes.
func TestPlanFindsBugsAboutAsFastAsRun(t *testing.T) {
	const leastHunts, leastRuns = 15, 200 // hunts of a few runs are cheap, so more of them take the noise out
	for _, id := range []string{
		"raft.voteNotPersisted", "raft.ackBeforeFsync", "raft.staleLeaderRead", "raft.truncateAlways", "raft.noUpToDateCheck",
		"paxos.promiseNotDurable", "primarybackup.splitBrainFailover", "quorum.noWriteBack", "lsm.logWithoutChecksums",
		"saga.compLost",
	} {
		i := slices.IndexFunc(bundled.All(), func(s *runner.Scenario) bool {
			_, has := s.Mistake(id)
			return has
		})
		scenario := bundled.All()[i]
		var hunts, byRun, byRapid int
		for ; hunts < leastHunts || byRun < leastRuns; hunts++ {
			hunt := uint64(hunts)
			byRun += runsBySeeds(t, scenario, id, hunt*1_000_000)
			byRapid += runsByRapid(t, scenario, id, 1+hunt*1_000_000_000)
		}
		t.Logf("| `%s` | %d | %d | %.1f |", id, byRun/hunts, byRapid/hunts, float64(byRapid)/float64(byRun))
		if byRapid > 3*byRun {
			t.Errorf("%s: rapid takes more than three times as many runs", id)
		}
	}
}

// runsBySeeds returns how many runs [Run] would make until one fails.
func runsBySeeds(t *testing.T, s *runner.Scenario, mistake string, from uint64) (runs int) {
	for seed := from; ; seed++ {
		runs++
		mix := map[string]string{"faults": "mix"} // the default of a test, where a mistake may name a profile that suits it
		if fails(t, s, runner.Config{Mistake: mistake, Seed: seed, Parameters: mix}) {
			return runs
		}
	}
}

// runsByRapid does the same for a property whose plan and choices rapid draws, as it does in [Rapid].
func runsByRapid(t *testing.T, s *runner.Scenario, mistake string, seed uint64) (runs int) {
	const most = 20_000
	setFlag(t, "rapid.seed", fmt.Sprint(seed))
	setFlag(t, "rapid.checks", fmt.Sprint(most))
	shape, found := shapeOf(t, s, mistake), false
	rapid.Check(t, func(rt *rapid.T) {
		if found { // the remaining checks cost nothing
			return
		}
		runs++
		source := newRapidSource(rt)
		found = fails(t, s, runner.Config{Mistake: mistake, Source: source, Plan: Plan(rt, shape), LimitPlan: true})
	})
	return runs
}

func fails(t *testing.T, s *runner.Scenario, config runner.Config) bool {
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r.Verdict == checkers.Violated
}

// shapeOf returns the shape that a scenario gives to its profile.
func shapeOf(t *testing.T, s *runner.Scenario, mistake string) faults.Shape {
	var setup runner.Setup
	spy := *s
	spy.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup = s.Build(w, values, mistake)
		return setup
	}
	r, err := spy.Run(t.Context(), runner.Config{Mistake: mistake, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	return faults.Shape{
		Nodes: r.Servers, Span: r.Values.Duration("span"), Kinds: setup.Kinds, Points: setup.Points,
		Alternatives: setup.Alternatives, Without: setup.Without, With: setup.With,
		MaxDown: setup.MaxDown, MaxDrift: setup.MaxDrift, MaxOffset: setup.MaxOffset,
	}
}

func setFlag(t *testing.T, name, value string) {
	before := flag.Lookup(name).Value.String()
	t.Cleanup(func() { _ = flag.Set(name, before) })
	if err := flag.Set(name, value); err != nil {
		t.Fatal(err)
	}
}
