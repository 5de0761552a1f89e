package course

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/teach/source"
)

// Check runs the worlds with the learner's code in a directory, until one fails. It returns what go test prints.
func (l Lesson) Check(ctx context.Context, place source.Place, dir string) (output string, passed bool, err error) {
	// Saved failures of the worlds would run first. The rest of testdata is the learner's.
	if err := os.RemoveAll(filepath.Join(dir, "testdata", "seedbed", "TestWorlds")); err != nil {
		return "", false, err
	}
	temporary, err := os.MkdirTemp("", "seedbed")
	if err != nil {
		return "", false, err
	}
	defer os.RemoveAll(temporary)
	if place.Dir, err = filepath.Abs(dir); err != nil {
		return "", false, err
	}
	overlay, err := l.writeOverlay(place.Dir, temporary)
	if err != nil {
		return "", false, err
	}
	text, err := place.Command(ctx, "test", "-overlay", overlay, "-count=1", "-v", "-failfast",
		"-artifacts", "-outputdir", place.Dir, "-run=^TestWorlds$", ".").CombinedOutput()
	if failed := new(exec.ExitError); errors.As(err, &failed) {
		return string(text), false, ctx.Err()
	}
	return string(text), err == nil, err
}

// writeOverlay writes a file for the flag -overlay that adds the worlds to the code in a directory. In code that was
// begun when Seedbed had another module path, it also changes the imports.
func (l Lesson) writeOverlay(dir, temporary string) (path string, err error) {
	files := make(map[string][]byte)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	for _, e := range entries {
		if filepath.Ext(e.Name()) != ".go" {
			continue
		}
		text, _ := os.ReadFile(filepath.Join(dir, e.Name())) // the go command reports what it can't read
		if current := module.Translate(text); !bytes.Equal(current, text) {
			files[e.Name()] = current
		}
	}
	files["worlds_test.go"] = []byte(l.Worlds())
	replace := make(map[string]string)
	for name, text := range files {
		replace[filepath.Join(dir, name)] = filepath.Join(temporary, name)
		if err := os.WriteFile(filepath.Join(temporary, name), text, 0o666); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	path = filepath.Join(temporary, "overlay.json")
	return path, os.WriteFile(path, text, 0o666)
}
