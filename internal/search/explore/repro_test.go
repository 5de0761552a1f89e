package explore_test

import (
	"bytes"
	"flag"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim/choice"
)

var rewrite = flag.Bool("rewrite", false, "find new runs for the repro files in testdata")

// The repro files in testdata are described in testdata/README.md.
const (
	mistakesDir = "testdata/repros"
	scriptedDir = "testdata/scripted"
	fixedDir    = "testdata/fixed"
)

// Each planted mistake has a repro that fails with the mistake and passes
// without it.
func TestReprosOfPlantedMistakes(t *testing.T) {
	for _, scenario := range bundled.All() {
		for _, mistake := range scenario.Mistakes {
			t.Run(mistake.ID, func(t *testing.T) {
				t.Parallel()
				path := filepath.Join(mistakesDir, mistake.ID+".repro.json")
				if *rewrite {
					renewRepro(t, scenario, runner.Config{Mistake: mistake.ID}, true, path)
				}
				repro := readRepro(t, path)
				replay, err := replayer.Exact(t.Context(), repro, scenario, false)
				if err != nil {
					t.Fatal(err)
				}
				if !replay.SameTrace || !replay.SameViolation {
					t.Errorf("same trace: %v, same violation: %v; if the change is intended, run this test with -rewrite", replay.SameTrace, replay.SameViolation)
				}
				if checker := repro.Violation.Checker; !slices.Contains(mistake.FoundBy, checker) {
					t.Errorf("detected by %s, want one of %s", checker, mistake.FoundBy)
				}
				correct := *repro
				correct.Mistake = ""
				replay, err = replayer.Exact(t.Context(), &correct, scenario, false)
				if err != nil {
					t.Fatal(err)
				}
				if replay.Result.Verdict != checkers.Holds {
					t.Errorf("without the mistake: %v, %v", replay.Result.Verdict, replay.Result.Violations)
				}
			})
		}
	}
}

func TestScriptedRepros(t *testing.T) {
	paths, err := filepath.Glob(scriptedDir + "/*.repro.json")
	if err != nil || len(paths) != 10 {
		t.Fatalf("%d files, want 10; error %v", len(paths), err)
	}
	for _, path := range paths {
		repro := readRepro(t, path)
		if *rewrite {
			renewRepro(t, bundled.Raft(), runner.Config{Mistake: repro.Mistake, Parameters: repro.Parameters, Plan: repro.Plan}, false, path)
			repro = readRepro(t, path)
		}
		replay, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false)
		if err != nil || !replay.SameViolation {
			t.Errorf("%s: %v, %+v", path, err, replay)
		}
		repro.Mistake = ""
		if correct, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false); err != nil || correct.Result.Verdict != checkers.Holds {
			t.Errorf("%s, without the mistake: %v, %v", path, err, correct.Result.Violations)
		}
	}
}

// These repros once showed bugs in the protocols themselves.
func TestFixedBugsStayFixed(t *testing.T) {
	paths, err := filepath.Glob(fixedDir + "/*.repro.json")
	if err != nil || len(paths) == 0 {
		t.Fatalf("%d files, %v", len(paths), err)
	}
	for _, path := range paths {
		repro := readRepro(t, path)
		scenario, err := bundled.Find(repro.Scenario)
		if err != nil {
			t.Fatal(path, err)
		}
		replay, err := replayer.Exact(t.Context(), repro, scenario, false)
		if err != nil || replay.Result.Verdict != checkers.Holds {
			t.Errorf("%s: %v, %+v", path, err, replay)
		}
	}
}

func TestExampleInDocumentationReplays(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/repro-files.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(page), "\n    {\n")
	example, _, ok := strings.Cut(rest, "\n    }\n")
	if !ok {
		t.Fatal("docs/reference/repro-files.md has no example")
	}
	repro, err := store.ReadRepro(strings.NewReader("{" + example + "}"))
	if err != nil {
		t.Fatal(err)
	}
	if replay, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false); err != nil || !replay.SameViolation {
		t.Errorf("error %v, replay %+v", err, replay)
	}
}

