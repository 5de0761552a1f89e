// Package recipetest has what the tests of all recipes share. The recipes themselves don't need it.
package recipetest

import (
	"regexp"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// Script runs script on a client's machine, without faults, and fails the test if it returns an error. Add adds the
// servers, which have a second to start.
func Script(t *testing.T, add func(w *sim.World) sim.NodeID, script func() error) {
	t.Helper()
	simtest.Run(t, 2, func(w *sim.World) scenarios.Setup {
		add(w)
		var err error
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Second)
			p.Run(func() { err = script() })
		})
		check := Check("script", func() error { return err })
		return scenarios.Setup{Faults: "calm", Bound: 48 * time.Hour, Check: check}
	})
}

// Check returns a Setup.Check that is violated if check returns an error.
func Check(name string, check func() error) func() (checkers.Verdict, []checkers.Violation) {
	return func() (checkers.Verdict, []checkers.Violation) {
		if err := check(); err != nil {
			return checkers.Violated, []checkers.Violation{{Checker: name, Message: err.Error()}}
		}
		return checkers.Holds, nil
	}
}

// Violated is a negative control. It fails the test unless one of these seeds has a violation whose line
// "CHECKER: MESSAGE" matches the pattern.
func Violated(t *testing.T, seeds uint64, world simtest.World, pattern string) {
	t.Helper()
	scenario, want := scenarios.New(t.Name(), world), regexp.MustCompile(pattern)
	for seed := range seeds {
		result, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range result.Violations {
			line := v.Checker + ": " + v.Message
			t.Logf("seed %d: %s", seed, line)
			if want.MatchString(line) {
				return
			}
		}
	}
	t.Errorf("none of %d seeds has a violation that matches %q", seeds, pattern)
}
