package seedbed_test

import (
	"errors"
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// layers are the packages of ARCHITECTURE.md from the lowest to the highest. A package may
// import those of its own layer and below.
var layers = [][]string{
	{"sim/choice", "internal/jsonfile", "internal/garbage"},
	{"network", "clock", "storage", "sim/history"},
	{"internal/linux", "internal/machine", "internal/overlay"},
	{"sim"},
	{"sim/faults", "sim/live", "sim/simhttp", "sim/machinetest", "models"},
	{"checkers", "protocols"},
	{"scenarios"},
	{"internal"},
	{"simtest", "cli"},
	{"cmd", "examples", "internal/released"},
}

func layer(path string) int {
	best, length := -1, 0
	for i, packages := range layers {
		for _, p := range packages {
			if (path == p || strings.HasPrefix(path, p+"/")) && len(p) > length {
				best, length = i, len(p)
			}
		}
	}
	return best
}

func TestPackagesImportDownwards(t *testing.T) {
	checked := 0
	err := filepath.WalkDir(".", func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		_, noModule := os.Stat(filepath.Join(dir, "go.mod"))
		if dir != "." && (noModule == nil || entry.Name() == "testdata" || strings.HasPrefix(entry.Name(), ".")) {
			return filepath.SkipDir
		}
		// This opens the files here. If go list did, go test would not know that the result depends on them, and would cache it.
		found, err := build.ImportDir(dir, 0)
		var none *build.NoGoError
		if errors.As(err, &none) {
			return nil
		}
		if err != nil {
			return err
		}
		path := filepath.ToSlash(dir)
		from := layer(path)
		if from < 0 && dir != "." {
			t.Errorf("package %s is in no layer", path)
		}
		for _, imported := range found.Imports {
			if to, own := strings.CutPrefix(imported, "seedbed.example/"); own && layer(to) >= 0 {
				if checked++; layer(to) > from {
					t.Errorf("%s imports %s, which is above it", path, to)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if checked < 100 {
		t.Errorf("only %d imports were checked", checked)
	}
}
