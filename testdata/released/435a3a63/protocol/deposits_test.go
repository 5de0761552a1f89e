package learner

import (
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestDeposits(t *testing.T) {
	simtest.Run(t, 2000, func(w *sim.World) scenarios.Setup {
		t.Cleanup(func() { t.Log("trace hash", w.Hash()) })
		return deposits(w)
	})
}
