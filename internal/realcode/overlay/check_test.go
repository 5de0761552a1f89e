//go:build linux && (long || slow)

package overlay

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFirstUseChecksThatRunsRepeat(t *testing.T) {
	toolchain, err := Prepare(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	overlay, err := os.ReadFile(toolchain.Overlay)
	if err != nil {
		t.Fatal(err)
	}
	toolchain.Overlay = filepath.Join(t.TempDir(), "overlay.json") // the result is kept beside it
	if err := os.WriteFile(toolchain.Overlay, overlay, 0o666); err != nil {
		t.Fatal(err)
	}
	checks := 0
	begins := func(string) { checks++ }

	varying := strings.NewReplacer("seen.Sum64()", "os.Getpid()", `"fmt"`, `"fmt"; "os"`).Replace(repeatable)
	err = toolchain.checkOnce(t.Context(), varying, begins)
	if err == nil || !strings.Contains(err.Error(), "12 different results") ||
		!strings.Contains(err.Error(), "run the command on linux/amd64") {
		t.Errorf("with runs that differ: got %v, want a refusal that names the tested platform", err)
	}
	for range 2 {
		if err := toolchain.checkOnce(t.Context(), repeatable, begins); err != nil {
			t.Error(err)
		}
	}
	if checks != 2 {
		t.Errorf("%d checks, want one that fails and one that passes and is remembered", checks)
	}
}

func TestSeedMustMatter(t *testing.T) {
	err := sameForOneSeed("TestA", "SEED=", func(...string) (string, error) { return "observed 1", nil })
	if err == nil || !strings.Contains(err.Error(), "the same result with another seed") {
		t.Errorf("got %v, want an error about the seed", err)
	}
}
