//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"os/exec"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A hunt with machines makes runs in worker processes. They must be the runs that it would make itself.
func TestHuntDoesNotDependOnWorkerProcesses(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New("idle", func(w *sim.World) scenarios.Setup {
		w.Machine("server", unsynced)
		return scenarios.Setup{Span: 2 * time.Second, Faults: "crash"}
	}))
	if executor.Served() == "idle" {
		if err := executor.Serve(t.Context(), scenario); err != nil {
			t.Fatal(err)
		}
		return
	}
	for _, h := range []explore.Hunt{{Config: runner.Config{Plan: faults.Plan{}}}, {Strategy: "guided"}} {
		h.Scenario, h.Seeds, h.Workers = scenario, 60, 1
		alone, err := h.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		h.Workers = 3
		h.Process = func(ctx context.Context) *exec.Cmd { return executor.Process(ctx, "idle", "-test.run=^"+t.Name()+"$") }
		shared, err := h.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if shared.Digest != alone.Digest || len(shared.Notes) != len(alone.Notes) {
			t.Errorf("strategy %q: digest %v and notes %q, want %v and %q",
				h.Strategy, shared.Digest, shared.Notes, alone.Digest, alone.Notes)
		}
	}
}
