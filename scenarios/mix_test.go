package scenarios_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// echoes returns a scenario whose setup names this profile.
func echoes(profile string, without ...string) *scenarios.Scenario {
	return scenarios.New("echoes", func(w *sim.World) scenarios.Setup {
		server := w.AddNode("echo", func() sim.Node { return &echo{} })
		workload := scenarios.Workload{Store: scenarios.Server(server, time.Second), Operations: 10}
		return scenarios.Setup{Workload: workload, Faults: profile, Without: without, Span: time.Second}
	})
}

func mustRun(t *testing.T, s *scenarios.Scenario, config scenarios.Config) *scenarios.Result {
	t.Helper()
	result, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestMixReplacesOnlyTheDefault(t *testing.T) {
	withDefault := func(profile string) *scenarios.Scenario {
		s := echoes("")
		s.Parameters = []scenarios.Parameter{scenarios.Faults(profile)}
		return s
	}
	mixed, swarm := scenarios.Config{Mixed: true}, map[string]string{"faults": "swarm"}
	for i, c := range []struct {
		scenario *scenarios.Scenario
		config   scenarios.Config
		want     string
	}{
		{echoes(""), mixed, "mix"},
		{echoes(""), scenarios.Config{}, "swarm"},
		{echoes(""), scenarios.Config{Mixed: true, Parameters: swarm}, "swarm"},
		{echoes("swarm"), mixed, "swarm"},
		{echoes("crash"), mixed, "crash"},
		{withDefault("swarm"), mixed, "mix"},
		{withDefault("swarm"), scenarios.Config{}, "swarm"},
		{withDefault("disk"), mixed, "disk"},
	} {
		if got := mustRun(t, c.scenario, c.config).Values["faults"]; got != c.want {
			t.Errorf("case %d: the profile is %s, want %s", i, got, c.want)
		}
	}
}

func TestPCTRunOfTheMixIsRepeatedByItsPlanAndItsMode(t *testing.T) {
	pct := 0
	for seed := range uint64(40) {
		first := mustRun(t, echoes(""), scenarios.Config{Seed: seed, Mixed: true})
		if r := mustRun(t, echoes("", "delay"), scenarios.Config{Seed: seed, Mixed: true}); r.Config.Choices.IsPCT() {
			t.Errorf("seed %d is a PCT run, although delays are excluded", seed)
		}
		if !first.Config.Choices.IsPCT() {
			continue
		}
		pct++
		planned, plain := first.Config, scenarios.Config{Seed: seed, Plan: slices.Clone(first.Plan)}
		planned.Plan = plain.Plan
		if mustRun(t, echoes(""), first.Config).Hash != first.Hash ||
			mustRun(t, echoes(""), planned).Hash != first.Hash {
			t.Errorf("seed %d is not repeated", seed)
		}
		if mustRun(t, echoes(""), plain).Hash == first.Hash {
			t.Errorf("seed %d is the same run without PCT", seed)
		}
	}
	if pct == 0 {
		t.Error("no PCT run")
	}
}
