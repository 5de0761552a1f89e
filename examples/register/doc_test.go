package register

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// docs/first-test.md shows the code of this example.
func TestPageShowsThisExample(t *testing.T) {
	page, err := os.ReadFile("../../docs/first-test.md")
	if err != nil {
		t.Fatal(err)
	}
	rest := string(page)
	for _, name := range []string{"register.go", "register_test.go"} {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var shown string
		_, rest, _ = strings.Cut(rest, "```go\n")
		shown, rest, _ = strings.Cut(rest, "```\n")
		if shown == "" || !strings.HasSuffix(string(source), shown) {
			t.Errorf("docs/first-test.md does not show the end of examples/register/%s", name)
		}
	}
}

// The commands of that page make a module of the reader's own, whose test passes.
func TestPageCommandsWork(t *testing.T) {
	page, err := os.ReadFile("../../docs/first-test.md")
	if err != nil {
		t.Fatal(err)
	}
	clone, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(page), "    SEEDBED=../seedbed\n")
	commands, _, _ := strings.Cut(rest, "\n\n")
	shell := exec.CommandContext(t.Context(), "sh", "-ec", "SEEDBED="+clone+"\n"+commands)
	shell.Dir = t.TempDir()
	if output, err := shell.CombinedOutput(); err != nil || !strings.Contains(string(output), "ok  \texample.com/register") {
		t.Errorf("%v\n%s\n%s", err, commands, output)
	}
}
