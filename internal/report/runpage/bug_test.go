//go:build long || slow

package runpage_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
)

// A list has many steps at the same time, of which only one is the bug's.
func TestBugIsFoundInAListOfSteps(t *testing.T) {
	for mistake, want := range map[string]string{
		"raft.staleLeaderRead":   "answers the read from its own state",
		"raft.ackBeforeFsync":    "without fsync",
		"outbox.deleteBeforeAck": "deletes message",
		"saga.compOvertakes":     "has nothing to compensate",
	} {
		scenario, r := listed(t, mistake)
		_, runs := write(t, scenario, r)
		bug := slices.IndexFunc(runs[0].Lines, func(l lineData) bool { return l.Mark == "bug" })
		if bug < 0 || runs[0].Lines[bug].Step == 0 || !strings.Contains(runs[0].Lines[bug].Difference, want) {
			t.Errorf("%s: the bug is in line %d, want a step with %q: %+v", mistake, bug, want, runs[0].Lines)
		}
		isInstead := func(l lineData) bool { return l.Mark == "instead" }
		if !strings.HasSuffix(runs[1].Title, ": holds") || !slices.ContainsFunc(runs[1].Lines, isInstead) {
			t.Errorf("%s: %s does nothing instead: %+v", mistake, runs[1].Title, runs[1].Lines)
		}
	}
}

func TestBugIsFoundInTheStepsInWhichItActs(t *testing.T) {
	for mistake, want := range map[string][]string{
		// Another bank has a step at the same moment.
		"outbox.dedupWindowShort": {"bank 2 forgets that it has processed message 1", "finds message 1 of bank 1 new"},
		// The election after the crash is only a result. Node 2 does the same at the same time, which is not enough.
		"raft.ackBeforeFsync": {"node 3 acknowledges entry 1 without fsync"},
		"saga.compOvertakes":  {"has nothing to compensate for order 1.1", "holds 1 van for order 1.1"},
		"service.retryStorm":  nil,
		// Only a repair at the start helps, and no step of the start shows the bug.
		"quorum.quorumsDontMeet": nil,
	} {
		repro, err := store.OpenRepro("../../search/explore/testdata/repros/" + mistake + ".repro.json")
		if err != nil {
			t.Fatal(err)
		}
		scenario, err := bundled.Find(repro.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		replay, err := replayer.Exact(t.Context(), repro, scenario, true)
		if err != nil {
			t.Fatal(err)
		}
		lines := runpage.FindBug(triage.Page(scenario, replay.Result), t.Context())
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
