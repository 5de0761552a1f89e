package main

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/base/module"
)

func importing(paths ...string) *fstest.MapFile {
	source := "package p\n"
	for _, path := range paths {
		source += `import _ "` + strings.Replace(path, "~", module.Path, 1) + "\"\n"
	}
	return &fstest.MapFile{Data: []byte(source)}
}

func TestChangesSelectTheirSteps(t *testing.T) {
	files := fstest.MapFS{
		"root_test.go":                importing(),
		"engine/a.go":                 importing(),
		"engine/a_test.go":            importing("~/mock"),
		"engine/testdata/broken.go":   {Data: []byte("no Go")},
		"mock/a.go":                   importing(),
		"store/a.go":                  importing("~/engine"),
		"store/fuzz_test.go":          {Data: []byte("package p\nfunc FuzzRead() {}")},
		"course/a.go":                 importing("embed"),
		"course/lesson/a_test.go":     importing(),
		"cmd/a.go":                    importing("~/course"),
		"fleet/go.mod":                {},
		"fleet/worker/a_test.go":      importing("~/store"),
		"fleet/worker/testdata/a.go":  importing("~/wire"),
		"wire/wire_windows.go":        importing(),
		"engine/testdata/sub/go.mod":  {},
		"unused/a.go":                 importing("~/engine"),
		"unused/testdata/sub/main.go": importing("~/missing"),
	}
	tree, err := readTree(files, append(slices.Sorted(maps.Keys(files)), "store/deleted.go"))
	if err != nil {
		t.Fatal(err)
	}
	steps := []step{
		{name: "fleet", tests: []string{"fleet"}},
		{name: "fuzz", tests: []string{"."}, having: "func Fuzz"},
		{name: "browser", builds: []string{"cmd"}},
		{name: "guides", files: []string{"docs/guides", "scripts/*.sh"}},
	}
	for _, c := range []struct{ changed, steps, reason string }{
		{"", "", ""},
		{"engine/a.go", "fleet fuzz", `it builds package engine, which has "engine/a.go"`},
		{"engine/assets/page.js", "fleet fuzz", "package engine"},
		{"store/deleted.go", "fleet fuzz", "package store"},
		{"wire/wire_windows.go", "fleet", "package wire"},
		{"store/fuzz_test.go", "fuzz", `it tests "store/fuzz_test.go"`},
		{"fleet/go.mod", "fleet", "it tests"},
		{"course/lesson/a_test.go", "browser", "package course"},
		{"engine/a_test.go engine/testdata/broken.go mock/a.go unused/a.go root_test.go", "", ""},
		{"README.md docs/reference/a.md", "", ""},
		{"docs/guides/a.md cmd/a.go", "browser guides", "package cmd"},
		{"scripts/a.sh", "guides", `it checks "scripts/a.sh"`},
		{"README.md scripts/a.py", "fleet fuzz browser guides", `does not know "scripts/a.py"`},
		{"Makefile", "fleet fuzz browser guides", `does not know "Makefile"`},
		{"go.sum", "fleet fuzz browser guides", `all steps use "go.sum"`},
	} {
		chosen := choose(tree, steps, strings.Fields(c.changed))
		var names []string
		for _, choice := range chosen {
			names = append(names, choice.step)
		}
		if strings.Join(names, " ") != c.steps || len(chosen) > 0 && !strings.Contains(chosen[0].reason, c.reason) {
			t.Errorf("%s: got %q, want the steps %q, the first because %q", c.changed, chosen, c.steps, c.reason)
		}
	}
}
