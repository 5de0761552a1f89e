package overlay

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func writtenToolchain(t *testing.T) *Toolchain {
	toolchain, err := ForMachines(t.Context(), ".", append(os.Environ(), "XDG_CACHE_HOME="+t.TempDir()))
	must(t, err)
	return toolchain
}

func TestOverlayFollowsItsPaths(t *testing.T) {
	toolchain := writtenToolchain(t)
	link := filepath.Join(t.TempDir(), "go")
	must(t, os.Symlink(toolchain.Root, link))
	toolchain.Root = link
	toolchain.Env = append(toolchain.Env, "GOROOT="+link)
	if err := toolchain.CheckApplies(t.Context()); err == nil || !strings.Contains(err.Error(), "without Seedbed's patched") {
		t.Errorf("got %v for the overlay of another GOROOT", err)
	}
	must(t, toolchain.write(toolchain.Cache))
	must(t, toolchain.CheckApplies(t.Context()))

	moved := toolchain.Cache + "-moved"
	must(t, os.Rename(toolchain.Cache, moved))
	must(t, os.Remove(link))
	again, err := find(t.Context(), ".", moved, os.Environ())
	must(t, err)
	must(t, os.Symlink(again.Root, link)) // a downloaded toolchain is reached through the cache
	must(t, toolchain.write(moved))
	must(t, toolchain.CheckApplies(t.Context()))
}

// Go 1.26.0 to 1.26.4 miss files of an overlay that are less than two seconds old: see backdate.
func TestOverlayIsRepairedAndNeverLooksNew(t *testing.T) {
	toolchain := writtenToolchain(t)
	path := filepath.Join(filepath.Dir(toolchain.Overlay), "testing/internal/textfile.go")
	want, err := os.ReadFile(path)
	must(t, err)
	for name, damage := range map[string]func() error{
		"removed":          func() error { return os.RemoveAll(filepath.Dir(path)) },
		"truncated":        func() error { return os.Truncate(path, 10) },
		"copied":           func() error { return os.WriteFile(path, want, 0o666) },
		"without its list": func() error { return os.Remove(toolchain.Overlay) },
	} {
		must(t, damage())
		must(t, toolchain.write(toolchain.Cache))
		got, err := os.ReadFile(path)
		must(t, err)
		info, err := os.Stat(path)
		must(t, err)
		if string(got) != string(want) || time.Since(info.ModTime()) < 2*time.Second {
			t.Errorf("%s: the file has %d of %d bytes, and the time %v", name, len(got), len(want), info.ModTime())
		}
	}
}

func TestBinaryWithoutOverlayIsRefused(t *testing.T) {
	toolchain, err := find(t.Context(), ".", t.TempDir(), os.Environ())
	must(t, err)
	err = CheckBinary(filepath.Join(toolchain.Root, "bin", "go"))
	if err == nil || !strings.Contains(err.Error(), "without Seedbed's patched") {
		t.Errorf("got %v for the go command", err)
	}
}
