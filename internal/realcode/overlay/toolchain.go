package overlay

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/gocmd"
)

// The supported versions of Go.
const (
	oldest    = 26
	newest    = 27
	supported = "Go 1.26 or 1.27"
)

// A Toolchain is the Go distribution that the go command uses in a directory.
type Toolchain struct {
	Root    string // GOROOT
	Version string // such as "go1.26.8"
	Minor   int    // 26
	Flags   string // GOFLAGS
	Cache   string // Seedbed's cache directory, which is kept from being trimmed while this process runs
	Overlay string // path of the file for the flag -overlay of the go command
	New     bool   // the overlay was written just now: the next build compiles the standard library
	// Env has the settings that the go command needs besides the overlay, for example to use Root.
	Env []string

	environment  environment // of the go command, besides Env
	onlyMachines bool        // see ForMachines
	portable     bool        // see makePortable
}

// Prepare returns a toolchain for the go command in dir, whose Overlay is set. It keeps files in
// the user's cache directory.
func Prepare(ctx context.Context, dir string) (*Toolchain, error) {
	return PrepareWith(ctx, dir, os.Environ())
}

// PrepareWith is [Prepare] with another environment than that of the process.
func PrepareWith(ctx context.Context, dir string, env []string) (*Toolchain, error) {
	return prepare(ctx, dir, env, false)
}

func prepare(ctx context.Context, dir string, env []string, onlyMachines bool) (*Toolchain, error) {
	if runtime.GOOS != "linux" && runtime.GOOS != "darwin" {
		return nil, fmt.Errorf("the scheduler for Go tests needs Linux, for example in a container, or macOS, not %s",
			runtime.GOOS)
	}
	cache, err := Cache(env)
	if err != nil {
		return nil, err
	}
	cachedir.Use(cache)
	t, err := find(ctx, dir, cache, env)
	if err != nil {
		return nil, err
	}
	t.Cache, t.onlyMachines = cache, onlyMachines
	return t, t.write(cache)
}

// Command returns a go command that builds with the overlay. The flags and arguments follow the
// subcommand.
func (t *Toolchain) Command(ctx context.Context, subcommand string, args ...string) *exec.Cmd {
	return t.Go().Command(ctx, append([]string{subcommand, "-overlay=" + t.Overlay}, args...)...)
}

// Go returns the go command of the toolchain, without the overlay.
func (t *Toolchain) Go() gocmd.Go {
	return gocmd.Go{Program: filepath.Join(t.Root, "bin", "go"), Env: slices.Concat(t.environment, t.Env)}
}

// find returns the toolchain that the go command uses in dir. Links to toolchains that the
// go command has downloaded are written below cache.
func find(ctx context.Context, dir, cache string, e environment) (*Toolchain, error) {
	program, err := e.goCommand()
	if err != nil {
		return nil, err
	}
	var env struct{ GOROOT, GOVERSION, GOMODCACHE, GOFLAGS, GOARCH string }
	found := gocmd.Go{Program: program, Dir: dir, Env: e}
	if err := found.JSON(ctx, &env, "env", "-json", "GOROOT", "GOVERSION", "GOMODCACHE", "GOFLAGS", "GOARCH"); err != nil {
		return nil, err
	}
	t := &Toolchain{Root: env.GOROOT, Version: env.GOVERSION, Flags: env.GOFLAGS, environment: e}
	if _, err := fmt.Sscanf(env.GOVERSION, "go1.%d", &t.Minor); err != nil || t.Minor < oldest || t.Minor > newest {
		return nil, fmt.Errorf("%s is not supported: use %s, for example with GOTOOLCHAIN=go1.%d.0", env.GOVERSION, supported, newest)
	}
	if inside(env.GOMODCACHE, env.GOROOT) {
		if err := t.link(cache); err != nil {
			return nil, err
		}
	}
	return t, t.makePortable(env.GOARCH)
}

func inside(dir, path string) bool {
	rest, err := filepath.Rel(dir, path)
	return err == nil && dir != "" && rest != ".." && !strings.HasPrefix(rest, ".."+string(filepath.Separator))
}

// link makes the toolchain appear at another path. The go command refuses to replace files in
// the module cache, and keeps the toolchains there that it has downloaded.
func (t *Toolchain) link(cache string) error {
	link := filepath.Join(cache, t.Version)
	if target, err := os.Readlink(link); err != nil || target != t.Root {
		if err := os.MkdirAll(cache, 0o777); err != nil {
			return err
		}
		temporary := fmt.Sprintf("%s.%d", link, os.Getpid())
		_ = os.Remove(temporary) // of a process that was killed: in containers, IDs repeat
		if err := os.Symlink(t.Root, temporary); err != nil {
			return err
		}
		if err := os.Rename(temporary, link); err != nil {
			return err
		}
	}
	t.Root = link
	t.Env = []string{"GOROOT=" + link, "GOTOOLCHAIN=local", "PATH=" + filepath.Join(link, "bin") + string(filepath.ListSeparator) + t.environment.get("PATH")}
	return nil
}

// Killed reports whether the error of a go command, with its output, says that a signal has ended it or one of its
// tools. Then nothing is wrong with what it was building.
func Killed(err error) bool { return strings.Contains(err.Error(), ": signal: ") }
