//go:build long || slow

package compatibility_test

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	seedbedmodule "seedbed.example/internal/base/module"
	"seedbed.example/internal/dev/compatibility"
)

func TestDocumentedNamesKeepTheirSignatures(t *testing.T) {
	names := compatibility.Promised(t, root, "api.txt")
	var paths []string
	for _, name := range names {
		directory, _, _ := strings.Cut(name, ".")
		paths = append(paths, seedbedmodule.Path+"/"+directory)
	}
	slices.Sort(paths)
	packages := importCompiled(t, slices.Compact(paths))

	facts := newAPI(seedbedmodule.Path, packages).signatures(names)
	for _, fact := range facts {
		// Otherwise a misspelled name would be described as missing, and the release would promise that it stays so.
		if strings.HasSuffix(fact, undeclared) {
			t.Error(fact)
		}
	}
	compatibility.Offers(t, root, "signatures.txt", facts)
}

// importCompiled returns the types of packages as the compiler has exported them. Other tests have put those into the
// build cache, so no source needs to be checked again.
func importCompiled(t *testing.T, paths []string) (packages []*types.Package) {
	list := exec.CommandContext(t.Context(), "go", "list", "-export", "-f={{.ImportPath}} {{.Export}}")
	list.Args = append(list.Args, paths...)
	out, _ := run(t, list, 0)
	exports := make(map[string]string)
	for line := range strings.Lines(out) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[path] = file
	}

	open := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	compiled := importer.ForCompiler(token.NewFileSet(), "gc", open)
	for _, path := range paths {
		p, err := compiled.Import(path)
		if err != nil {
			t.Fatal(err)
		}
		packages = append(packages, p)
	}
	return packages
}

// onlyPackage is an importer that answers each import with one package.
type onlyPackage struct{ *types.Package }

func (p onlyPackage) Import(string) (*types.Package, error) { return p.Package, nil }

// describeModule returns the signatures of a module whose package p has this source, and may import the package inner.
func describeModule(t *testing.T, source, inner string) []string {
	check := func(path, source string, imports types.Importer) *types.Package {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		config := types.Config{Importer: imports}
		p, err := config.Check(path, files, []*ast.File{file}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	internal := check("m.test/internal/inner", "package inner\n"+inner, nil)
	public := check("m.test/p", "package p\n"+source, onlyPackage{internal})
	names := strings.Fields("p.ID p.ID.Next p.ID.N p.First p.Node p.Most")
	return newAPI("m.test", []*types.Package{public}).signatures(names)
}

func TestOnlyIncompatibleChangesLoseLines(t *testing.T) {
	const (
		id    = "type ID struct{ N int }\nfunc (id ID) Next(by int) ID { return id }\n"
		rest  = "var First ID\ntype Node interface{ Start(id ID) }\nconst Most = 3\n"
		alias = "import \"m.test/internal/inner\"\ntype ID = inner.ID\n" + rest
	)
	before := describeModule(t, id+rest, "")
	for _, change := range []struct{ old, new, broken string }{
		{"by int", "steps int", ""},
		{"int) ID {", "int) (next ID) {", ""},
		{"N int", "N, M int", ""},
		{"N int", "N uint", "p.ID.N"},
		{"N int", "N int; M []int", "p.ID"},
		{"by int", "by int64", "p.ID.Next"},
		{"(id ID) Next(by int) ID { return id }", "(id *ID) Next(by int) ID { return *id }", "p.ID.Next"},
		{"Start(id ID)", "Start(id ID); Stop()", "p.Node"},
		{"Most = 3", "Most = 4", "p.Most"},
		{"var First", "var Second", "p.First"},
	} {
		after := describeModule(t, strings.Replace(alias, change.old, change.new, 1), strings.Replace(id, change.old, change.new, 1))
		var broken []string
		for _, line := range before {
			if !slices.Contains(after, line) {
				name, _, _ := strings.Cut(line, ":")
				broken = append(broken, name)
			}
		}
		if got := strings.Join(broken, " "); got != change.broken {
			t.Errorf("%s -> %s breaks %q, want %q", change.old, change.new, got, change.broken)
		}
	}
}
