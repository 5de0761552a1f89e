package gocmd

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// A command exits with the code of an exec.ExitError, which for a failed go list would mean that a test has failed.
func TestErrorHasTheComplaintAndNoExitCode(t *testing.T) {
	_, err := Go{}.List(t.Context(), "./nowhere")
	if _, isExit := errors.AsType[*exec.ExitError](err); err == nil || isExit || !strings.Contains(err.Error(), "nowhere") {
		t.Errorf("got %#v", err)
	}

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := (Go{}).Output(ended, "version"); err != context.Canceled {
		t.Errorf("after the end of the context: got %v", err)
	}
}

func TestDirInModuleTakesOnlyImportPathsOfTheModule(t *testing.T) {
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	root, goMod := FindModule(here)
	own := ModulePath(goMod) + filepath.ToSlash(strings.TrimPrefix(here, root))
	for path, want := range map[string]string{own: here, own + "/...": "", ".": "", "fmt": "", "-n": ""} {
		if got := DirInModule(t.Context(), path); got != want {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}