// renewRepro hunts for a failing run and writes its repro to path.
func renewRepro(t *testing.T, scenario *runner.Scenario, config runner.Config, shrink bool, path string) {
	t.Helper()
	report := run(t, explore.Hunt{Scenario: scenario, Config: config, Seeds: 1_000_000})
	if len(report.Failures) == 0 {
		t.Fatalf("no failure in %d runs", report.Runs)
	}
	config = report.Failures[0].Config()
	if shrink {
		shrunk, err := shrinker.Shrink{Scenario: scenario}.Run(t.Context(), config)
		if err != nil {
			t.Fatal(err)
		}
		config = shrunk.Result.Config
	}
	result, err := scenario.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	repro := store.NewRepro(result)
	repro.Versions = store.Versions{} // so that the file does not depend on the machine
	if err := repro.SaveAs(path); err != nil {
		t.Fatal(err)
	}
}

func readRepro(t *testing.T, path string) *store.Repro {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	repro, err := store.ReadRepro(file)
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	return repro
}

// example returns a repro with all fields set.
func example() *store.Repro {
	return &store.Repro{
		Version: store.ReproVersion,
		RunSpec: runspec.RunSpec{
			Scenario: "raft", Parameters: runner.Values{"nodes": "3", "reads": "log"}, Mistake: "raft.commitOldTerm",
			Seed: 1<<63 + 7, Choices: choice.Mode{Benign: true},
			Overrides: []choice.Override{{Key: choice.Key{Domain: "network loss", Subject: "1->2 AppendEntries",
				Index: 3}, Value: 999_999}},
			Plan: faults.Plan{{At: time.Second, For: 300 * time.Millisecond, Fault: faults.Isolate{Node: 2}},
				{At: 2 * time.Second, Fault: faults.Loss{Rate: choice.Percent}}},
		},
		Violation: &checkers.Violation{Checker: "linearizability", Message: "a <b> & \"c\"\nsecond line"},
		TraceHash: 0xfedcba9876543210,
	}
}

