//go:build long || slow

package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/dev/spectest"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestStrikesGiveTheSameRunAsAPlan(t *testing.T) {
	s := elections(3, runner.Setup{})
	deliveries := func(r *runner.Result) (times []time.Duration) {
		for _, e := range r.World.Trace().Events {
			if e.Kind == sim.DeliverEvent {
				times = append(times, e.At)
			}
		}
		return times
	}
	struck, different := make(map[string]bool), 0
	var latest faults.Duration
	const runs = 1000
	for seed := range uint64(runs) {
		reacting := mustRun(t, s, runner.Config{Seed: seed, Mixed: true, Record: true})
		config := reacting.Config
		config.Plan = reacting.PlainPlan()
		if !slices.Equal(deliveries(reacting), deliveries(mustRun(t, s, config))) {
			different++
		}
		for _, e := range config.Plan {
			place, aimed := e.Fault.(faults.Place)
			latest = max(latest, place.By)
			if aimed || strings.HasPrefix(effectOf(e), "client") || reacting.Injected[effectOf(e)] == 0 {
				struck[effectOf(e)] = true
			}
			if effectOf(e) == "react" {
				t.Fatalf("seed %d: the plain plan has %v", seed, e)
			}
		}
	}
	if different > runs/100 { // a strike may coincide with another event
		t.Errorf("%d of %d runs differ", different, runs)
	}
	for _, kind := range strings.Fields("loss delay duplicate crash pause partition oneway bridge clog clientpause clientcut buggify hold cue") {
		if !struck[kind] {
			t.Errorf("no strike was a %s", kind)
		}
	}
	if time.Duration(latest) < 1500*time.Millisecond {
		t.Errorf("no message was later than %v, want most of the span", latest)
	}
}

func TestEveryLimitHoldsInEveryStyle(t *testing.T) {
	excludable := strings.Fields("loss delay duplicate crash pause partition oneway bridge clog clientpause clientcut buggify")
	for _, seed := range slow.Seeds(800, 20_000) {
		d := choice.NewStream(choice.Seed(seed), "test", "limits")
		servers := 1 + int(d.N(7))
		setup := runner.Setup{
			MaxDown: int(d.N(4)), MaxDrift: 1000 * int(d.N(3)), MaxOffset: time.Duration(d.N(3)) * time.Second,
			Reliable: []sim.NodeID{1}[:d.N(2)],
			Without:  slices.DeleteFunc(slices.Clone(excludable), func(string) bool { return d.N(8) > 0 }),
		}
		if d.N(2) == 1 { // a server that is paused or slow handles a message later than it arrives
			setup.MaxDelay = 20 * time.Millisecond << d.N(4)
			setup.Without = append(setup.Without, "slow")
		}
		r := mustRun(t, elections(servers, setup), runner.Config{Seed: seed, Mixed: true, Record: true})

		plan := r.PlainPlan()
		shape := faults.Shape{
			Nodes: servers, Span: 2 * time.Second, Reliable: setup.Reliable,
			MaxDown: setup.MaxDown, MaxDrift: setup.MaxDrift, MaxOffset: setup.MaxOffset, MaxDelay: setup.MaxDelay,
		}
		if err := plan.Check(shape); err != nil {
			t.Fatalf("seed %d: %v\n%v", seed, err, plan)
		}
		for _, e := range plan {
			if slices.Contains(setup.Without, effectOf(e)) {
				t.Fatalf("seed %d: without %v, it has %v", seed, setup.Without, e)
			}
		}
		if problem := exceededLimit(r, setup); problem != "" {
			t.Fatalf("seed %d: %s\n%v", seed, problem, r.Plan)
		}
	}
}

// Leases are safe as long as clocks are as good as they assume.
func TestClockFaultsRespectTheirLimits(t *testing.T) {
	for _, c := range []struct {
		wall   bool
		limits runner.Setup
		holds  bool
	}{
		{wall: false, limits: runner.Setup{MaxDrift: 10_000}, holds: true},
		{wall: false, limits: runner.Setup{MaxDrift: 50_000}, holds: false},
		{wall: true, limits: runner.Setup{MaxOffset: margin / 2}, holds: true},
		{wall: true, limits: runner.Setup{MaxOffset: 5 * margin}, holds: false},
	} {
		scenario := runner.New("lease", func(w *sim.World) runner.Setup {
			setup := leaseWorld(c.wall)(w)
			setup.MaxDrift, setup.MaxOffset = c.limits.MaxDrift, c.limits.MaxOffset
			return setup
		})
		violated := 0
		for seed := range uint64(200) {
			result, err := scenario.Run(t.Context(), runner.Config{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			if result.Verdict == checkers.Violated {
				violated++
				if c.holds {
					t.Fatalf("%+v, seed %d: %v\n%v", c, seed, result.Violations, result.Plan)
				}
			}
		}
		if !c.holds && violated == 0 {
			t.Errorf("MaxDrift %d, MaxOffset %v: want a violation", c.limits.MaxDrift, c.limits.MaxOffset)
		}
	}
}

func TestNoGuessHasAnEffectThatTheSetupExcludes(t *testing.T) {
	seen := make(map[string]bool)
	guessed := 0
	rapid.Check(t, func(t *rapid.T) {
		a := audit{setup: drawSetup(t), ordered: rapid.Bool().Draw(t, "ordered"), seen: seen}
		seed := rapid.Uint64().Draw(t, "seed")
		observed := a.run(t, seed, &steplist.List{Observe: true})
		for variant := range uint64(4) {
			list := outdated(t, spectest.Scramble(observed, seed+variant))
			first, second := a.run(t, seed, list), a.run(t, seed, list)
			if first.Hash != second.Hash {
				t.Fatal("two runs of one guess differ")
			}
			if first.Hash != a.run(t, seed, &steplist.List{Steps: list.Steps}).Hash {
				guessed++
			}
		}
	})
	for _, kind := range []string{"loss", "duplicate", "delay", "reordering", "pause", "crash"} {
		if !seen[kind] {
			t.Errorf("no guess has caused a %s", kind)
		}
	}
	if guessed < 100 {
		t.Errorf("only %d guesses have changed a run", guessed)
	}
}

func TestEveryListGivesAWholeRunThatTheSetupAllows(t *testing.T) {
	seen := make(map[string]bool)
	rapid.Check(t, func(t *rapid.T) {
		a := audit{setup: drawSetup(t), ordered: rapid.Bool().Draw(t, "ordered"), seen: seen}
		seed := rapid.Uint64().Draw(t, "seed")
		observed := a.run(t, seed, &steplist.List{Observe: true})
		for variant := range uint64(8) {
			list := spectest.Scramble(observed, seed+variant)
			first, second := a.run(t, seed, list), a.run(t, seed, list)
			if first.Hash != second.Hash {
				t.Fatal("two runs of one list differ")
			}
		}
	})
	for _, kind := range []string{"loss", "duplicate", "delay", "reordering", "pause", "crash"} {
		if !seen[kind] {
			t.Errorf("no list has caused a %s", kind)
		}
	}
}
