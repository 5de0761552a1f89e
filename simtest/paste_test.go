//go:build slow && unix

package simtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

const failingTest = `//go:build mine

package p

import (
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestIt(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		w.Go("client", func(p *sim.Process) { p.Always("all is well", false) })
		return scenarios.Setup{}
	})
}
`

func TestCommandAndPathWorkWhereTheUserIs(t *testing.T) {
	sums, err := os.ReadFile("../go.sum")
	if err != nil {
		t.Fatal(err)
	}
	const module = "module inner\ngo 1.26\nrequire seedbed.example v0.0.0\nreplace seedbed.example => %q\n" +
		"tool seedbed.example/cmd/simtest\n"
	root := t.TempDir()
	err = os.CopyFS(root, fstest.MapFS{
		"go.mod":                {Data: []byte("module outer\n")},
		"it's in/go.mod":        {Data: fmt.Appendf(nil, module, filepath.Dir(packageDir))},
		"it's in/go.sum":        {Data: sums},
		"it's in/a/p/p_test.go": {Data: []byte(failingTest)},
		"space/go.work":         {Data: []byte("go 1.26.0\nuse \"../it's in\"\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	shell := func(dir, line string) string {
		command := exec.CommandContext(t.Context(), "sh", "-c", line)
		command.Dir = filepath.Join(root, dir)
		command.Env = append(command.Environ(), "GOWORK=", "GOFLAGS=-vet=off "+os.Getenv("GOFLAGS"))
		out, _ := command.CombinedOutput() // the test fails, and its output says how
		return string(out)
	}
	t.Log(shell("it's in", "go list -mod=mod -test -tags mine ./..."))
	lines := regexp.MustCompile(`Run again: (.*)\n\s*From seed: (.*)\n(?:.*\n)*?\s*Saved: +(.*) \(`)
	for _, typed := range [][2]string{
		{"it's in", "go test -tags mine ./..."},
		{"it's in/a", "go test -tags mine ./..."},
		{"it's in/a/p", "go test -tags mine p_test.go"},
		{".", `go test -C "it's in" -tags mine ./...`},
		{"space", "go test -tags mine inner/..."},
		{"it's in", "go tool simtest -C a/p -tags mine"},
		{".", `go -C "it's in" tool simtest -C a -tags mine ./p`},
	} {
		dir, command := typed[0], typed[1]
		if err := os.RemoveAll(filepath.Join(root, "it's in/a/p/testdata")); err != nil {
			t.Fatal(err)
		}
		out := shell(dir, command)
		found := lines.FindStringSubmatch(out)
		if found == nil {
			t.Fatalf("%s:\n%s", command, out)
		}
		t.Log(found[1])
		replayed := shell(dir, found[1])
		if !strings.Contains(replayed, "It is the run that was saved") {
			t.Errorf("%s: %s:\n%s", command, found[1], replayed)
		}
		if said := shell(dir, "rm "+quote(found[3])); said != "" {
			t.Errorf("%s: %s", command, said)
		}
		if again := shell(dir, found[2]); !strings.Contains(again, `"all is well" does not hold`) {
			t.Errorf("%s, after %s in %s:\n%s", found[1], command, dir, again)
		}
	}
}
