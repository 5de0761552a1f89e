package cli

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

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

// A file may have been edited, and the code changed. The report says only what is known.
func TestReplayOfEditedFile(t *testing.T) {
	text, err := os.ReadFile("../internal/search/explore/testdata/repros/raft.leaseClock.repro.json")
	if err != nil {
		t.Fatal(err)
	}
	shorter := []string{`"for":"200ms"`, `"for":"20ms"`}
	withoutSteps := []string{`(?s),\n  "steps": \{.*?\n  \}`, ""}
	exact := []string{"--exact"}
	correct := []string{`"mistake": "raft.leaseClock",`, ""}
	for name, c := range map[string]struct {
		edits []string // pairs of regular expressions and what replaces them
		flags []string
		want  string
	}{
		"no change":             {want: "Reproduced: the run is the same as the saved one, event for event."},
		"another hash":          {edits: []string{`"traceHash": "[0-9a-f]+"`, `"traceHash": "0000000000000000"`}, want: "The file still fails. It is not the run that was saved"},
		"only the steps fail":   {edits: shorter, flags: exact, want: "The file still fails with its list of steps, but no longer with its plan."},
		"shorter partition":     {edits: append(withoutSteps, shorter...), flags: exact, want: "unknown: the bug raft.leaseClock is still injected, but the saved run no longer triggers it"},
		"shorter, own code":     {edits: append(correct, shorter...), want: "The file passes: its run holds, and there is no violation in "},
		"without the mistake":   {flags: []string{"--correct"}, want: "Without injected bug raft.leaseClock this run holds; with it, the saved run violated linearizability."},
		"expects no violation":  {edits: []string{`(?s)"violation": \{.*?\n  \}`, `"violation": null`}, want: "The file fails, but its run held when it was saved."},
		"expects another one":   {edits: []string{`"checker": "linearizability"`, `"checker": "sessions"`}, want: "The file still fails in another way: the saved run violated sessions, stale value."},
		"expects another kind":  {edits: []string{`"kind": "[^"]*"`, `"kind": "torn read"`}, want: "The file still fails in another way: the saved run violated linearizability, torn read."},
		"holds as expected":     {edits: append([]string{`(?s)"violation": \{.*?\n  \}`, `"violation": null`}, correct...), want: "The file holds. Its list of steps no longer runs whole"},
		"a choice of no client": {edits: append([]string{`client 3 operation`, `client 9 operation`}, correct...), flags: exact, want: "unknown: faults or choices of the saved run no longer apply\n  not used: rand, client 9 operation, #0"},
		"depends on its seed":   {edits: append([]string{`"choices": "zero",`, ""}, correct...), want: " near its faults"},
	} {
		t.Run(name, func(t *testing.T) {
			edited := string(text)
			for i := 0; i < len(c.edits); i += 2 {
				before := edited
				if edited = regexp.MustCompile(c.edits[i]).ReplaceAllString(edited, c.edits[i+1]); edited == before {
					t.Fatalf("the file has no %s", c.edits[i])
				}
			}
			if got := replayed(t, bundled.All(), edited, c.flags...); !strings.Contains(got, c.want) {
				t.Errorf("want %q:\n%s", c.want, got)
			}
		})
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
