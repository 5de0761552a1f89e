package variables

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestMisspelledVariables(t *testing.T) {
	for setting, want := range map[string]string{
		"SEEDBED_SEEDS=5": "", "SEEDBED_INTERNAL_SERVE=1 x": "", "HOME=/": "", "SEEDBED_SEEEDS=": "", "SEED=1": "",
		"SEEDBED_SEEEDS=5": "SEEDBED_SEEDS?", "SEEDBED_FORM=5": "SEEDBED_FROM?",
		"SEEDBED_STRATEGIE=pct": "SEEDBED_STRATEGY?",
		"seedbed_seed=1":        "SEEDBED_SEED?", "SEEBED_FOR=1m": "SEEDBED_FOR?", "SEEDBED_IGNROE=x": "SEEDBED_IGNORE?",
		"SEEDBED_VERSION=1": "note", "SEEDBED_PORT=1": "note", "SEEDBED_RACE=1": "note",
		"SEEDBED_STRAT=pct": "SEEDBED_STRATEGY?",
	} {
		got := ""
		if notes, err := Check([]string{setting}); err != nil {
			_, got, _ = strings.Cut(err.Error(), "did you mean ")
		} else if len(notes) > 0 {
			got = "note"
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", setting, got, want)
		}
	}
}

func TestEveryVariableOfTheCodeIsKnown(t *testing.T) {
	used := regexp.MustCompile(`"SEEDBED_([A-Z0-9_]+)`)
	found := 0
	err := filepath.WalkDir("../../..", func(path string, entry fs.DirEntry, err error) error {
		source := strings.HasSuffix(path, ".go") || strings.HasSuffix(path, ".go.txt")
		if err != nil || entry.IsDir() || !source || strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := os.ReadFile(path)
		for _, match := range used.FindAllSubmatch(text, -1) {
			name := string(match[1])
			if found++; !slices.Contains(userVariables, name) && !strings.HasPrefix(name, internalPrefix) {
				t.Errorf("%s has SEEDBED_%s: add it to variables.go, or call it SEEDBED_INTERNAL_%[2]s", path, name)
			}
		}
		return err
	})
	if err != nil || found < len(userVariables) {
		t.Errorf("%d variables, %v", found, err)
	}
}
