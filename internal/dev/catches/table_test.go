package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/dev/catches/miniatures"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
)

func TestEachKnownBugHasARow(t *testing.T) {
	var want []string
	for _, scenario := range bundled.All() {
		want = append(want, "injected/"+scenario.ID+fixed)
		for _, m := range scenario.Mistakes {
			want = append(want, "injected/"+m.ID)
		}
	}
	for _, flaw := range flaws.All {
		want = append(want, "flaws/"+flaw.Name)
	}
	for _, service := range miniatures.All {
		for _, bug := range append([]miniatures.Bug{miniatures.Fixed}, service.Bugs...) {
			want = append(want, "miniatures/"+service.Name+"/"+string(bug))
		}
	}
	for name := range examples {
		want = append(want, "examples/"+name)
	}
	for group, pattern := range map[string]string{"shardkv/": "examples/shardkv/bugs/*", "background/": "integrations/background/cmd/*"} {
		paths, _ := filepath.Glob("../../../" + pattern)
		if len(paths) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		for _, path := range paths {
			want = append(want, group+strings.TrimSuffix(filepath.Base(path), ".patch"))
		}
	}

	text, err := os.ReadFile("table.txt")
	if err != nil {
		t.Fatal(err)
	}
	all, err := parseTable(string(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range want {
		if !slices.ContainsFunc(all.rows, func(r row) bool { return r.name == name }) {
			t.Errorf("table.txt lacks %s: its first lines say how to add a row", name)
		}
	}
	for _, r := range all.rows {
		if _, err := findSystem(r.name); err != nil {
			t.Errorf("%s: %v", r.name, err)
		}
		if r.correct != strings.HasSuffix(r.name, fixed) {
			t.Errorf("%s: want %q for exactly the names that end with %s", r.name, correctWord, fixed)
		}
	}
}

func TestBadLinesAreNamed(t *testing.T) {
	for line, want := range map[string]string{
		"b 1 10":       "line 3: got 3 fields",
		"b 11 10 gate": `line 3: got "11" failures`,
		"b 0 0 gate":   `line 3: got "0" seeds`,
		"b 1 10 fast":  `line 3: got the level "fast"`,
		"a 1 10 gate":  "line 3: a has a row already",
	} {
		_, err := parseTable("# A comment.\r\na correct 10 slow\r\n" + line)
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", line, err, want)
		}
	}
}

func TestRecordingTurnsALossIntoTheRecord(t *testing.T) {
	// This flaw shows in few runs, so it has lost the rate that the file claims.
	const claimed = "# A comment.\nflaws/chord-join 40 40 gate\nflaws/chord-join/fixed correct 8 gate\nflaws/unknown 1 1 slow\n"
	file := filepath.Join(t.TempDir(), "table.txt")
	if err := os.WriteFile(file, []byte(claimed), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		options
		passes bool
	}{
		{options{}, false},
		{options{write: true, pattern: "chord"}, true},
		{options{}, true},
		{options{all: true}, false}, // since there is no such flaw
	} {
		step.from = firstSeed
		passed, err := run(t.Context(), file, step.options)
		if err != nil || passed != step.passes {
			t.Fatalf("%+v: passed is %t, and the error %v", step, passed, err)
		}
	}
	text, _ := os.ReadFile(file)
	if _, rest, _ := strings.Cut(claimed, "gate\n"); !strings.HasPrefix(string(text), "# A comment.\n") || !strings.HasSuffix(string(text), rest) {
		t.Errorf("the other lines have changed:\n%s", text)
	}
}

func TestCorrectSystemIsBlamedForAnyRunThatDoesNotHold(t *testing.T) {
	for sample, want := range map[explore.Sample]bool{{Runs: 9}: true, {Runs: 9, Violated: 1}: false, {Runs: 9, Unknown: 1}: false} {
		var summary strings.Builder
		passed := summarize(&summary, []outcome{{row: row{name: "a/fixed", correct: true, seeds: 9}, sample: sample}})
		if passed != want || strings.Contains(summary.String(), "BLAMED a/fixed") == want {
			t.Errorf("%+v: passed is %t:\n%s", sample, passed, &summary)
		}
	}
}
