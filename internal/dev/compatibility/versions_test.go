//go:build long || slow

package compatibility_test

import (
	"os"
	"path/filepath"
	"testing"
)

func TestNewerFilesAreRefused(t *testing.T) {
	const tooNew = "version 99 is too new"
	for _, c := range []struct {
		file, text string
		args       []string
		want       string
	}{
		{"a.repro.json", `{"seedbed-repro": 99, "plan": 1}`, []string{"replay", "a.repro.json"}, tooNew},
		{"plan.json", `{"steps": 1, "seedbed-plan": 99}`, []string{"run", "raft", "--faults", "plan.json"}, tooNew},
		{"a.jsonl", `{"seedbed-history": 99, "model": 1}`, []string{"check", "a.jsonl"}, "version 99"},
		{"lessons/disk/.version", `{"seedbed-lesson": 99}`, []string{"learn", "check", "disk"}, tooNew},
		{"lessons/disk/.version", `{"seedbed-lesson": 99}`, []string{"learn", "hint", "disk"}, tooNew},
		{"lessons/disk/.version", `{"seedbed-lesson": 99}`, []string{"learn", "solution"}, tooNew},
	} {
		dir := t.TempDir()
		file := filepath.Join(dir, c.file)
		write(t, file, c.text+"\n")
		_, message := seedbed(t, dir, 2, c.args...)
		contains(t, message, filepath.FromSlash(c.file), c.want)
		if left, _ := os.ReadDir(filepath.Dir(file)); len(left) != 1 || string(read(t, file)) != c.text+"\n" {
			t.Errorf("%v has changed the file or its directory, which has %v", c.args, left)
		}
	}
}

func TestStartedLessonHasAVersion(t *testing.T) {
	module := learnerModule(t)
	seedbed(t, module, 0, "learn", "start", "disk")
	contains(t, string(read(t, filepath.Join(module, "lessons", "disk", ".version"))), `"seedbed-lesson": 1`)
	seedbed(t, module, 0, "learn", "hint")
}

func TestPlaygroundAddressHasAVersion(t *testing.T) {
	first := askPlayground(t, `{"scenario": "lock", "parameters": {"operations": "5"}}`)
	contains(t, string(first.Run), `"seedbed-playground":1`)
	if again := askPlayground(t, string(first.Run)); string(again.Run) != string(first.Run) {
		t.Errorf("%s opens as %s, with the error %q", first.Run, again.Run, again.Error)
	}
	contains(t, askPlayground(t, `{"scenario": 7, "seedbed-playground": 4}`).Error, "version 4 is too new")
}
