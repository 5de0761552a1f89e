//go:build long || slow

package compatibility_test

import (
	"bytes"
	"os/exec"
	"path/filepath"
	"testing"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

// withOnlyItsList returns a repro whose first run has no faults. If its failure needs one, only the list can show it.
func withOnlyItsList(repro store.Repro) *store.Repro {
	repro.Plan = faults.Plan{}
	return &repro
}

// openAndReplayList opens a repro file. If it has a list of steps for a bundled scenario, that must show the violation.
func openAndReplayList(t *testing.T, file string) {
	openRepro(t, file)
	if failsNearby(t, file) {
		return
	}
	repro := reproOf(t, file)
	scenario, err := bundled.Find(repro.Scenario)
	if repro.Listed == nil || err != nil { // the list of a user's test needs the code of that test
		return
	}
	replay, err := replayer.Renew(t.Context(), withOnlyItsList(*repro), replayer.Options{Scenario: scenario})
	if err != nil {
		t.Fatal(err)
	}
	// A failure that needs no fault is still in both runs.
	listFails := replay.OnlyListFails() || replay.ListFails
	if !listFails || !replay.SameViolation {
		t.Errorf("the list of steps lacks the violation %+v; the replay has %+v", *repro.Violation, replay.Result.Violations)
	}
}

// replayProtocol runs a user's tests of nodes that draw random timeouts and IDs. Their bugs are real: they need a fault,
// and no particular random numbers. Each saved failure must show its violation without a new search.
func replayProtocol(t *testing.T, dir string) {
	program := buildTests(t, dir)
	for _, file := range savedFailures(t, dir) {
		name := filepath.Base(file)
		t.Run(name, func(t *testing.T) {
			// replay runs the test with no other saved failure, so that all of its output is about this one.
			replay := func(text []byte) string {
				test := exec.CommandContext(t.Context(), program, "-test.run=^"+testOf(file)+"$")
				test.Dir = t.TempDir()
				write(t, filepath.Join(test.Dir, "testdata", "seedbed", testOf(file), name), string(text))
				out, _ := run(t, test, 1)
				return out
			}
			repro := reproOf(t, file)
			violation := `"` + repro.Violation.Kind + `" does not hold`

			// The line would go on if the failure were renewed, or if only one of the two runs of a file had it.
			out := replay(read(t, file))
			contains(t, out, name+" still fails\n", violation)
			// Only a file that has made all random numbers 0 may have another run today.
			exact := !repro.Choices.Benign || repro.Choices.IsCalm
			if exact {
				contains(t, out, "trace hash "+repro.TraceHash.String())
			}
			if repro.Listed == nil {
				return
			}

			// A report also has steps if they were made anew from the plan. Without the plan, they must be the file's.
			var edited bytes.Buffer
			if err := withOnlyItsList(*repro).WriteJSON(&edited); err != nil {
				t.Fatal(err)
			}
			out = replay(edited.Bytes())
			contains(t, out, name+" still fails with its list of steps, but no longer with its plan", violation)
			if exact {
				contains(t, out, "trace hash "+repro.Listed.TraceHash.String())
			}
		})
	}

	fixes, _ := filepath.Glob(dir + "/testdata/seedbed/*/*" + fixSuffix)
	for _, fix := range fixes {
		t.Run(filepath.Base(fix), func(t *testing.T) { useFix(t, program, fix) })
	}
}

// replayZeroDraws runs failures that exist only because shrinking has made all random numbers 0. Once the real bug of
// the code beside them is fixed, they must not call that code wrong.
func replayZeroDraws(t *testing.T, dir string) {
	module := moduleWithTests(t, dir)
	for _, file := range savedFailures(t, dir) {
		openRepro(t, file)
		name := filepath.Base(file)
		write(t, filepath.Join(module, "testdata", "seedbed", testOf(file), name), string(read(t, file)))
		test := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-run=^"+testOf(file)+"$/"+name)
		test.Dir = module
		test.Env = append(test.Environ(), "FIXED=1")
		out, _ := run(t, test, 1)
		contains(t, out, name+" can no longer be run: ", "random numbers")
	}
}
