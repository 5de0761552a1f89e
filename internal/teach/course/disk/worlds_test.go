package disk

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/course/wrongclocks"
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
				s := registerWorld(w)
				s.Faults, s.Without = world.faults, append(world.without, "kill") // the lesson is about power failures
				return s
			})
		})
	}
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := registerWorld(w)
			s.Workload.Store = scenarios.Server(w.Servers()[0], time.Second)
			s.Check = func() (checkers.Verdict, []checkers.Violation) {
				promised := checkers.Objective{PerMille: 900, Within: time.Second}
				return checkers.VerdictOf(checkers.Objectives(w.History(), promised))
			}
			return s
		})
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			s := registerWorld(w)
			s.Faults, s.Without = "crash", []string{"pause", "slow", "kill"}
			return wrongclocks.WithWrongClocks(w, s)
		})
	})
}

func registerWorld(w *sim.World) scenarios.Setup {
	slow := w.BaseDisk() // so that the power often fails in the middle of a change
	slow.WriteLatency.Min, slow.SyncLatency.Min = 5*time.Millisecond, 20*time.Millisecond
	w.SetBaseDisk(slow)
	server := w.AddNode("register", func() sim.Node { return &Register{} })
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: scenarios.Server(server, 200*time.Millisecond), Clients: 2, Operations: 20},
		Faults:   "calm", Check: scenarios.Linearizable(w, "register"),
	}
}
