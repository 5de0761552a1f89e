//go:build linux

package outside

import (
	"path/filepath"
	"strings"
	"testing"
)

// docs/first-test.md shows the code of examples/register.
func TestFirstTestPageShowsTheExample(t *testing.T) {
	rest := read(t, filepath.Join(clone(), "docs", "first-test.md"))
	for _, name := range []string{"register.go", "register_test.go"} {
		var shown string
		_, rest, _ = strings.Cut(rest, "```go\n")
		shown, rest, _ = strings.Cut(rest, "```\n")
		if shown == "" || !strings.HasSuffix(read(t, filepath.Join(clone(), "examples", "register", name)), shown) {
			t.Errorf("docs/first-test.md does not show the end of examples/register/%s", name)
		}
	}
}

// The commands of that page make a module of the reader's own, whose test passes.
func TestFirstTestPageCommandsWork(t *testing.T) {
	_, rest, _ := strings.Cut(read(t, filepath.Join(clone(), "docs", "first-test.md")), "    SEEDBED=../seedbed\n")
	commands, _, _ := strings.Cut(rest, "\n\n")
	run(t, emptyDirectory(t), "SEEDBED="+clone()+"\n"+commands, 0, "ok  \texample.com/register")
}
