package cli

import (
	"context"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// replayed returns what the command says about a repro file with this text.
func replayed(t *testing.T, known []*runner.Scenario, text string, flags ...string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "edited.json")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	execute(context.Background(), known, append([]string{"replay", path}, flags...), &out, &out)
	return out.String()
}

var rewrite = flag.Bool("rewrite", false, "write the reports in testdata/edited again")

// These edits make a file expect a violation that no run has. Each is a regular expression, and what replaces it.
var (
	otherChecker = []string{`"checker": "linearizability"`, `"checker": "sessions"`}
	otherKind    = []string{`"kind": "[^"]*"`, `"kind": "torn read"`}
)

// A file may have been edited, and the code changed. The report says only what is known.
func TestReplayOfEditedFile(t *testing.T) {
	shorter := []string{`"for":"200ms"`, `"for":"20ms"`}
	withoutSteps := []string{`(?s),\n  "steps": \{.*?\n  \}`, ""}
	noViolation := []string{`(?s)"violation": \{.*?\n  \}`, `"violation": null`}
	exact := []string{"--exact"}
	correct := []string{`"mistake": "raft.leaseClock",`, ""}
	for name, c := range map[string]struct{ edits, flags []string }{
		"no-change":             {},
		"another-hash":          {edits: []string{`"traceHash": "[0-9a-f]+"`, `"traceHash": "0000000000000000"`}},
		"only-the-steps-fail":   {edits: shorter, flags: exact},
		"shorter-partition":     {edits: append(withoutSteps, shorter...), flags: exact},
		"shorter-own-code":      {edits: append(correct, shorter...)},
		"without-the-mistake":   {flags: []string{"--correct"}},
		"expects-no-violation":  {edits: noViolation},
		"expects-another-one":   {edits: otherChecker, flags: exact},
		"expects-another-kind":  {edits: otherKind, flags: exact},
		"holds-as-expected":     {edits: append(noViolation, correct...)},
		"a-choice-of-no-client": {edits: append([]string{`client 3 operation`, `client 9 operation`}, correct...), flags: exact},
		"depends-on-its-seed":   {edits: append([]string{`"choices": "zero",`, ""}, correct...)},
	} {
		t.Run(name, func(t *testing.T) { checkReplayOfEditedFile(t, name, c.edits, c.flags...) })
	}
}

// variableLines are the lines of a report that have a temporary path, or the time that the command has taken.
var variableLines = regexp.MustCompile(`(?m)^.*(edited\.json| simulated in ).*\n`)

// checkReplayOfEditedFile compares the report about a stored failure with testdata/edited/NAME.txt. Edits has pairs of a
// regular expression and what replaces it in the file.
func checkReplayOfEditedFile(t *testing.T, name string, edits []string, flags ...string) {
	text, err := os.ReadFile("../internal/search/explore/testdata/repros/raft.leaseClock.repro.json")
	if err != nil {
		t.Fatal(err)
	}
	edited := string(text)
	for i := 0; i < len(edits); i += 2 {
		before := edited
		edited = regexp.MustCompile(edits[i]).ReplaceAllString(edited, edits[i+1])
		if edited == before {
			t.Fatalf("the file has no %s", edits[i])
		}
	}
	report := replayed(t, bundled.All(), edited, flags...)
	got := strings.TrimSpace(variableLines.ReplaceAllString(report, "")) + "\n"

	golden := filepath.Join("testdata", "edited", name+".txt")
	if *rewrite {
		if err := os.WriteFile(golden, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	diff := cmp.Diff(string(want), got)
	if diff != "" {
		t.Errorf("(-want +got; if the change is intended, run this test with -rewrite):\n%s", diff)
	}
}

func TestReplayWithTheSameEventsAndAnotherVerdict(t *testing.T) {
	const text = `{"seedbed-repro":2,"scenario":"idle","seed":1,"plan":[],"violation":{"checker":"assertions"},"traceHash":"HASH"}`
	idle := []*runner.Scenario{runner.New("idle", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) {})
		return runner.Setup{}
	})}
	first := replayed(t, idle, strings.Replace(text, "HASH", "0000000000000000", 1))
	hash := regexp.MustCompile("trace hash ([0-9a-f]{16})").FindStringSubmatch(first)
	if hash == nil {
		t.Fatal(first)
	}
	got := replayed(t, idle, strings.Replace(text, "HASH", hash[1], 1))
	if !strings.Contains(got, "The file passes: its run holds") {
		t.Error(got)
	}
}

// If two runs of a file differ, its trace hash says nothing about changes.
func TestReplayOfNondeterministicCode(t *testing.T) {
	runs := 0
	counter := []*runner.Scenario{runner.New("counter", func(w *sim.World) runner.Setup {
		runs++
		for range runs {
			w.Go("client", func(p *sim.Process) {})
		}
		return runner.Setup{}
	})}
	got := replayed(t, counter, `{"seedbed-repro":2,"scenario":"counter","seed":1,"plan":[],"violation":null,"traceHash":"0000000000000000"}`)
	if !strings.Contains(got, "Inconclusive: two runs of this file differ, so the code is not deterministic.") || strings.Contains(got, "changed") {
		t.Error(got)
	}
}
