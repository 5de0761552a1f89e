//go:build long || slow

package main

import (
	"os"
	"reflect"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/store"
)

func TestMain(m *testing.M) {
	beCommand()
	debug.SetGCPercent(400) // nearly all that the type checker allocates stays in use
	if err := os.Chdir("../../.."); err != nil {
		panic(err)
	}
	m.Run()
}

func read(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

func TestPagesAreCurrent(t *testing.T) {
	read(t, "simtest/doc.go") // which this binary does not contain: go test must know that the result depends on it
	pages, err := generate()
	if err != nil {
		t.Fatal(err)
	}
	for path, p := range pages {
		diff := cmp.Diff(p.old, p.current)
		if diff != "" {
			t.Errorf("%s is out of date: run go run ./internal/dev/reference\n%s", path, diff)
		}
	}
}

// What the release offers is known from another source than that of the pages: its description of itself.
func TestPagesHaveWhatTheReleaseOffers(t *testing.T) {
	pageOf := map[string]string{"flags.txt": "commands.md", "variables.txt": "variables.md", "json.txt": "json.md"}
	for file, name := range map[string]string{
		"flags.txt":     `(?m)^seedbed [a-z ]+ (--[a-z-]+) `,
		"variables.txt": `(SEEDBED_\w+)`,
		"json.txt":      `(?m)^(?:run|view|hunt|replay|shrink|check|doctor|vet|zoo) \S*\.(\w+) `,
	} {
		page := directory + pageOf[file]
		onPage := make(map[string]bool)
		for _, match := range regexp.MustCompile("(?:`|, )([\\w-]+)[ =`]").FindAllStringSubmatch(read(t, page), -1) {
			onPage[match[1]] = true
		}
		promised := strings.Join(compatibility.Promised(t, ".", file), "\n")
		found := regexp.MustCompile(name).FindAllStringSubmatch(promised, -1)
		if len(found) < 10 {
			t.Errorf("%s has only %d names", file, len(found))
		}
		for _, match := range found {
			if strings.HasPrefix(match[0], "seedbed completion") {
				continue // the flags of the library that parses flags
			}
			if strings.Contains(match[0], "plan[]") || strings.Contains(match[0], "notInjected[]") ||
				strings.Contains(match[0], ".parameters.") {
				continue // the fields of faults and the parameters of scenarios
			}
			if !onPage[match[1]] {
				t.Errorf("%s lacks %s", page, match[0])
			}
		}
	}
}

func TestEachFieldOfReproFilesIsDescribed(t *testing.T) {
	_, text, _ := strings.Cut(read(t, directory+"repro-files.md"), "\n## Fields\n")
	text, _, _ = strings.Cut(text, "\n## ")
	for _, f := range reflect.VisibleFields(reflect.TypeFor[store.Repro]()) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.IsExported() && !f.Anonymous && !strings.Contains(text, code(name)) {
			t.Errorf("the field %s is not described", name)
		}
	}
}

// The example of a repro file is replayed by a test of package explore.
func TestExamplesCanBeRead(t *testing.T) {
	text := read(t, directory+"faults.md")
	plan, err := faults.ReadPlan(strings.NewReader(regexp.MustCompile(`(?ms)^    \[$.*?^    \]$`).FindString(text)))
	if err != nil || len(plan) != 3 || plan.Check(faults.Shape{Nodes: 5}) != nil {
		t.Errorf("the plan: %v, %v", plan, err)
	}
	text = read(t, directory+"histories.md")
	lines := regexp.MustCompile(`(?m)^\t\{"seedbed-history".*\n(\t.*\n)+`).FindString(text)
	if _, err := historyfile.Decode(strings.NewReader(strings.ReplaceAll(lines, "\t", "")), "json"); err != nil {
		t.Errorf("the history: %v", err)
	}
}
