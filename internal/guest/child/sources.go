//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// A listedPackage is what go list says about a package of a program.
type listedPackage struct {
	Name, ImportPath, Dir string
	DepOnly, Standard     bool
	Module                *listedModule

	// The build may have another setting of cgo than the list, and then other files.
	GoFiles, CgoFiles, IgnoredGoFiles, SFiles, CFiles, HFiles, EmbedFiles []string
}

type listedModule struct {
	GoMod, Sum string
	Replace    *listedModule
}

// readSources returns the import path of a main package, and a hash of its sources that are in no released module.
//
// Reading them also makes them inputs of the test. The test does not import the program, so otherwise go test would
// print its cached result after the program has changed.
func (b *builder) readSources(target, tags string) (importPath, hash string, err error) {
	const fields = "-json=Name,ImportPath,Dir,DepOnly,Standard,Module," +
		"GoFiles,CgoFiles,IgnoredGoFiles,SFiles,CFiles,HFiles,EmbedFiles"
	pure := b.With("CGO_ENABLED=0") // like the first attempt to build it
	listed, err := pure.Go(b.ctx, "list", "-deps", "-tags="+tags, fields, target)
	if err != nil {
		listed, err = b.run(b.Dir, "list", "-deps", "-tags="+tags, fields, target)
	}
	if err != nil {
		return "", "", err
	}
	var named []listedPackage
	sum := sha256.New()
	for packages := json.NewDecoder(strings.NewReader(listed)); packages.More(); {
		var p listedPackage
		if err := packages.Decode(&p); err != nil {
			return "", "", fmt.Errorf("go list %s: %w", target, err)
		}
		if !p.DepOnly {
			named = append(named, p)
		}
		if p.Standard || p.Module != nil && cmp.Or(p.Module.Replace, p.Module).Sum != "" {
			continue
		}
		files := slices.Concat(p.GoFiles, p.CgoFiles, p.IgnoredGoFiles, p.SFiles, p.CFiles, p.HFiles, p.EmbedFiles)
		files = slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") })
		for _, name := range slices.Sorted(slices.Values(files)) {
			text, err := os.ReadFile(asInput(filepath.Join(p.Dir, name)))
			if err != nil {
				return "", "", err
			}
			fmt.Fprintf(sum, "%s/%s %x\n", p.ImportPath, name, sha256.Sum256(text))
		}
		for _, name := range p.EmbedFiles {
			_, _ = os.Stat(asInput(filepath.Dir(filepath.Join(p.Dir, name)))) // changes when a file is added
		}
		_, _ = os.Stat(asInput(p.Dir))
		if p.Module != nil && p.Module.GoMod != "" {
			_, _ = os.Stat(asInput(p.Module.GoMod))
		}
	}
	switch {
	case len(named) != 1:
		return "", "", fmt.Errorf("Command.Package %q must match one package, not %d", target, len(named))
	case named[0].Name != "main":
		return "", "", fmt.Errorf("%s is package %s: want a package main, or use World.Machine for a library",
			named[0].ImportPath, named[0].Name)
	}
	return named[0].ImportPath, fmt.Sprintf("%.8x", sum.Sum(nil)), nil
}

// asInput returns a name of a file that begins with the directory of the test. The go command ignores what a test
// reads under a name outside of its module.
func asInput(file string) string {
	if relative, err := filepath.Rel(realDirectory(), file); err == nil {
		return firstDirectory + "/" + relative
	}
	return file
}

var realDirectory = sync.OnceValue(func() string {
	real, _ := filepath.EvalSymlinks(firstDirectory)
	return real
})
