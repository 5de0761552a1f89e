//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/machinetest/testdata/habits"
)

func habit(name string) sim.Command {
	return sim.Command{Package: "./testdata/habits/server", Args: []string{name}}
}

// asBoth runs a test with a command of package habits as a program, and on a machine.
func asBoth(t *testing.T, c sim.Command, test func(t *testing.T, add func(w *sim.World) sim.NodeID)) {
	t.Run("program", func(t *testing.T) { test(t, func(w *sim.World) sim.NodeID { return w.Program("a", c) }) })
	inProcess := c
	inProcess.Package = ""
	t.Run("machine", func(t *testing.T) {
		test(t, func(w *sim.World) sim.NodeID { return w.MachineWith("a", habits.Main, inProcess) })
	})
}

func TestIdleTickerCostsFewEventsAndDelaysNoOtherTimer(t *testing.T) {
	asBoth(t, habit("polls"), func(t *testing.T, add func(w *sim.World) sim.NodeID) {
		var world *sim.World
		lines := run(t, 5*time.Second, func(w *sim.World) sim.NodeID {
			world = w
			return add(w)
		})
		equal(t, lines, "1.234s", "2.468s", "3.702s")
		if events := world.Counts().Events; events > 1000 {
			t.Errorf("50,000 ticks have taken %d events", events)
		}
	})
}

func TestProgramThatCountsTicksMissesNone(t *testing.T) {
	asBoth(t, habit("counts ticks"), func(t *testing.T, add func(w *sim.World) sim.NodeID) {
		equal(t, run(t, 2200*time.Millisecond, add), "2s", "the program has ended")
	})
}

func TestBusyTimerIsNamed(t *testing.T) {
	asBoth(t, habit("sleeps"), func(t *testing.T, add func(w *sim.World) sim.NodeID) {
		r := mustRun(t, runner.Unwrap(scenarios.New("busy", func(w *sim.World) scenarios.Setup {
			add(w)
			return scenarios.Setup{Faults: "calm", Span: 2 * time.Second, Rest: -1}
		})), runner.Config{})
		contains(t, fmt.Sprint(r.Evidence().Slowdowns), "timers wake one place", "habits.Main (habits.go:")
	})
}
