//go:build long || slow

package crossingtest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
)

// writtenWays begin with a failure of the broken system, and try what that has left behind.
var writtenWays = []verdictWay{
	{"a saved failure", 0, replaySaved},
	{"a written test", hasNodes, runWritten},
}

func TestWhatAFailureLeavesJudgesAlike(t *testing.T) {
	ways := slow.Or(writtenWays[:1], writtenWays) // for each written test, this package must be compiled again
	for _, p := range pairsOfNodes {
		if p.want == checkers.Violated {
			t.Run(p.name, func(t *testing.T) { tryWays(t, p, ways) })
		}
	}
}

// saveFailure lets the broken system fail, and returns the variable that replays its file.
func (c *child) saveFailure() (broken *child, replay string) {
	broken = &child{T: c.T, pair: c.pair, variant: variant{broken: true}, dir: c.dir}
	_, output := broken.start(c.self(), nil, "-test.run=^TestPair$/^Run$")
	files, _ := filepath.Glob(filepath.Join(c.dir, "testdata/seedbed/TestPair/Run/*.repro.json")) // the pattern is valid
	if len(files) != 1 {
		c.Fatalf("the broken system has saved %v:\n%s", files, output)
	}
	return broken, "SEEDBED_REPLAY=" + files[0]
}

func replaySaved(c *child) (checkers.Verdict, string) {
	_, replay := c.saveFailure()
	return verdictOfTest(c.start(c.self(), []string{replay}, "-test.run=^TestPair$/^Run$"))
}

const declaration = `package crossingtest

import "testing"

func TestPair(t *testing.T) {}
`

// runWritten compiles this package with the test that Seedbed writes for the failure, and runs that.
func runWritten(c *child) (checkers.Verdict, string) {
	broken, replay := c.saveFailure()
	written, overlay, binary := filepath.Join(c.dir, "bug_test.go"), filepath.Join(c.dir, "overlay.json"), filepath.Join(c.dir, "bug.exe")

	// Seedbed wants to find the test that has failed beside the new file.
	if err := os.WriteFile(filepath.Join(c.dir, "pair_test.go"), []byte(declaration), 0o600); err != nil {
		c.Fatal(err)
	}
	_, output := broken.start(c.self(), []string{replay, "SEEDBED_WRITE_TEST=" + written}, "-test.run=^TestPair$/^Run$")

	inPackage, err := filepath.Abs("bug_test.go")
	if err != nil {
		c.Fatal(err)
	}
	text, _ := json.Marshal(map[string]any{"Replace": map[string]string{inPackage: written}}) // strings can be marshaled
	if err := os.WriteFile(overlay, text, 0o600); err != nil {
		c.Fatal(err)
	}
	built, err := exec.CommandContext(c.Context(), "go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", binary).CombinedOutput()
	if err != nil {
		c.Fatalf("%v\n%s\n%s", err, built, output)
	}
	return verdictOfTest(c.start(binary, nil, "-test.run=^TestBug"))
}
