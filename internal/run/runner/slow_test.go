//go:build slow

package runner_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestDefaultSearchAimsKillsAndDiskErrorsAtASingleNode(t *testing.T) {
	const runs = 2000
	bugs := []string{
		"", "trusts the page cache", "trusts the name of its file",
		"ignores a failed write", "ignores a failed read", "goes on after a short write",
	}
	for _, bug := range bugs {
		s := runner.New("journal", func(w *sim.World) runner.Setup {
			server := w.AddNode("server", func() sim.Node { return &valueLog{bug: bug} })
			return runner.Setup{
				Workload: runner.Workload{Store: runner.Server(server, 50*time.Millisecond)},
				Without:  []string{"duplicate", "syncfailure"},
				Check:    runner.Linearizable(w, "register"),
			}
		})
		failures := 0
		for seed := range uint64(runs) {
			if mustRun(t, s, runner.Config{Seed: seed, Mixed: true}).Verdict == checkers.Violated {
				failures++
			}
		}
		t.Logf("%q: %d of %d runs fail", bug, failures, runs)
		if bug == "" && failures > 0 || bug != "" && failures < runs/1000 {
			t.Errorf("%q: want no failure without a bug, and one in 1,000 runs with it", bug)
		}
	}
}
