package main

import (
	"strings"
	"testing"
)

func TestChangesSelectTheirSteps(t *testing.T) {
	steps := []step{
		{name: "race", files: code},
		{name: "fleet", builds: true, files: []string{"fleet"}},
		{name: "guides", files: []string{"docs/guides", "scripts/*.sh"}},
	}
	for _, c := range []struct{ changed, steps, reason string }{
		{"", "", ""},
		{"sim/a.go", "race fleet", `it checks "sim/a.go"`},
		{"internal/report/page.js", "race fleet", "it checks"},
		{"sim/a_test.go cli/testdata/a.go root_test.go", "race", "it checks"},
		{"fleet/go.mod", "fleet", "it checks"},
		{"README.md docs/reference/a.md", "", ""},
		{"scripts/a.sh", "guides", `it checks "scripts/a.sh"`},
		{"README.md scripts/a.py", "race fleet guides", `does not know "scripts/a.py"`},
		{"newpackage/a.go", "race fleet guides", "does not know"},
		{"go.sum", "race fleet guides", `all steps use "go.sum"`},
	} {
		chosen := choose(steps, strings.Fields(c.changed))
		var names []string
		for _, choice := range chosen {
			names = append(names, choice.step)
		}
		if strings.Join(names, " ") != c.steps || len(chosen) > 0 && !strings.Contains(chosen[0].reason, c.reason) {
			t.Errorf("%s: got %q, want the steps %q, the first because %q", c.changed, chosen, c.steps, c.reason)
		}
	}
}
