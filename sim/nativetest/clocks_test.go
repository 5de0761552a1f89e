//go:build linux && amd64 && slow

package nativetest

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/clock"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestClocksAgree(t *testing.T) {
	var output strings.Builder
	command := sim.Command{Executable: compile(t, "clocks.c"), Stdout: &output}
	setBack := func(c *clock.Clock, now time.Duration) { c.Jump(now, -100*time.Millisecond) }
	scenario := runner.Unwrap(scenarios.New("clocks", func(w *sim.World) scenarios.Setup {
		output.Reset()
		id := w.ClientProgram("client", command)
		for at := 2 * time.Second; at < 15*time.Second; at += time.Second {
			w.At(at, func() { w.AdjustClock(id, setBack) })
		}
		return scenarios.Setup{Faults: "calm", Bound: time.Hour}
	}))
	for seed := range uint64(20) {
		expect(t, mustRun(t, scenario, runner.Config{Seed: seed}), checkers.Holds, "")
		if output.String() != "done\n" {
			t.Fatalf("seed %d:\n%s", seed, &output)
		}
	}
}
