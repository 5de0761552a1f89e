package simtest_test

import (
	"fmt"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The same test for machines and programs is in sim/machinetest.
func TestConfigWithASeedIsTheRunOfThatSeed(t *testing.T) {
	world := func(w *sim.World) scenarios.Setup {
		setup := memoryWorld(w)
		setup.Faults, setup.Check = "", nil // with the default profile, and without a failure
		return setup
	}
	scenario := scenarios.New("register", world)
	for seed := range uint64(40) { // enough for each style of the profile
		t.Setenv("SEEDBED_SEED", fmt.Sprint(seed))
		var tested *sim.World
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
			tested = w
			return world(w)
		})

		result, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		if result.Hash != tested.Hash() {
			t.Errorf("seed %d: the hash is %v, and %v in go test", seed, result.Hash, tested.Hash())
		}

		again, err := scenario.Run(t.Context(), result.Config)
		if err != nil {
			t.Fatal(err)
		}
		if again.Hash != result.Hash {
			t.Errorf("seed %d: the hash is %v, and %v with the Config of the result", seed, result.Hash, again.Hash)
		}
	}
}
