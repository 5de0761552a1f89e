package sim_test

import (
	"testing"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestSeedsChooseAllValuesOfASetting(t *testing.T) {
	seen := make(map[int]int)
	for seed := range uint64(1000) {
		w := sim.NewWorld(sim.Options{Choices: choice.Seed(seed), Record: true})
		value := sim.Choose(w, "servers", 3, 5, 5, 7)
		if again := sim.Choose(w, "servers", 3, 5, 5, 7); again != value || len(w.Trace().Settings) != 1 {
			t.Fatalf("seed %d: got %d, then %d, recorded as %v", seed, value, again, w.Trace().Settings)
		}
		seen[value]++
	}
	if seen[3] < 200 || seen[5] < 450 || seen[7] < 200 {
		t.Errorf("got %v, want about 250, 500 and 250", seen)
	}
	if got := sim.Choose(sim.NewWorld(sim.Options{Choices: choice.Zero{}}), "servers", 3, 5); got != 3 {
		t.Errorf("got %d with benign choices, want the first value", got)
	}
}
