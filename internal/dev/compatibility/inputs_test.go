//go:build long || slow

package compatibility_test

import (
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// An input that the go command or rapid has saved is only a series of answers. It has neither a version nor the names of
// the choices, so it may give another run in each release.

// replayInputs runs what simtest.Fuzz and simtest.RapidRun have saved for worlds of nodes.
func replayInputs(t *testing.T, dir string) { checkInputs(t, dir, buildTests(t, dir)) }

// replayServiceInputs runs what simtest.Fuzz has saved for a service on a machine.
func replayServiceInputs(t *testing.T, dir string) {
	if !hasPrograms {
		return
	}
	program := filepath.Join(t.TempDir(), "frozen.test")
	build := simtestCommand(t, moduleWithTests(t, dir), "-c", "-o", program, ".")
	run(t, build, 0)

	checkInputs(t, dir, program)
}

// checkInputs gives each saved file of a directory to the program of its tests. Each line of runs.txt has a file, and what
// the tests printed for it with the code of the release: the violation and the trace hash of their first run that failed.
func checkInputs(t *testing.T, dir, program string) {
	released := make(map[string]string)
	for line := range strings.Lines(string(read(t, dir+"/runs.txt"))) {
		file, failure, _ := strings.Cut(line, " ")
		released[file], _, _ = strings.Cut(failure, ", trace hash")
	}
	files, err := filepath.Glob(dir + "/testdata/*/*/*")
	if err != nil || len(files) != len(released) {
		t.Fatalf("%d files, and %d lines in runs.txt; %v", len(files), len(released), err)
	}

	for file, want := range released {
		name := path.Base(file)
		t.Run(name, func(t *testing.T) {
			// With one core, the runs begin in the order of their seeds.
			// One run in about thirty fails, so a search of rapid's usual hundred could miss that after any change of the runs.
			test := exec.CommandContext(t.Context(), program, "-rapid.seed=1", "-rapid.checks=1000",
				"-test.v", "-test.cpu=1", "-test.run=^"+testOf(file)+"$")
			test.Dir = t.TempDir()
			test.Env = append(test.Environ(), "FIRST_FAILURE=1", "SEEDBED_INTERNAL_NO_SHRINKING=1")
			write(t, filepath.Join(test.Dir, file), string(read(t, dir+"/"+file)))

			if strings.HasPrefix(file, "testdata/fuzz/") { // nothing searches near an input, so it only has to run
				test.Args[len(test.Args)-1] += "/" + name
				out, _ := test.Output()
				ran := strings.Contains(string(out), "--- PASS: "+testOf(file)+"/"+name) || strings.Contains(string(out), want)
				if !ran {
					t.Errorf("the input neither holds nor has its violation:\n%s", out)
				}
				return
			}
			if path.Ext(name) != ".fail" { // rapid runs its file first, and searches if that does not fail
				test.Args[len(test.Args)-1] += "/" + name
			}
			out, _ := run(t, test, 1)
			contains(t, out, want)
			if strings.Contains(out, "no longer valid") || strings.Contains(out, "ignoring fail file") {
				t.Errorf("rapid can't use the file:\n%s", out)
			}
		})
	}
}
