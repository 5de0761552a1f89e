//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/realcode/assertion"
	"seedbed.example/internal/realcode/gobuild"
)

// sources are what a main package is built from.
type sources struct {
	importPath string
	hash       string   // of the files that are in no released module
	withC      []string // the packages that have C code
}

// readSources lists the packages of a program.
func (b *builder) readSources() (s sources, err error) {
	target, tags := b.target, b.tags
	listed, err := b.With("CGO_ENABLED=1").List(b.ctx, "-deps", "-tags="+tags, target)
	if err != nil {
		listed, err = b.With("CGO_ENABLED=0").List(b.ctx, "-deps", "-tags="+tags, target)
	}
	if err != nil {
		return s, err
	}
	var named []gocmd.Package
	sum := sha256.New()
	for _, p := range listed {
		if !p.DepOnly {
			named = append(named, p)
		}
		// The C code of the Antithesis SDK only talks to the platform of its makers.
		if len(p.CgoFiles) > 0 && !p.Standard && !strings.HasPrefix(p.ImportPath, assertion.Module+"/") {
			s.withC = append(s.withC, p.ImportPath)
		}
		if p.Standard || p.Module != nil && cmp.Or(p.Module.Replace, p.Module).Sum != "" {
			continue
		}
		// The build may have another setting of cgo than the list, and then other files.
		files := slices.Concat(p.GoFiles, p.CgoFiles, p.IgnoredGoFiles, p.SFiles, p.CFiles, p.CXXFiles, p.HFiles, p.EmbedFiles)
		files = slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") })
		for _, name := range sorted.From(slices.Values(files)) {
			text, err := os.ReadFile(filepath.Join(p.Dir, name))
			if err != nil {
				return s, err
			}
			fmt.Fprintf(sum, "%s/%s %x\n", p.ImportPath, name, sha256.Sum256(text))
		}
	}
	switch {
	case len(named) != 1:
		return s, fmt.Errorf("Command.Package %q must match one package, not %d", target, len(named))
	case named[0].Name != "main":
		return s, fmt.Errorf("%s is package %s: want a package main, or use World.Machine for a library",
			named[0].ImportPath, named[0].Name)
	}
	s.importPath, s.hash = named[0].ImportPath, fmt.Sprintf("%.8x", sum.Sum(nil))
	return s, nil
}

// compile builds a program, and makes its sources inputs of the test. The test does not import the program, so otherwise
// go test would print its cached result after the program has changed.
func (b *builder) compile(with gobuild.Builder, t gobuild.Target) (*os.File, error) {
	inputs, err := with.Inputs(b.ctx, t)
	testinputs.Files(inputs...)
	testinputs.Variables(gobuild.Variables...)

	// A build that fails says best what is wrong.
	file, failure := with.Build(b.ctx, t)
	if failure == nil && err != nil {
		testinputs.NeverCache()
	}
	return file, failure
}
