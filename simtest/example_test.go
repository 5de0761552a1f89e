package simtest_test

import (
	"context"
	"fmt"
	"log"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

// memoryWorld has a register that keeps its value in memory, and so loses it in a crash.
func memoryWorld(w *sim.World) scenarios.Setup {
	server := w.Serve("server", func(p *sim.Process) {
		var value history.Output
		for {
			from, m, err := p.Receive(sim.MaxTime)
			if err != nil {
				return
			}
			if in := m.(history.Input); in.F == history.Write {
				value = history.Output{Value: in.Value, Found: true}
				p.Send(from, history.Output{})
			} else {
				p.Send(from, value)
			}
		}
	})
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: scenarios.Server(server, 50*time.Millisecond)},
		Faults:   "crash",
		Check:    scenarios.Linearizable(w, "register"),
	}
}

func ExampleRun() {
	// In a test file, this is func TestRegister.
	_ = func(t *testing.T) {
		simtest.Run(t, simtest.Seeds(1000), memoryWorld)
	}
}

// The test goes on after a failure that is known and not yet fixed, and so finds others.
func ExampleOptions() {
	// In a test file, this is func TestRegister.
	_ = func(t *testing.T) {
		simtest.Options{
			Ignore:     []string{"^linearizability: "},
			Strategy:   "swarm",
			Parameters: map[string]string{"clients": "5", "span": "2s"},
		}.Run(t, simtest.Seeds(1000), memoryWorld)
	}
}

// A World also runs outside of a test, as a scenario. This loop finds the seed that Run would report.
func ExampleWorld() {
	var world simtest.World = memoryWorld
	scenario := scenarios.New("register", world)
	for seed := range uint64(1000) {
		result, err := scenario.Run(context.Background(), scenarios.Config{Seed: seed})
		if err != nil {
			log.Fatal(err)
		}
		if len(result.Violations) > 0 {
			fmt.Println("seed", seed, "violates", result.Violations[0].Checker)
			break
		}
	}
	// Output: seed 0 violates linearizability
}
