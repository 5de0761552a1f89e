package page_test

import (
	"strings"
	"testing"

	"seedbed.example/internal/pipeline/replayer"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/internal/pipeline/triage"
	"seedbed.example/internal/report/page"
	"seedbed.example/scenarios/builtin"
)

func TestBugIsFoundInTheStepsInWhichItActs(t *testing.T) {
	for mistake, want := range map[string][]string{
		// Another bank has a step at the same moment.
		"outbox.dedupWindowShort": {"bank 2 (3) forgets that it has processed message 1", "finds message 1 of bank 1 new"},
		// The election after the crash is only a result.
		"raft.ackBeforeFsync": {"node 2 acknowledges entry 1 without fsync"},
		"saga.compOvertakes":  {"has nothing to compensate for order 1.1", "holds 1 van for order 1.1"},
		"service.retryStorm":  nil,
		// Only a repair at the start helps, and no step of the start shows the bug.
		"quorum.quorumsDontMeet": nil,
	} {
		repro, err := store.OpenRepro("../../search/explore/testdata/repros/" + mistake + ".repro.json")
		if err != nil {
			t.Fatal(err)
		}
		scenario, err := builtin.Find(repro.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		replay, err := replayer.Exact(t.Context(), repro, scenario, true)
		if err != nil {
			t.Fatal(err)
		}
		lines := page.FindBug(triage.Page(scenario, replay.Result), t.Context())
		if len(lines) != len(want) {
			t.Errorf("%s: got %+v, want %q", mistake, lines, want)
			continue
		}
		for i, l := range lines {
			if !strings.Contains(l.Difference, want[i]) {
				t.Errorf("%s: got %+v, want %q", mistake, l, want[i])
			}
		}
	}
}
