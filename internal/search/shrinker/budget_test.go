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

func TestShrinkOfCostlyRunsEndsByTheirWork(t *testing.T) {
	for _, c := range []struct {
		name            string
		work            uint64 // of each run
		lastGain, wants int
	}{
		{"cheap and in vain", 1000, 0, 500},
		{"costly and in vain", 50_000, 0, runsInVain},
		{"costly, with a gain", 50_000, 20, 20 + runsInVain},
		{"costly, and always gaining", 50_000, 1000, leastRuns},
		{"very costly", 1_000_000, 1000, fewestRuns},
	} {
		sh := &shrinker{programs: true}
		sh.budget = sh.newBudget()
		for !sh.spent() {
			sh.shrunk.Runs++
			sh.work += c.work
			if sh.shrunk.Runs <= c.lastGain {
				sh.gained.runs, sh.gained.work = sh.shrunk.Runs, sh.work
			}
		}
		if sh.shrunk.Runs != c.wants {
			t.Errorf("%s: the budget ends after %d runs, want %d", c.name, sh.shrunk.Runs, c.wants)
		}
	}
}
