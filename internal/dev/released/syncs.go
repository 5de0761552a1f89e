package released

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// IgnoredSyncs runs world with disks that ignore all syncs, while all servers crash together several times. The
// software then loses data as if it had left out its syncs. The test fails if the checks of world don't notice that.
// Only a wrong answer to a client counts, and only if the same run holds with disks that sync.
func IgnoredSyncs(t *testing.T, world func(w *sim.World) scenarios.Setup) {
	t.Helper()
	run := func(seed uint64, ignored bool) *runner.Result {
		scenario := scenarios.New(t.Name(), func(w *sim.World) scenarios.Setup {
			setup := world(w)
			setup.Faults = "calm"
			faults.Inject(w, w.Servers(), crashes(w.Servers(), cmp.Or(setup.Span, 5*time.Second), ignored))
			return setup
		})
		result, err := executor.Run(t.Context(), runner.Unwrap(scenario), runner.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	const seeds = 200
	for seed := range uint64(seeds) {
		result := run(seed, true)
		if result.Verdict != checkers.Violated {
			continue
		}
		v := result.Violations[0]
		if !slices.Contains([]string{"liveness", "open", "panic"}, v.Checker) && run(seed, false).Verdict == checkers.Holds {
			t.Logf("noticed in run %d: %s: %s", seed+1, v.Checker, v.Message)
			return
		}
	}
	t.Errorf("lost data was not noticed in %d runs", seeds)
}

// crashes returns a plan in which all servers crash together several times.
func crashes(servers []sim.NodeID, span time.Duration, ignoreSyncs bool) (plan faults.Plan) {
	if ignoreSyncs {
		for _, server := range servers {
			plan = append(plan, faults.Entry{Fault: faults.SyncIgnored{Node: server, Rate: choice.Always}})
		}
	}
	for _, percent := range []time.Duration{30, 50, 70, 90} {
		plan = append(plan, faults.Entry{At: span * percent / 100, For: 50 * time.Millisecond, Fault: faults.Crash{Nodes: servers}})
	}
	return plan
}
