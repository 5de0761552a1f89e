package origin

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/sorted"
)

// A test may change these.
var (
	firstDirectory, _ = os.Getwd()
	firstEnvironment  = os.Environ()
)

// OwnSources returns the [Sources] of this program.
var OwnSources = sync.OnceValue(func() string { return Sources(module.Info(), firstDirectory) })

// Sources returns a hash of the code of a program or test, without Go and Seedbed. It is the same on every platform.
// The result is "" if the go command does not find that code from the directory.
func Sources(info *debug.BuildInfo, directory string) string {
	target, isTest := strings.CutSuffix(info.Path, ".test")
	list := gocmd.Go{Dir: directory, Env: firstEnvironment}.With("GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0", "GOPROXY=off")
	args := []string{"-deps", fmt.Sprint("-test=", isTest), "-buildvcs=false", "-tags=" + module.Setting(info, "-tags"), target}
	packages, err := list.List(context.Background(), args...)
	if err != nil {
		return ""
	}
	sum := sha256.New()
	for _, p := range packages {
		if err := describe(sum, p); err != nil {
			return ""
		}
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// describe writes what identifies the code of a package.
func describe(out io.Writer, p gocmd.Package) error {
	if p.Standard || p.Module == nil || p.Module.Path == module.Path {
		return nil
	}
	used := cmp.Or(p.Module.Replace, p.Module)
	if used.Version != "" {
		fmt.Fprintln(out, used.Path, used.Version)
		return nil
	}
	names := slices.Concat(p.GoFiles, p.IgnoredGoFiles, p.EmbedFiles)
	names = slices.DeleteFunc(names, filepath.IsAbs) // the generated main function of a test
	sorted.Strings(names)
	for _, name := range names {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return err
		}
		text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) // Git for Windows converts them
		fmt.Fprintf(out, "%s %x\n", name, sha256.Sum256(text))
	}
	return nil
}
