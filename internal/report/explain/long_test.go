//go:build long || slow

package explain_test

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

func TestExplanationsOfManyRunsAreShortAndInOrder(t *testing.T) {
	raft, _ := bundled.Find("raft")
	violated := 0
	for seed := range slow.Or[uint64](20, 60) {
		mistake := raft.Mistakes[seed%uint64(len(raft.Mistakes))].ID
		parameters := map[string]string{"faults": "chaos", "membership": "yes", "nodes": "9", "clients": "12", "bound": "10s"}
		r, err := raft.Run(t.Context(), runner.Config{Seed: seed, Record: true, Mistake: mistake, Parameters: parameters})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict == checkers.Violated {
			violated++
		}
		checkLines(t, explain.Run(r))
	}
	if violated < slow.Or(2, 4) {
		t.Errorf("only %d of the runs are violated", violated)
	}
}

func TestExplanationOfEachMistakeNamesViolationAndFault(t *testing.T) {
	for _, scenario := range bundled.All() {
		for _, mistake := range scenario.Mistakes {
			t.Run(mistake.ID, func(t *testing.T) {
				t.Parallel()
				r := replay(t, mistake.ID)
				e := explain.Run(r)
				checkLines(t, e)
				end, violation := e.Lines[len(e.Lines)-1], r.Violations[0]
				if !end.Violation || !strings.HasPrefix(end.Text, violation.Checker) || !strings.Contains(end.Text, violation.Kind) {
					t.Errorf("the last line is %v, want the violation: %s, %s", end, violation.Checker, violation.Kind)
				}
				if !namesFault(e.String(), r, explain.ViolatedAt(r)) {
					t.Errorf("no line names a fault of the plan:\n%s", e)
				}
			})
		}
	}
}
