package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// echoes returns a scenario whose setup names this profile.
func echoes(profile string, without ...string) *runner.Scenario {
	return runner.New("echoes", func(w *sim.World) runner.Setup {
		server := w.AddNode("echo", func() sim.Node { return &echo{} })
		workload := runner.Workload{Store: runner.Server(server, time.Second), Operations: 10}
		return runner.Setup{Workload: workload, Faults: profile, Without: without, Span: time.Second}
	})
}

func mustRun(t *testing.T, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	result, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestMixReplacesOnlyTheDefault(t *testing.T) {
	withDefault := func(profile string) *runner.Scenario {
		s := echoes("")
		s.Parameters = []runner.Parameter{runner.Faults(profile)}
		return s
	}
	mixed, swarm := runner.Config{Mixed: true}, map[string]string{"faults": "swarm"}
	for i, c := range []struct {
		scenario *runner.Scenario
		config   runner.Config
		want     string
	}{
		{echoes(""), mixed, "mix"},
		{echoes(""), runner.Config{}, "swarm"},
		{echoes(""), runner.Config{Mixed: true, Parameters: swarm}, "swarm"},
		{echoes("swarm"), mixed, "swarm"},
		{echoes("crash"), mixed, "crash"},
		{withDefault("swarm"), mixed, "mix"},
		{withDefault("swarm"), runner.Config{}, "swarm"},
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
		first := mustRun(t, echoes(""), runner.Config{Seed: seed, Mixed: true})
		if r := mustRun(t, echoes("", "delay"), runner.Config{Seed: seed, Mixed: true}); r.Config.Choices.IsPCT() {
			t.Errorf("seed %d is a PCT run, although delays are excluded", seed)
		}
		if !first.Config.Choices.IsPCT() {
			continue
		}
		pct++
		planned, plain := first.Config, runner.Config{Seed: seed, Plan: slices.Clone(first.Plan)}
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

func TestBadDiskIsOnlyForWithout(t *testing.T) {
	for _, c := range []struct {
		without, with []string
		want          string // in the error; "" for none
	}{
		{[]string{"baddisk"}, []string{"readerror"}, ""},
		{[]string{"baddisk"}, []string{"bitrot"}, `With has "bitrot", which "baddisk" in Without excludes`},
		{nil, []string{"baddisk"}, `With has "baddisk": want kinds of fault`},
	} {
		s := runner.New("disks", func(w *sim.World) runner.Setup {
			w.Serve("server", func(p *sim.Process) { p.Sleep(time.Hour) })
			return runner.Setup{Without: c.without, With: c.with, Span: time.Second}
		})
		_, err := s.Run(t.Context(), runner.Config{})
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("without %v and with %v: got the error %v, want %q", c.without, c.with, err, c.want)
		}
	}
}
