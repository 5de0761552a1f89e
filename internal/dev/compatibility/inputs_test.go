package compatibility_test

import (
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// replayInputs runs what simtest.Fuzz and simtest.RapidRun have saved. An input of the go command or of rapid is only a
// series of answers, without a version or the names of the choices, so one more choice would give it another run.
//
// Each line of runs.txt has a file, and what the tests beside it printed for that file with the code of the release: the
// violation and the trace hash of their first run that has failed.
func replayInputs(t *testing.T, dir string) {
	released := make(map[string]string)
	for line := range strings.Lines(string(read(t, dir+"/runs.txt"))) {
		file, failure, _ := strings.Cut(line, " ")
		released[file] = failure
	}
	files, err := filepath.Glob(dir + "/testdata/*/*/*")
	if err != nil || len(files) != len(released) {
		t.Fatalf("%d files, and %d lines in runs.txt; %v", len(files), len(released), err)
	}
	program := buildTests(t, dir)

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
