package runner_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestReliableServersAreAlwaysHealed(t *testing.T) {
	var core []sim.NodeID
	reliable := []sim.NodeID{2}
	scenario := runner.New("reliable", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "broker", "b", "c"} {
			w.Serve(name, func(*sim.Process) {})
		}
		return runner.Setup{Faults: "chaos", Reliable: reliable, Heal: func(healed []sim.NodeID) { core = healed }}
	})
	sizes := make(map[int]bool)
	for seed := range uint64(30) {
		if _, err := scenario.Run(t.Context(), runner.Config{Seed: seed}); err != nil || !slices.Contains(core, 2) {
			t.Fatalf("seed %d has healed %v; error: %v", seed, core, err)
		}
		sizes[len(core)] = true
	}
	if len(sizes) != 2 || !sizes[3] || !sizes[4] {
		t.Errorf("the cores have the sizes %v, want the broker with two or three others", sizes)
	}
	reliable = []sim.NodeID{5}
	if _, err := scenario.Run(t.Context(), runner.Config{}); err == nil || !strings.Contains(err.Error(), "from 1 to 4") {
		t.Errorf("an unknown server: got %v", err)
	}
}
