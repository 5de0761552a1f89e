package main

import (
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestOnAMachine(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		w.MachineWith("store", main, sim.Command{Args: []string{"bug"}})
		return scenarios.Setup{Faults: "calm"}
	})
}
