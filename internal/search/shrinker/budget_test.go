//go:build long || slow

// A test inside the package makes go test compile the package a second time, which takes seconds.

package shrinker

import (
	"testing"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

func TestServiceIsShrunkUntilItIsTiny(t *testing.T) {
	for _, c := range []struct {
		name                               string
		searched, faults, operations, runs int
	}{
		{"large", 10, 4, 10, 265},
		{"large and found late", 100, 4, 10, 175},
		{"tiny", 10, 1, 2, 75},
	} {
		sh := &shrinker{Shrink: Shrink{Search: 100, Searched: uint64(c.searched)}, service: true, machines: true}
		sh.budget = sh.newBudget()
		sh.shrunk.Result = &runner.Result{Plan: make(faults.Plan, c.faults), Operations: c.operations}
		for !sh.spent() {
			sh.shrunk.Runs++
		}
		if sh.shrunk.Runs != c.runs {
			t.Errorf("%s: the budget ends after %d runs, want %d", c.name, sh.shrunk.Runs, c.runs)
		}
	}
}
