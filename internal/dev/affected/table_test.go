//go:build linux && (long || slow)

package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// readRepository needs git, which is why these tests have the tag "long".
func readRepository(t *testing.T) ([]step, []string) {
	t.Chdir("../../..")
	files, err := gitFiles("ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		t.Fatal(err)
	}
	steps, err := allSteps()
	if err != nil {
		t.Fatal(err)
	}
	return steps, files
}

func TestTableHasTheStepsOfTheScript(t *testing.T) {
	steps, _ := readRepository(t)
	output, err := exec.CommandContext(t.Context(), "bash", ".ci/slow", "--list").Output()
	if err != nil {
		t.Fatal(err)
	}
	want := slices.Sorted(strings.FieldsSeq(string(output)))
	got := []string{"tools"}
	for _, s := range steps {
		got = append(got, s.name)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("the table has the steps\n%v\nand .ci/slow has\n%v", got, want)
	}
}

// A pattern that a move has left behind would silently select nothing.
func TestEachPatternFitsAFile(t *testing.T) {
	steps, files := readRepository(t)
	patterns := slices.Concat(usedByAll, checkedByGate)
	for _, s := range steps {
		patterns = slices.Concat(patterns, s.files)
	}
	for _, pattern := range patterns {
		fits := func(file string) bool { return matches(file, []string{pattern}) }
		if !slices.ContainsFunc(files, fits) {
			t.Errorf("no file fits %q", pattern)
		}
	}
}

func TestEachFileIsKnown(t *testing.T) {
	steps, files := readRepository(t)
	files = slices.DeleteFunc(files, func(file string) bool { return matches(file, usedByAll) })
	if reason := whyAll(steps, files); reason != "" {
		t.Errorf("%s: add it to table.go", reason)
	}
}

func TestNoChangeSelectsAStepWithNewSeeds(t *testing.T) {
	steps, files := readRepository(t)
	chosen := choose(steps, files)
	hasRandom := slices.ContainsFunc(chosen, func(c choice) bool { return c.step == "rapid" || c.step == "fuzz" })
	if hasRandom || len(chosen) != len(steps)-2 {
		t.Errorf("a change of all files selects %q, want all steps but rapid and fuzz", chosen)
	}
}

func TestCodeThatTheGateDoesNotRunSelectsItsStep(t *testing.T) {
	steps, _ := readRepository(t)
	for file, want := range map[string]string{
		"internal/realcode/pgwire/new.go":    "postgres",
		"internal/search/store/new.go":       "fleet",
		"internal/report/page/new.js":        "browser",
		"internal/realcode/overlay/edits.go": "toolchains",
		"sim/redis/new.go":                   "redis",
		"simtest/paste_test.go":              "sweeps",
		"cli/testdata/long/compare.txt":      "sweeps",
		"integrations/etcd/bench_test.go":    "figures",
		"docs/guides/protocol.md":            "manual",
		"README.md":                          "containers",
	} {
		chosen := choose(steps, []string{file})
		selected := slices.ContainsFunc(chosen, func(c choice) bool { return c.step == want })
		if !selected || whyAll(steps, []string{file}) != "" {
			t.Errorf("%s: got %q, want %s and not all steps", file, chosen, want)
		}
	}
}
