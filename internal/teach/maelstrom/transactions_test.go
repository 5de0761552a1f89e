//go:build linux && (amd64 || arm64) && (long || slow)

package maelstrom

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
)

func TestANodeWithoutIsolationViolatesReadUncommitted(t *testing.T) {
	h := hunt(t, "txn-rw-register", "interleaves",
		"consistency-models=read-uncommitted nodes=1 span=1s operations=400 key-count=2 max-txn-length=6")
	h.Seeds, h.Workers = 30, 1
	report, err := h.Run(t.Context())
	if err != nil || len(report.Failures) == 0 {
		t.Fatalf("no failure: %v", err)
	}
	got := report.Failures[0].Violations[0].Message
	if !strings.HasPrefix(got, "G0, which the level read uncommitted excludes") {
		t.Errorf("got %s\nwant a dirty write", got)
	}
}

func TestTheAvailableSolutionHasTheLevelsThatAllowIt(t *testing.T) {
	h := hunt(t, "txn-rw-register", "", partitions+
		"availability=total consistency-models=monotonic-atomic-view,strong-session-read-committed")
	h.From, h.Seeds = slow.Range(2, 100)
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if report.Verdict() != checkers.Holds {
		t.Errorf("%s %s %v", report.Verdict(), report.Reason(), report.Failures)
	}
}
