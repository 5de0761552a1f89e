//go:build slow && linux && (amd64 || arm64)

package maelstrom

import (
	"testing"

	"seedbed.example/checkers"
)

// This compiles the standard library once more.
func TestRaceDetector(t *testing.T) {
	for bug, want := range map[string]checkers.Verdict{"": checkers.Holds, "race": checkers.Violated} {
		h := hunt(t, "unique-ids", bug, "race=yes nodes=1 span=2s operations=2000")
		h.Seeds = 8
		r, err := h.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict() != want || want == checkers.Violated && r.Failures[0].Violations[0].Checker != "data race" {
			t.Errorf("with the bug %q: %s %s %v", bug, r.Verdict(), r.Reason(), r.Failures)
		}
	}
}
