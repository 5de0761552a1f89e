package seedbed_test

import (
	"go/build"
	"slices"
	"strings"
	"testing"
)

// The first build of a user's test compiles all that the package imports, directly or not.
func TestPublicPackagesCompileOnlyWhatTheyNeed(t *testing.T) {
	all := packages(t)
	for _, c := range []struct {
		dir      string
		needs    string   // one of its indirect imports, which shows that the test follows them
		unwanted []string // directories of this repository, or import paths; each stands for those below it too
	}{
		{"simtest", "internal/core/simdisk", []string{"internal/teach", "go/types", "net/http", "crypto/tls"}},
		{"porcupinecheck", "internal/core/checklog", []string{"internal/run/runner", "internal/core/engine", "internal/realcode"}},
	} {
		importers := importersBelow(all, c.dir)
		if importers[c.needs] == "" {
			t.Errorf("%s does not import %s", c.dir, c.needs)
		}
		isUnwanted := func(path string) bool {
			return slices.ContainsFunc(c.unwanted, func(unwanted string) bool { return within(path, unwanted) })
		}
		for imported, importer := range importers {
			// Of a chain of unwanted imports, the first is the one to remove.
			if isUnwanted(imported) && !isUnwanted(importer) {
				t.Errorf("%s compiles %s, because %s imports it", c.dir, imported, importer)
			}
		}
	}
}

// importersBelow returns the packages that the one in dir imports, directly or through packages of this repository, each
// with one of its importers. Packages of this repository are named by their directories.
func importersBelow(all map[string]*build.Package, dir string) map[string]string {
	importers := make(map[string]string)
	for queue := []string{dir}; len(queue) > 0; queue = queue[1:] {
		importer := queue[0]
		for _, path := range all[importer].Imports {
			imported := strings.TrimPrefix(path, "seedbed.example/")
			if importers[imported] != "" {
				continue
			}
			importers[imported] = importer
			if imported != path {
				queue = append(queue, imported)
			}
		}
	}
	return importers
}

// A test inside a package makes Go compile that package again, with all that its external tests import and that imports it.
// For the runner, that is a twentieth of the time of go test ./... with empty caches.
func TestOrdinaryTestsOfLargePackagesAreExternal(t *testing.T) {
	all := packages(t)
	for _, dir := range []string{
		"internal/report/explain", "internal/report/runpage", "internal/run/faults", "internal/run/runner", "internal/search/stepshrinker",
	} {
		if inside := all[dir].TestGoFiles; len(inside) > 0 {
			t.Errorf("%s has %v inside the package: make them external, or give them the build tags long || slow", dir, inside)
		}
	}
}
