//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestOnlyItsPlatformCallsAFailureFixed(t *testing.T) {
	server := func(works bool) *runner.Scenario {
		return runner.Unwrap(scenarios.New("server", func(w *sim.World) scenarios.Setup {
			w.Machine("server", func() {
				time.Sleep(time.Millisecond)
				w.Always("it works", works)
				time.Sleep(time.Hour)
			})
			return scenarios.Setup{}
		}))
	}
	repro := store.NewRepro(mustRun(t, server(false), runner.Config{Plan: faults.Plan{}}))
	saved := repro.Versions
	if saved.Platform != origin.Platform() || saved.Sources == "" || repro.Version != store.ReproVersion {
		t.Fatalf("got version %d and %+v, want the latest version with the platform and the sources", repro.Version, saved)
	}
	for _, c := range []struct {
		platform, sources string
		verdict           checkers.Verdict
		conclusion        string
	}{
		{saved.Platform, "edited", checkers.Holds, "passes: "},
		{"linux/riscv64", saved.Sources, checkers.Unknown, "can no longer be run: the code has not changed"},
		{"linux/riscv64", "edited", checkers.Holds, "not reproduced on linux/"},
		{"linux/riscv64", "", checkers.Holds, "not reproduced on linux/"},
	} {
		repro.Versions.Platform, repro.Versions.Sources = c.platform, c.sources
		replay, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: server(true)})
		if err != nil {
			t.Fatal(err)
		}
		if replay.Result.Verdict != c.verdict || !strings.Contains(replay.Conclusion(), c.conclusion) ||
			replay.Fixed() != (c.conclusion == "passes: ") {
			t.Errorf("%+v: got %v, fixed %t: %s", c, replay.Result.Verdict, replay.Fixed(), replay.Conclusion())
		}
	}
}
