package explore_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
)

// saveRepro writes the repro of a run of the scenario coin to dir, after change.
func saveRepro(t *testing.T, dir, name string, seed uint64, change func(r *store.Repro)) {
	t.Helper()
	result, err := coin(nil).Run(t.Context(), runner.Config{Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	repro := store.NewRepro(result)
	if change != nil {
		change(repro)
	}
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text(t, repro)), 0o644); err != nil {
		t.Fatal(err)
	}
}

// failingSeeds returns the first n seeds of the scenario coin that fail.
func failingSeeds(t *testing.T, n int) []uint64 {
	t.Helper()
	report := run(t, explore.Hunt{Scenario: coin(nil), Seeds: 1000, KeepGoing: true})
	var seeds []uint64
	for _, f := range report.Failures[:n] {
		seeds = append(seeds, f.Seed)
	}
	return seeds
}

func TestCorpusReportsWhichReprosStillFail(t *testing.T) {
	dir := t.TempDir()
	bad := failingSeeds(t, 3)
	good := bad[0] + 1
	saveRepro(t, dir, "a-fails.repro.json", bad[0], nil)
	saveRepro(t, dir, "b-other-violation.repro.json", good,
		func(r *store.Repro) { r.Violation = &checkers.Violation{Checker: "gone"} })
	saveRepro(t, dir, "c-other-trace.repro.json", bad[1], func(r *store.Repro) { r.TraceHash++ })
	saveRepro(t, dir, "d-holds.repro.json", good, nil)
	saveRepro(t, dir, "e-held-before.repro.json", bad[2], func(r *store.Repro) { r.Violation = nil })
	saveRepro(t, dir, "f-other-scenario.repro.json", good, func(r *store.Repro) { r.Scenario = "raft" })
	saveRepro(t, dir, "notes.json", good, func(r *store.Repro) { r.Scenario = "" })
	corpus, err := replayer.OpenCorpus(dir, coin(nil))
	if err != nil {
		t.Fatal(err)
	}
	report := run(t, explore.Hunt{Scenario: coin(nil), Strategy: "replay", Corpus: corpus, KeepGoing: true})
	var got []string
	for _, e := range corpus.Entries {
		line := filepath.Base(e.Path) + " " + string(e.Verdict)
		for _, fact := range []struct {
			name string
			ok   bool
		}{{"run", e.Ran}, {"same violation", e.SameViolation}, {"same trace", e.SameTrace}} {
			if !fact.ok {
				line += ", not " + fact.name
			}
		}
		got = append(got, line)
	}
	want := []string{
		"a-fails.repro.json violated",
		"b-other-violation.repro.json violated, not same violation, not same trace",
		"c-other-trace.repro.json violated, not same trace",
		"d-holds.repro.json holds",
		"e-held-before.repro.json violated, not same violation",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if corpus.OtherScenarios != 1 || corpus.StillFailing() != 2 || report.Runs != 5 || len(report.Failures) != 4 {
		t.Errorf("%d of other scenarios, %d still failing; %d runs, %d failures", corpus.OtherScenarios, corpus.StillFailing(), report.Runs, len(report.Failures))
	}
}

func TestOpenCorpusErrorsNameTheFile(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "cut.repro.json"), []byte(`{"seedbed-repro"`), 0o644); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{dir: "cut.repro.json: line 1: ", filepath.Join(dir, "missing"): "missing"} {
		if _, err := replayer.OpenCorpus(path, coin(nil)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", path, err, want)
		}
	}
}

func TestStrategyReplayNeedsACorpus(t *testing.T) {
	_, err := explore.Hunt{Scenario: coin(nil), Strategy: "replay"}.Run(t.Context())
	if err == nil || !strings.Contains(err.Error(), "--corpus") {
		t.Errorf("the error is %v", err)
	}
}

func TestVerdictOfAnEmptyCorpusIsUnknown(t *testing.T) {
	corpus, err := replayer.OpenCorpus(t.TempDir(), coin(nil))
	if err != nil {
		t.Fatal(err)
	}
	report := run(t, explore.Hunt{Scenario: coin(nil), Strategy: "replay", Corpus: corpus})
	if report.Runs != 0 || report.Verdict() != checkers.Unknown {
		t.Errorf("%d runs, %v", report.Runs, report.Verdict())
	}
}
