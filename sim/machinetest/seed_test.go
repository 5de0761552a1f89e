//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"slices"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestConfigWithASeedIsTheRunOfThatSeed(t *testing.T) {
	for name, world := range map[string]simtest.World{
		"machine": func(w *sim.World) scenarios.Setup {
			w.Machine("server", unsynced)
			return scenarios.Setup{}
		},
		"program": func(w *sim.World) scenarios.Setup {
			w.Program("store", binary("serve"))
			store := func(p *sim.Process) scenarios.Store { return lineClient{p} }
			return scenarios.Setup{Workload: scenarios.Workload{Store: store, Operations: 10}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			scenario := scenarios.New(name, world)
			for seed := range uint64(10) {
				t.Setenv("SEEDBED_SEED", fmt.Sprint(seed))
				var tested []*sim.World // a run of real code may be repeated, or have a control
				simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
					tested = append(tested, w)
					return world(w)
				})

				result, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
				if err != nil {
					t.Fatal(err)
				}
				if !slices.ContainsFunc(tested, func(w *sim.World) bool { return w.Hash() == result.Hash }) {
					t.Errorf("seed %d: none of the %d runs of go test has the hash %v", seed, len(tested), result.Hash)
				}
			}
		})
	}
}
