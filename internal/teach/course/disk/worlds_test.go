package disk

import (
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	for _, world := range []struct {
		name    string
		faults  string
		without []string
	}{
		{"no fault", "calm", nil},
		{"power failures between requests", "crash", []string{"point", "powerloss", "pause", "slow", "crashloop"}},
		{"power failures at any moment", "crash", []string{"powerloss", "pause", "slow"}},
		{"power failures that tear writes", "crash", []string{"pause", "slow"}},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
				slow := w.BaseDisk() // so that the power often fails in the middle of a change
				slow.WriteLatency.Min, slow.SyncLatency.Min = 5*time.Millisecond, 20*time.Millisecond
				w.SetBaseDisk(slow)
				server := w.AddNode("register", func() sim.Node { return &Register{} })
				return scenarios.Setup{
					Workload: scenarios.Workload{Store: scenarios.Server(server, 200*time.Millisecond), Clients: 2, Operations: 20},
					Faults:   world.faults, Without: world.without,
					Check: scenarios.Linearizable(w, "register"),
				}
			})
		})
	}
}
