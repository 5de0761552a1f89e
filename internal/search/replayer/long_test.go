//go:build long || slow

package replayer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestFailureThatNeedsEqualIDsIsUnknown(t *testing.T) {
	for digits, values := range map[int]uint64{1: 1 << 62, 2: 1_000_000_000, 6: 256, 12: 16} {
		correct := issuing(digits, values, never)
		replay := renew(t, withZeros(t, correct), correct)
		if replay.Result.Verdict != checkers.Unknown || !strings.Contains(replay.Conclusion(), "random numbers") {
			t.Errorf("%d digits of %d values: got %s: %s", digits, values, replay.Result.Verdict, replay.Conclusion())
		}
	}
}

func TestRunNearAFileIsNoFailureIfItNeedsEqualIDs(t *testing.T) {
	// The server draws its second ID only if it restarts after 520 ms. The crash of the file is a little too early for that.
	correct := runner.New("restarting", func(w *sim.World) runner.Setup {
		used := make(map[uint64]bool)
		w.Serve("server", func(p *sim.Process) {
			if len(used) == 0 || w.Now() > 520*time.Millisecond {
				id := p.Rand("id").N(1 << 62)
				p.Always("the ID is new", !used[id])
				used[id] = true
			}
			p.Sleep(sim.MaxTime)
		})
		return runner.Setup{Faults: "crash", Span: time.Second}
	})
	crash := faults.Entry{At: 600 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	r, err := correct.Run(t.Context(), runner.Config{Plan: faults.Plan{crash}, Choices: choice.Mode{Benign: true}})
	if err != nil || r.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	repro := store.NewRepro(r)
	repro.Plan[0].At = 500 * time.Millisecond
	replay := renew(t, repro, correct)
	if !replay.Passes() {
		t.Errorf("the file %s", replay.Summary(repro))
	}
}

func TestFailureWithZerosFollowsAChangeOfTiming(t *testing.T) {
	repro := storedFailure(t, "vr-state-transfer")
	if repro.Choices != (choice.Mode{Benign: true}) {
		t.Fatalf("the file has the choices %v: want one with zeros", repro.Choices)
	}
	for i := range repro.Plan { // as if the code had become slower
		repro.Plan[i].At = repro.Plan[i].At * 9 / 10
	}
	i := slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == "vr-state-transfer" })
	replay := renew(t, repro, runner.Unwrap(scenarios.New(repro.Scenario, flaws.All[i].Flawed)))
	if replay.Renewal == "" || replay.Result.Config.Choices == repro.Choices {
		t.Errorf("the file %s, with the choices %v", replay.Summary(repro), replay.Result.Config.Choices)
	}
}
