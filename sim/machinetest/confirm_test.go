//go:build linux && (amd64 || arm64) && (long || slow) && !race

package machinetest

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestTrialThatFailsOnlyInUsedProcessesIsNotConfirmed(t *testing.T) {
	defer executor.KeepProcesses()()
	e := executor.Executor{Scenario: runner.Unwrap(scenarios.New(t.Name(), func(w *sim.World) scenarios.Setup {
		w.Go("a", func(p *sim.Process) {
			for range 2 {
				p.Always("it works", p.Exec(binary("exit", "0")) == nil)
			}
			p.Always("the process is new", !host.Of((*engine.World)(w)).Children().Reused())
		})
		return scenarios.Setup{Faults: "calm"}
	}))}
	tried, err := e.Try(t.Context(), runner.Config{})
	if err != nil || tried.Verdict != checkers.Violated {
		t.Fatalf("got %v, %v; want a trial that fails", tried, err)
	}
	confirmed, err := e.Confirm(t.Context(), tried)
	if err != nil || confirmed.Verdict != checkers.Holds {
		t.Errorf("got %v, %v; want a run that holds in new processes", confirmed, err)
	}
}
