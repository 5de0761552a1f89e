package learner

import (
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The saved failure is not shrunk. Only the program gives such a file a platform, and with it version 4.
func TestDeposits(t *testing.T) {
	simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
		w.Program("api", sim.Command{Package: "./server"})
		return deposits(w)
	})
}
