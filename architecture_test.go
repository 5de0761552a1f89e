package seedbed_test

import (
	"errors"
	"go/build"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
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
	err := filepath.WalkDir(".", func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || dir == "." {
			return err
		}
		if name := entry.Name(); name == "testdata" || name == "node_modules" || strings.HasPrefix(name, ".") ||
			dir == "lessons" { // which the learn command writes
			return filepath.SkipDir
		}
		// This opens the files here. If go list did, go test would not know that the result depends on them, and would cache it.
		found, err := build.ImportDir(dir, 0)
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

func TestArchitectureIsShortAndNamesTheLayers(t *testing.T) {
	data, err := os.ReadFile("ARCHITECTURE.md")
	if err != nil {
		t.Fatal(err)
	}
	page := string(data)
	if lines := strings.Count(page, "\n"); lines > 150 {
		t.Errorf("ARCHITECTURE.md has %d lines, want at most 150", lines)
	}
	groups, err := os.ReadDir("internal")
	if err != nil {
		t.Fatal(err)
	}
	for _, group := range groups {
		if !regexp.MustCompile(`\b` + group.Name() + `\b`).MatchString(page) {
			t.Errorf("ARCHITECTURE.md does not name internal/%s", group.Name())
		}
		readme := "internal/" + group.Name() + "/README.md"
		if !strings.Contains(page, "("+readme+")") {
			t.Errorf("ARCHITECTURE.md has no link to %s, which says what that directory is for", readme)
		}
	}
}

// The page names only groups of packages, so each package must explain itself.
func TestEachInternalPackageHasAComment(t *testing.T) {
	for path, found := range packages(t) {
		if within(path, "internal") && len(found.GoFiles) > 0 && found.Doc == "" && !strings.Contains(path, "/_") {
			t.Errorf("package %s has no comment", path)
		}
	}
}

// Whoever reads the engine needs little else, and its tests compile quickly.
func TestEngineImportsLittle(t *testing.T) {
	all, lines := packages(t), 0
	imported := []string{"internal/core/engine"}
	for i := 0; i < len(imported); i++ {
		found := all[imported[i]]
		for _, file := range found.GoFiles {
			source, err := os.ReadFile(filepath.Join(imported[i], file))
			if err != nil {
				t.Fatal(err)
			}
			lines += strings.Count(string(source), "\n")
		}
		for _, next := range own(found.Imports) {
			if !slices.Contains(imported, next) {
				imported = append(imported, next)
			}
		}
	}
	if lines > 15_000 {
		t.Errorf("the engine compiles %d lines, in %v: want at most 15,000", lines, imported)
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
