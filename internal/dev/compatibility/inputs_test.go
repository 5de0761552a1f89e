package compatibility_test

import (
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// An input that the go command or rapid has saved is only a series of answers. It has neither a version nor the names of
// the choices, so one more choice would give it another run.

// replayInputs runs what simtest.Fuzz and simtest.RapidRun have saved for worlds of nodes.
func replayInputs(t *testing.T, dir string) { checkInputs(t, dir, buildTests(t, dir)) }

// replayServiceInputs runs what simtest.Fuzz has saved for a service on a machine. The file go.txt has the version of Go.
func replayServiceInputs(t *testing.T, dir string) {
	if !hasPrograms {
		return
	}
	program := filepath.Join(t.TempDir(), "frozen.test")
	build := simtestCommand(t, dir, "-c", "-o", program, ".")
	run(t, build, 0)

	recorded := strings.TrimSpace(string(read(t, dir+"/go.txt")))
	if recorded != runtime.Version() || runtime.GOARCH != "amd64" {
		t.Logf("The inputs were saved with %s on amd64. Here their runs may differ, so the tests are only compiled.", recorded)
		return
	}
	checkInputs(t, dir, program)
}

// checkInputs gives each saved file of a directory to the program of its tests. Each line of runs.txt has a file, and what
// the tests printed for it with the code of the release: the violation and the trace hash of their first run that failed.
func checkInputs(t *testing.T, dir, program string) {
	released := make(map[string]string)
	for line := range strings.Lines(string(read(t, dir+"/runs.txt"))) {
		file, failure, _ := strings.Cut(line, " ")
		released[file] = failure
	}
	files, err := filepath.Glob(dir + "/testdata/*/*/*")
	if err != nil || len(files) != len(released) {
		t.Fatalf("%d files, and %d lines in runs.txt; %v", len(files), len(released), err)
	}

	for file, want := range released {
		name := path.Base(file)
		t.Run(name, func(t *testing.T) {
			// A fuzz test has a subtest for each file. Rapid runs its file first, and searches if that does not fail.
			ofRapid := path.Ext(name) == ".fail"
			pattern := "^" + testOf(file) + "$"
			if !ofRapid {
				pattern += "/" + name
			}
			// With one core, the runs begin in the order of their seeds.
			test := exec.CommandContext(t.Context(), program, "-test.cpu=1", "-test.run="+pattern)
			test.Dir = t.TempDir()
			test.Env = append(test.Environ(), "FIRST_FAILURE=1", "SEEDBED_INTERNAL_NO_SHRINKING=1")
			write(t, filepath.Join(test.Dir, file), string(read(t, dir+"/"+file)))

			out, _ := run(t, test, 1)
			contains(t, out, want)
			if ofRapid {
				contains(t, out, "[rapid] failed after 0 tests")
			}
		})
	}
}
