//go:build slow

package cli

import (
	"bytes"
	"os"
	"regexp"
	"testing"

	"seedbed.example/internal/teach/bundled"
)

// The page of claims says that a hunt finds each mistake that it names, with the settings that the bug needs. The table
// of catches leaves those out. The commands of the course are run by internal/dev/outside.
func TestMistakesOfTheClaimsAreFound(t *testing.T) {
	text, err := os.ReadFile("../docs/course/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	mistakes := regexp.MustCompile("`(([a-z]+)\\.[a-z]+[A-Z]\\w*)`").FindAllStringSubmatch(string(text), -1)
	if len(mistakes) < 30 {
		t.Fatalf("%d mistakes, want at least 30", len(mistakes))
	}
	for _, match := range mistakes {
		mistake, scenario := match[1], match[2]
		t.Run(mistake, func(t *testing.T) {
			args := []string{"hunt", scenario, "--mistake", mistake, "--shrink=false", "--repros", t.TempDir()}
			var out bytes.Buffer
			code := execute(t.Context(), bundled.All(), args, &out, &out)
			if code != exitViolated {
				t.Errorf("exit code %d, want %d:\n%s", code, exitViolated, &out)
			}
		})
	}
}
