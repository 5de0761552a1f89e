package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"

	"seedbed.example/internal/base/prose"
)

// self returns the command that runs this program again, ready to be pasted into
// a shell. A program started by go run is deleted when it ends, so it is go run
// again.
func self() string {
	path, err := os.Executable()
	if err != nil {
		return "seedbed"
	}
	if strings.Contains(path, "go-build") {
		if info, ok := debug.ReadBuildInfo(); ok && info.Path != "" {
			return "go run " + info.Path
		}
	}
	if found, err := exec.LookPath(filepath.Base(path)); err == nil && found == path {
		return filepath.Base(path)
	}
	return quote(os.Args[0])
}

// quote quotes text for a shell, if it needs to be.
func quote(text string) string { return prose.Quote(text) }
