// Package source finds the source of the running program, so that lessons and the playground can be built in any
// directory. It is the directory from which the program was built, or the version that the go command downloaded.
package source

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"seedbed.example/internal/base/gocmd"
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
		dir, goMod := gocmd.FindModule(filepath.Dir(file))
		if gocmd.ModulePath(goMod) == path {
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

// A Place is a directory in which the go command runs.
type Place struct {
	Dir   string
	Alone bool // its module is in no workspace, even if a directory above it has a go.work
}

// Go returns the go command of the place.
func (p Place) Go() gocmd.Go {
	g := gocmd.Go{Dir: p.Dir}
	if p.Alone {
		return g.With("GOWORK=off")
	}
	return g
}

// Command returns a go command that compiles in the place.
func (p Place) Command(ctx context.Context, args ...string) *exec.Cmd {
	return p.compiler(ctx).Command(ctx, args...)
}