func text(t testing.TB, r *store.Repro) string {
	t.Helper()
	var b bytes.Buffer
	if err := r.WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestReadReproReadsWhatWriteJSONWrites(t *testing.T) {
	without := example()
	without.Plan, without.Violation, without.Overrides, without.Mistake = nil, nil, nil, ""
	for _, want := range []*store.Repro{example(), without} {
		got, err := store.ReadRepro(strings.NewReader(text(t, want)))
		if err != nil {
			t.Fatalf("%v\n%s", err, text(t, want))
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("(-written +read):\n%s", diff)
		}
	}
}

func TestReadReproErrorsNameTheLine(t *testing.T) {
	good := text(t, example())
	cutShort := jsonfile.Explain(io.ErrUnexpectedEOF).Error()
	for name, bad := range map[string]struct{ text, want string }{
		"empty":               {"", "line 1: " + cutShort},
		"cut short":           {good[:len(good)/2], cutShort},
		"not JSON":            {"raft, seed 7\n", "line 1: invalid character 'r'"},
		"another file":        {`{"name":"npm"}`, `line 1: not a repro file: missing field "seedbed-repro"`},
		"an array":            {"[]", "line 1: not a repro file but an array"},
		"newer version":       {strings.Replace(good, `"seedbed-repro": 9`, `"seedbed-repro": 10, "more": true`, 1), "line 1: repro format version 10 is too new: this program reads versions up to 9"},
		"version 0":           {strings.Replace(good, `"seedbed-repro": 9`, `"seedbed-repro": 0`, 1), "line 1: repro format version 0: want 1 to 9"},
		"seed of wrong type":  {strings.Replace(good, `"seed": 9223372036854775815`, `"seed": "seven"`, 1), "line 9: seed is a string: want an integer"},
		"seed below 0":        {strings.Replace(good, `"seed": 9223372036854775815`, `"seed": -1`, 1), "line 9: seed is -1: want 0 to 18446744073709551615"},
		"hash of wrong form":  {strings.Replace(good, "fedcba9876543210", "fedc", 1), `trace hash "fedc": want 16 hexadecimal digits`},
		"unknown field":       {strings.Replace(good, `"seed":`, `"sed":`, 1), `unknown field "sed"`},
		"no scenario":         {strings.Replace(good, `"raft"`, `""`, 1), `missing field "scenario"`},
		"no plan":             {`{"seedbed-repro":1,"scenario":"raft","traceHash":"0000000000000001"}`, `missing field "plan"`},
		"no trace hash":       {`{"seedbed-repro":1,"scenario":"raft","plan":[]}`, `missing field "traceHash"`},
		"fault in a bad line": {strings.Replace(good, `"node":2`, `"node":"two"`, 1), "line 15: entry 1: isolate: node is a string: want an integer"},
		"repeated field":      {strings.Replace(good, `"seed":`, `"seed": 1, "seed":`, 1), "line 9: seed: repeated field"},
		"repeated parameter":  {strings.Replace(good, `"nodes":`, `"nodes": "5", "nodes":`, 1), "nodes: repeated field"},
		"text at the end":     {good + "{}", "after top-level value"},
	} {
		t.Run(name, func(t *testing.T) {
			repro, err := store.ReadRepro(strings.NewReader(bad.text))
			if err == nil {
				t.Fatalf("read as %+v", repro)
			}
			if !strings.Contains(err.Error(), bad.want) || !strings.HasPrefix(err.Error(), "line ") {
				t.Errorf("the error is %q, want a line number and %q", err, bad.want)
			}
		})
	}
}

func TestReplayOfImpossibleRunReturnsError(t *testing.T) {
	for want, change := range map[string]func(*store.Repro){
		`there is no injected bug "raft.no"`: func(r *store.Repro) { r.Mistake = "raft.no" },
		`there is no parameter "size"`:       func(r *store.Repro) { r.Parameters["size"] = "1" },
		`parameter nodes: "many": want`:      func(r *store.Repro) { r.Parameters["nodes"] = "many" },
		`node: 9: want 1 to 3`:               func(r *store.Repro) { r.Plan[0].Fault = faults.Isolate{Node: 9} },
	} {
		repro := example()
		change(repro)
		if _, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestSaveUsesOneFileForEachRun(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "deep", "repros")
	first, err := example().Save(dir)
	if err != nil {
		t.Fatal(err)
	}
	again, err := example().Save(dir)
	if err != nil || again != first {
		t.Errorf("saved as %s and then as %s, %v", first, again, err)
	}
	other := example()
	other.TraceHash = 1
	if path, err := other.Save(dir); err != nil || path == first {
		t.Errorf("another run was saved as %s, %v", path, err)
	}
	if diff := cmp.Diff(example(), readRepro(t, first)); diff != "" {
		t.Errorf("(-saved +read):\n%s", diff)
	}
	left, err := os.ReadDir(dir)
	if err != nil || len(left) != 2 {
		t.Errorf("the directory holds %v, %v; want the two repros and nothing else", left, err)
	}
}

func FuzzReadRepro(f *testing.F) {
	f.Add(text(f, example()))
	f.Add(`{"seedbed-repro":1,"scenario":"raft","plan":[],"traceHash":"0000000000000001"}`)
	f.Add("{\x00\x00}")
	f.Fuzz(func(t *testing.T, in string) {
		repro, err := store.ReadRepro(strings.NewReader(in))
		_, noText := textfile.ReadAll(strings.NewReader(in), "the repro file", runspec.MaxBytes)
		if noText != nil { // only a text has lines
			if err == nil || err.Error() != noText.Error() {
				t.Fatalf("got the error %v, want %v", err, noText)
			}
			return
		}
		if err != nil {
			if !strings.HasPrefix(err.Error(), "line ") {
				t.Fatalf("no line number in %q", err)
			}
			return
		}
		again, err := store.ReadRepro(strings.NewReader(text(t, repro)))
		if err != nil {
			t.Fatalf("%v\nread again: %s", err, text(t, repro))
		}
		if again.TraceHash != repro.TraceHash || len(again.Plan) != len(repro.Plan) {
			t.Fatalf("read again as %+v", again)
		}
	})
}
