package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// describeModule returns the lines for a module whose package p has this source.
func describeModule(t *testing.T, source, inner string) []string {
	dir := t.TempDir()
	for file, text := range map[string]string{
		"go.mod":                  "module m.test\n\ngo 1.26\n",
		"p/p.go":                  "package p\n" + source,
		"internal/inner/inner.go": "package inner\n" + inner,
	} {
		path := filepath.Join(dir, file)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	lines, err := signatures(dir, strings.Fields("p.ID p.ID.Next p.ID.N p.First p.Node p.Most"))
	if err != nil {
		t.Fatal(err)
	}
	return lines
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
