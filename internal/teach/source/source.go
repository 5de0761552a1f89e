// Package source finds the source of the running program, so that lessons and the playground can be built in any
// directory. It is the directory from which the program was built, or the version that the go command downloaded.
package source

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"seedbed.example/internal/base/module"
)

// A Source says where the code of a module is.
type Source struct {
	Path string
	Dir  string // a clone; if it is "", the code is that of the following two

	Origin  string // the path under which it is downloaded, which is another one for a fork
	Version string
}

func (s Source) String() string {
	if s.Dir != "" {
		return s.Dir
	}
	return s.Origin + "@" + s.Version
}

// Seedbed returns the source of the Seedbed that is in this program.
func Seedbed() (Source, error) {
	_, file, _, _ := runtime.Caller(0)
	return locate(module.Info(), module.Path, file)
}

// program returns the source of the main package. It must be called by the main goroutine.
func program(info *debug.BuildInfo) (Source, error) {
	for skip := 0; ; skip++ {
		pc, file, _, ok := runtime.Caller(skip)
		if !ok || runtime.FuncForPC(pc).Name() == "main.main" {
			return locate(info, info.Main.Path, file)
		}
	}
}

// locate returns the source of a module of a program. The compiler has recorded the name of one of its files.
func locate(info *debug.BuildInfo, path, file string) (Source, error) {
	m := module.Find(info, path)
	if m.Sum == "" && filepath.IsAbs(file) { // without a checksum it was not downloaded, or it is vendored
		if dir := enclosing(filepath.Dir(file), path); dir != "" {
			return Source{Path: path, Dir: dir}, nil
		}
	}
	// The go command also makes up versions for work trees, which need not be published.
	if m.Sum != "" || path != info.Main.Path && strings.HasPrefix(m.Version, "v") {
		return Source{Path: path, Origin: m.Path, Version: m.Version}, nil
	}
	return Source{}, fmt.Errorf("this program was built from a directory with %s that it can't find, because that "+
		"has moved or because of -trimpath: run it there or in a module that requires it, or install it again", path)
}

// enclosing returns the root of the module that a directory is in, if that module has a path, and otherwise "".
func enclosing(dir, path string) string {
	for ; ; dir = filepath.Dir(dir) {
		text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		for line := range strings.Lines(string(text)) {
			if words := strings.Fields(line); len(words) > 1 && words[0] == "module" && strings.Trim(words[1], `"`) == path {
				return dir
			}
		}
		if err == nil || dir == filepath.Dir(dir) {
			return ""
		}
	}
}

// A Place is a directory in which the go command runs.
type Place struct {
	Dir   string
	Alone bool // its module is in no workspace, even if a directory above it has a go.work
}

// Command returns a go command that runs in the place.
func (p Place) Command(ctx context.Context, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir = p.Dir
	c.Env = c.Environ()
	if p.Alone {
		c.Env = append(c.Env, "GOWORK=off")
	}
	countPackagesOf(ctx, c)
	return c
}

// Go runs the go command and returns what it prints.
func (p Place) Go(ctx context.Context, args ...string) (string, error) {
	return output(ctx, p.Command(ctx, args...))
}

func output(ctx context.Context, c *exec.Cmd) (string, error) {
	text, err := c.Output()
	var failed *exec.ExitError
	switch {
	case err != nil && ctx.Err() != nil:
		return "", ctx.Err()
	case errors.As(err, &failed):
		return "", fmt.Errorf("%s: %w\n%s", strings.Join(c.Args, " "), err, bytes.TrimSpace(failed.Stderr))
	}
	return strings.TrimSpace(string(text)), err
}

// NeedGo returns an error if there is no go command for a purpose.
func NeedGo(purpose string) error {
	if _, err := exec.LookPath("go"); err != nil {
		return fmt.Errorf("%s needs Go, and there is no go command in PATH: install it from https://go.dev/dl", purpose)
	}
	return nil
}
