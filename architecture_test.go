package seedbed_test

import (
	"errors"
	"go/build"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// layers are the directories of ARCHITECTURE.md from the lowest to the highest. A package may
// import those of its own layer and below. A directory stands for all packages in it.
var layers = [][]string{
	{"sim/choice", "internal/base"},
	{"network", "clock", "storage", "sim/history", "internal/core", "internal/histories/historyfile"},
	{"internal/plugin", "internal/run/sabotage"},
	{"internal/run/surroundings", "internal/run/guests"},
	{"internal/realcode"},
	{"sim"},
	{"sim/faults", "internal/run/faults", "sim/buggify", "sim/live", "sim/simhttp", "sim/postgres", "sim/redis", "sim/machinetest", "sim/nativetest", "models",
		"internal/run/shadow", "internal/plugin/narrate"},
	{"invariant"},
	{"checkers", "protocols"},
	{"internal/run"},
	{"scenarios", "internal/teach/bundled"},
	{"internal/report"},
	{"internal/search"},
	{"internal/gotest", "internal/histories", "internal/teach"},
	{"simtest", "cli", "porcupinecheck"},
	{"cmd", "examples"},
	{"internal/dev"},
}

// wings are the optional parts of Seedbed, each with the packages outside of any wing that may import it. The commands, and
// the tools of this repository, may import all.
var wings = map[string][]string{
	"internal/realcode": {
		"sim", "sim/postgres", "sim/redis", "scenarios/web", "simtest", // the faces of real code
		"internal/search/executor", "internal/search/diagnosis", "internal/search/doctor",
	},
	"internal/gotest":    nil,
	"internal/histories": nil,
	"internal/teach":     {"scenarios/builtin"},
}

func within(path, dir string) bool { return path == dir || strings.HasPrefix(path, dir+"/") }

func layer(path string) int {
	best, length := -1, 0
	for i, packages := range layers {
		for _, p := range packages {
			if within(path, p) && len(p) > length {
				best, length = i, len(p)
			}
		}
	}
	return best
}

// packages returns the packages of all modules of the repository, by their directories.
func packages(t *testing.T) map[string]*build.Package {
	all := make(map[string]*build.Package)
	withAllTests := build.Default
	withAllTests.BuildTags = []string{"slow"}
	err := filepath.WalkDir(".", func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || dir == "." {
			return err
		}
		if name := entry.Name(); name == "testdata" || name == "node_modules" || strings.HasPrefix(name, ".") ||
			dir == "lessons" { // which the learn command writes
			return filepath.SkipDir
		}
		// This opens the files here. If go list did, go test would not know that the result depends on them, and would cache it.
		found, err := withAllTests.ImportDir(dir, 0)
		var none *build.NoGoError
		if errors.As(err, &none) {
			return nil
		}
		all[filepath.ToSlash(dir)] = found
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// own returns the directories of the imported packages that are in this repository.
func own(imports ...[]string) (dirs []string) {
	for _, imported := range slices.Concat(imports...) {
		if dir, ok := strings.CutPrefix(imported, "seedbed.example/"); ok {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

func TestPackagesImportDownwards(t *testing.T) {
	checked := 0
	for path, found := range packages(t) {
		if within(path, "fleet") || within(path, "integrations") {
			continue // modules of their own, which the root module can't import
		}
		from := layer(path)
		if from < 0 {
			t.Errorf("package %s is in no layer", path)
		}
		for _, to := range own(found.Imports) {
			if checked++; layer(to) > from {
				t.Errorf("%s imports %s, which is above it", path, to)
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d imports were checked", checked)
	}
}

func TestSimulatorLeavesOutItsWings(t *testing.T) {
	exempt := []string{"cli", "cmd", "examples", "fleet", "integrations", "internal/dev"}
	exempt = slices.AppendSeq(exempt, maps.Keys(wings))
	all := packages(t)
	for wing, allowed := range wings {
		var importers []string
		for path, found := range all {
			isExempt := slices.ContainsFunc(exempt, func(dir string) bool { return within(path, dir) })
			if !isExempt && slices.ContainsFunc(own(found.Imports), func(to string) bool { return within(to, wing) }) {
				importers = append(importers, path)
			}
		}
		slices.Sort(importers)
		if want := slices.Sorted(slices.Values(allowed)); !slices.Equal(importers, want) {
			t.Errorf("%s is imported by %q, want only %q", wing, importers, want)
		}
	}
}

// The first build of a user's test compiles all that the package imports, directly or not.
func TestPublicPackagesCompileOnlyWhatTheyNeed(t *testing.T) {
	all := packages(t)
	for dir, unwanted := range map[string][]string{
		"simtest":        {"internal/teach", "go/types", "net/http", "crypto/tls"},
		"porcupinecheck": {"internal/run/runner", "internal/core/engine", "internal/realcode"},
	} {
		compiled := []string{dir}
		for i := 0; i < len(compiled); i++ {
			for _, path := range all[compiled[i]].Imports {
				imported, isOwn := strings.CutPrefix(path, "seedbed.example/")
				if slices.ContainsFunc(unwanted, func(u string) bool { return within(imported, u) }) {
					t.Errorf("%s compiles %s, because %s imports it", dir, imported, compiled[i])
				} else if isOwn && !slices.Contains(compiled, imported) {
					compiled = append(compiled, imported)
				}
			}
		}
	}
}

// A reader copies an example to another module, in which neither it nor its tests can import internal packages. The
// exception is the program of the README's first command: with the public ones it would compile every subcommand. What
// a reader copies of it is its directory command.
func TestExamplesImportNothingInternal(t *testing.T) {
	checked := 0
	for path, found := range packages(t) {
		if !within(path, "examples") || path == "examples/raft" {
			continue
		}
		for _, to := range own(found.Imports, found.TestImports, found.XTestImports) {
			if checked++; slices.Contains(strings.Split(to, "/"), "internal") {
				t.Errorf("%s imports %s, which a copy of it can't", path, to)
			}
		}
	}
	if checked < 20 {
		t.Errorf("only %d imports were checked", checked)
	}
}

// With a seed of its own, rapid could fail a change that has nothing to do with the failure. .ci/slow tries other seeds.
func TestRapidHasAFixedSeed(t *testing.T) {
	for dir, found := range packages(t) {
		usesRapid := slices.Contains(slices.Concat(found.TestImports, found.XTestImports), "pgregory.net/rapid")
		if _, err := os.Stat(dir + "/rapidseed_test.go"); usesRapid && err != nil {
			t.Errorf("the tests of %s use rapid with a random seed: copy rapidseed_test.go of clock or of examples/lease", dir)
		}
	}
}

// docs/decisions/design.md says what each of these libraries is for.
func TestChosenLibrariesAreInUse(t *testing.T) {
	all := packages(t)
	for _, c := range []struct {
		library string
		imports []string
	}{
		{"github.com/anishathalye/porcupine", all["checkers"].Imports},
		{"pgregory.net/rapid", all["simtest"].Imports},
		{"github.com/google/go-cmp/cmp", slices.Concat(all["checkers"].TestImports, all["checkers"].XTestImports)},
		{"golang.org/x/exp/stats", all["internal/dev/figures"].Imports},
	} {
		if !slices.Contains(c.imports, c.library) {
			t.Errorf("%s has lost its job: keep it, or give it another one and name that here", c.library)
		}
	}
}
