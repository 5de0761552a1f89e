package course_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/teach/course"
)

func TestLessonsAreComplete(t *testing.T) {
	for _, l := range course.Lessons() {
		if l.Title() == "" || !strings.HasPrefix(l.Claim(), `"`) || len(l.Hints()) < 3 || l.Remember() == "" || !strings.Contains(l.Worlds(), "func TestWorlds(") {
			t.Errorf("%s: title %q, claim %q, %d hints", l.ID, l.Title(), l.Claim(), len(l.Hints()))
		}
		dir := filepath.Join(t.TempDir(), l.ID)
		if err := l.Start(dir, "seedbed"); err != nil {
			t.Error(err)
		}
		if err := l.Start(dir, "seedbed"); err == nil {
			t.Errorf("%s: a second start replaces the learner's code", l.ID)
		}
	}
}

// The skeleton holds in some worlds, such as the first one, and fails in others. The tests of the packages themselves show that the solutions hold in all.
func TestSkeletonsFail(t *testing.T) {
	program := buildSkeletons(t)
	for _, l := range course.Lessons() {
		t.Run(l.ID, func(t *testing.T) {
			test := exec.CommandContext(t.Context(), program, "-test.v", "-test.run=^Test_"+l.ID+"$")
			test.Dir = t.TempDir() // Failures are saved here, not in the package, whose own test may be running.
			holds, fails := "--- PASS: Test_"+l.ID+"/", "    --- FAIL: Test_"+l.ID+"/"
			measured := !slow.Enabled && l.ID != "history" // whose worlds are no simulations
			if measured {
				// Measuring hunts does not shrink their failures. No world has fewer seeds than these.
				test.Env = append(os.Environ(), "SEEDBED_HUNTS=1", "SEEDBED_SEEDS=200")
				holds, fails = "0 of 1 hunts found a failure", "1 of 1 hunts found a failure"
			} else if !slow.Enabled {
				test.Args[2] += "/^(one|more)" // its first three worlds
			}
			output, err := test.CombinedOutput()
			held, failed := strings.Count(string(output), holds), strings.Count(string(output), fails)
			if (err == nil) != measured || held == 0 || failed < 2 {
				t.Errorf("%d worlds hold, and %d fail: %v\n%s", held, failed, err, output)
			}
		})
	}
}

// buildSkeletons returns a test binary in which Test_ID runs the worlds of a lesson with its skeleton. One binary for
// all lessons saves linking each.
func buildSkeletons(t *testing.T) string {
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	overlay, source := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "all_test.go")
	replace := map[string]string{filepath.Join(here, "skeletons", "all_test.go"): source}
	imports, tests := "package skeletons\n\nimport \"testing\"\n", ""
	for _, l := range course.Lessons() {
		lesson := filepath.Join(here, l.ID)
		skeletons, err := filepath.Glob(filepath.Join(lesson, "_skeleton", "*.go"))
		if err != nil || len(skeletons) == 0 {
			t.Fatal(skeletons, err)
		}
		for _, file := range skeletons {
			replace[filepath.Join(lesson, filepath.Base(file))] = file
		}
		replace[filepath.Join(lesson, "importable_worlds.go")] = filepath.Join(lesson, "worlds_test.go")
		imports += fmt.Sprintf("import %s %q\n", l.ID, "seedbed.example/internal/teach/course/"+l.ID)
		tests += fmt.Sprintf("func Test_%s(t *testing.T) { %[1]s.TestWorlds(t) }\n", l.ID)
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	err = errors.Join(err, os.WriteFile(overlay, text, 0o666), os.WriteFile(source, []byte(imports+tests), 0o666))
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(dir, "worlds.test")
	build := exec.CommandContext(t.Context(), "go", "test", "-c", "-vet=off", "-ldflags=-w", "-o", program,
		"-overlay", overlay, "./skeletons")
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return program
}
