//go:build long || slow

package testwriter

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestFilesWithAwkwardTextsCompile(t *testing.T) {
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{
		"go.mod":        fmt.Sprintf("module example.com/texts\ngo 1.26\nrequire seedbed.example v0.0.0\nreplace seedbed.example => %q\n", root),
		"go.sum":        string(sums),
		"world_test.go": worldFile,
	}
	const seeds = 200
	for seed := range uint64(seeds) {
		files[fmt.Sprintf("seed%d_test.go", seed)] = strings.ReplaceAll(awkwardTest(t, seed), "TestNew", fmt.Sprint("TestSeed", seed))
	}
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}

	// It runs go vet too. A file with a build constraint would be missing from the list.
	list := exec.CommandContext(t.Context(), "go", "test", "-mod=mod", "-list", "Seed")
	list.Dir, list.Env = dir, append(os.Environ(), "GOWORK=off")
	out, err := list.CombinedOutput()
	if err != nil || strings.Count(string(out), "TestSeed") != seeds {
		t.Errorf("got %v:\n%s", err, out)
	}
}
