package seedbed_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A fileImport is one import of a Go file.
type fileImport struct {
	file, path string
	isBlank    bool
}

// allImports returns those of the Go files of all modules, whatever their build constraints. The programs that tests build
// from their testdata count too, but frozen files don't.
func allImports(t *testing.T) (all []fileImport) {
	err := filepath.WalkDir(".", func(file string, entry fs.DirEntry, err error) error {
		file = filepath.ToSlash(file)
		switch {
		case err != nil:
			return err
		case slices.Contains([]string{".git", "testdata/released", "lessons", "dist"}, file) && entry.IsDir():
			return fs.SkipDir
		case entry.IsDir() || !strings.HasSuffix(file, ".go"):
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range parsed.Imports {
			isBlank := spec.Name != nil && spec.Name.Name == "_"
			all = append(all, fileImport{file, strings.Trim(spec.Path.Value, `"`), isBlank})
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// docs/decisions/design.md says what each of these libraries is for. The compiler refuses an import that is not used, unless
// it is a blank one.
func TestChosenLibrariesAreInUse(t *testing.T) {
	imports := allImports(t)
	for _, c := range []struct {
		library, directory string
		isForTests         bool
	}{
		{"github.com/anishathalye/porcupine", "checkers", false},
		{"pgregory.net/rapid", "simtest", false},
		{"github.com/google/go-cmp", "checkers", true},
		{"golang.org/x/exp", "internal/dev/figures", false},
	} {
		uses := func(i fileImport) bool {
			isTest := strings.HasSuffix(i.file, "_test.go")
			return within(i.path, c.library) && path.Dir(i.file) == c.directory && !i.isBlank && isTest == c.isForTests
		}
		if !slices.ContainsFunc(imports, uses) {
			t.Errorf("%s no longer uses %s: keep it, or give the library another job and name that here", c.directory, c.library)
		}
	}
}

// It requires the newest x/tools, to which the go command would raise the modules of users.
func TestModulesOfUsersDoNotRequireExp(t *testing.T) {
	for _, file := range []string{"go.mod", "fleet/go.mod"} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(text), "golang.org/x/exp ") {
			t.Errorf("%s requires golang.org/x/exp: use it only in a module of internal/dev", file)
		}
	}
}
