package course_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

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
	for _, l := range course.Lessons() {
		t.Run(l.ID, func(t *testing.T) {
			replace := make(map[string]string)
			skeletons, err := filepath.Glob(filepath.Join(l.ID, "_skeleton", "*.go"))
			if err != nil || len(skeletons) == 0 {
				t.Fatal(skeletons, err)
			}
			here, err := os.Getwd()
			if err != nil {
				t.Fatal(err)
			}
			for _, file := range skeletons {
				replace[filepath.Join(here, l.ID, filepath.Base(file))] = filepath.Join(here, file)
			}
			text, err := json.Marshal(map[string]any{"Replace": replace})
			if err != nil {
				t.Fatal(err)
			}
			dir := t.TempDir() // Failures are saved here, not in the package, whose own test may be running.
			overlay, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "worlds.test")
			if err := os.WriteFile(overlay, text, 0o666); err != nil {
				t.Fatal(err)
			}
			if output, err := exec.CommandContext(t.Context(), "go", "test", "-c", "-o", program, "-overlay", overlay, "./"+l.ID).CombinedOutput(); err != nil {
				t.Fatalf("%v\n%s", err, output)
			}
			test := exec.CommandContext(t.Context(), program, "-test.v", "-test.run=^TestWorlds$")
			test.Dir = dir
			output, err := test.CombinedOutput()
			held, failed := strings.Count(string(output), "--- PASS: TestWorlds/"), strings.Count(string(output), "    --- FAIL: TestWorlds/")
			if err == nil || !strings.Contains(string(output), "--- PASS: TestWorlds/") || failed < 2 {
				t.Errorf("%d worlds hold, and %d fail:\n%s", held, failed, output)
			}
		})
	}
}
