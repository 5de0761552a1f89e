//go:build long || slow

package maelstrom

import (
	"path/filepath"
	"testing"
)

func TestFailureIsReplayedWithTheProgramAroundIt(t *testing.T) {
	t.Chdir(t.TempDir())
	for file, want := range map[string]string{
		"grades/ada/lessons/c1/repros/a.json": "grades/ada/lessons/c1",
		"lessons/c1/repros/a.json":            "lessons/c1",
		"downloads/a.json":                    "lessons/c1",
		"../old/lessons/c1/repros/a.json":     "lessons/c1",
	} {
		got := placesOf(filepath.FromSlash("lessons/c1"), filepath.FromSlash(file))[0]
		if filepath.ToSlash(got) != want {
			t.Errorf("%s: got %s, want %s", file, got, want)
		}
	}
}
