package main

import (
	"errors"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
)

// A tree has the Go packages of all modules of the repository. It is read from the source, because go list would
// download the dependencies of each module, and would see the files of only one platform.
type tree struct {
	files    fs.FS
	packages map[string]*goPackage // by directory
	modules  []string              // the directories of the nested modules
}

type goPackage struct {
	imports     []string // directories in the repository
	testImports []string // the same for its tests and their testdata
	embeds      bool     // it imports package embed, so any file below it may be a part of it
	testSource  string
}

// readTree reads the Go files among the paths.
func readTree(files fs.FS, paths []string) (*tree, error) {
	t := &tree{files: files, packages: make(map[string]*goPackage)}
	for _, file := range paths {
		dir := path.Dir(file)
		switch {
		case inTestdata(file):
		case path.Ext(file) == ".go":
			t.packages[dir] = new(goPackage)
		case path.Base(file) == "go.mod" && dir != ".":
			t.modules = append(t.modules, dir)
		}
	}
	for _, file := range paths {
		owner := t.owner(file)
		if path.Ext(file) != ".go" || owner == "" {
			continue
		}
		source, err := fs.ReadFile(files, file)
		if errors.Is(err, fs.ErrNotExist) { // it is deleted, but git still lists it
			continue
		}
		if err != nil {
			return nil, err
		}
		t.packages[owner].add(file, string(source))
	}
	return t, nil
}

func (p *goPackage) add(file, source string) {
	// A file with a syntax error gives the imports before that. Reporting it is up to the compiler.
	syntax, _ := parser.ParseFile(token.NewFileSet(), file, source, parser.ImportsOnly)
	var own []string
	embeds := false
	for _, spec := range syntax.Imports {
		imported := strings.Trim(spec.Path.Value, "\"`")
		embeds = embeds || imported == "embed"
		if dir, ok := strings.CutPrefix(imported, module.Path+"/"); ok {
			own = append(own, dir)
		}
	}
	if onlyForTests(file) {
		p.testImports = append(p.testImports, own...)
		p.testSource += source
		return
	}
	p.imports = append(p.imports, own...)
	p.embeds = p.embeds || embeds
}

// owner returns the directory of the nearest package around a file, or "". The package at the root owns only its Go
// files, or no path would be unknown.
func (t *tree) owner(file string) string {
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		if t.packages[dir] != nil {
			return dir
		}
	}
	if path.Dir(file) == "." && path.Ext(file) == ".go" {
		return "."
	}
	return ""
}

// compiledInto returns the packages of which a file is a part, also for those who import them.
func (t *tree) compiledInto(file string) (dirs []string) {
	owner := t.owner(file)
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		p := t.packages[dir]
		switch {
		case p == nil:
		case dir == owner && !onlyForTests(file):
			dirs = append(dirs, dir)
		case dir != owner && p.embeds: // as the course embeds its lessons, with their tests
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// packagesIn returns the packages in a directory and below it. For "." they are those of the root module.
func (t *tree) packagesIn(top string) (dirs []string) {
	for dir := range t.packages {
		if within(dir, top) || top == "." && t.inRootModule(dir) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

func (t *tree) inRootModule(file string) bool {
	return !slices.ContainsFunc(t.modules, func(dir string) bool { return within(file, dir) })
}

// testOfRootModule returns the content of a test of the root module, or of its testdata. For other files, and for one that
// is deleted, it returns nil.
func (t *tree) testOfRootModule(file string) []byte {
	if !onlyForTests(file) || !t.inRootModule(file) {
		return nil
	}
	text, _ := fs.ReadFile(t.files, file)
	return text
}

// withImports returns some packages and all that they import, directly or not.
func (t *tree) withImports(dirs []string) map[string]bool {
	reached := make(map[string]bool)
	var visit func(dirs []string)
	visit = func(dirs []string) {
		for _, dir := range dirs {
			if reached[dir] || t.packages[dir] == nil {
				continue
			}
			reached[dir] = true
			visit(t.packages[dir].imports)
		}
	}
	visit(dirs)
	return reached
}

func within(file, dir string) bool { return file == dir || strings.HasPrefix(file, dir+"/") }

func inTestdata(file string) bool { return strings.Contains("/"+file, "/testdata/") }

func onlyForTests(file string) bool { return strings.HasSuffix(file, "_test.go") || inTestdata(file) }
