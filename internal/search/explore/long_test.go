//go:build long || slow

package explore_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

// Every repro file of a planted mistake that an earlier commit has written shows its violation today.
func TestReleasedReprosShowTheirViolations(t *testing.T) {
	for commit, want := range map[string]struct{ files, translated int }{
		"bfadf2d": {51, 11}, "ebdbc4f": {103, 0}, "723366e1": {3, 0}, "012e048a": {2, 0}, "dad4cc11": {1, 0},
		"cda66467": {6, 0}, "bc56e20e": {6, 0}, "435a3a63": {4, 0}, "bb312361": {6, 0}, "1e8e3392": {4, 0},
	} {
		paths, err := filepath.Glob(compatibility.Unpack(t, "../../..", commit+"/repros") + "/*.repro.json")
		if err != nil || len(paths) != want.files {
			t.Fatalf("%s: %d files, want %d; %v", commit, len(paths), want.files, err)
		}
		if !slow.Enabled && want.translated == 0 { // package compatibility opens all, but searches near none
			paths = paths[:min(len(paths), 10)]
		}
		same, translated, hunted := 0, 0, 0
		for _, path := range paths {
			repro := readRepro(t, path)
			scenario, err := bundled.Find(repro.Scenario)
			if err != nil {
				t.Fatal(err)
			}
			switch replay := renew(t, repro, scenario); {
			case !replay.SameViolation || replay.Result.Verdict != checkers.Violated:
				t.Errorf("%s: %s", path, replay.Conclusion())
			case replay.Nearby > 0:
				hunted++
			case replay.Renewal != "":
				translated++
			default:
				same++
			}
		}
		t.Logf("%s: %d as saved, %d translated, %d by a hunt near the plan", commit, same, translated, hunted)
		if translated < want.translated {
			t.Errorf("%s: translation renews %d files, want %d", commit, translated, want.translated)
		}
	}
}

// Removing a planted mistake is a real fix. No file may call it unknown.
func TestRealFixesAreFixed(t *testing.T) {
	paths, err := filepath.Glob(mistakesDir + "/*.repro.json")
	if err != nil || len(paths) == 0 {
		t.Fatalf("%d files, %v", len(paths), err)
	}
	for i, path := range paths {
		repro := readRepro(t, path)
		repro.Mistake = ""
		scenario, err := bundled.Find(repro.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		if replay, err := replayer.Exact(t.Context(), repro, scenario, false); err != nil || !replay.Fixed() {
			t.Errorf("%s: %v, %+v", path, err, replay)
		}
		if !slow.Or(i%10 == 0, true) {
			continue
		}
		if replay := renew(t, repro, scenario); !replay.Passes() {
			t.Errorf("%s: the search near it ends with %v %s", path, replay.Result.Violations, replay.Result.Reason)
		}
	}
}

func TestStrategiesDoNotDependOnWorkers(t *testing.T) {
	for _, strategy := range searching {
		t.Run(strategy, func(t *testing.T) {
			t.Parallel()
			var want *explore.Report
			for _, workers := range []int{1, 7} {
				hunt := smallRaft(strategy, "raft.truncateAlways")
				hunt.Workers = workers
				got := run(t, hunt)
				if want == nil {
					want = got
				}
				if diff := cmp.Diff(findingOf(want), findingOf(got)); diff != "" {
					t.Errorf("%d workers (-one worker +got):\n%s", workers, diff)
				}
				if diff := cmp.Diff(want.Figures, got.Figures); diff != "" {
					t.Errorf("%d workers: figures (-one worker +got):\n%s", workers, diff)
				}
			}
			if want.Runs != 150 {
				t.Errorf("%d runs", want.Runs)
			}
		})
	}
}

// Without the number of servers, mutants would have invalid plans, which end the
// hunt with an error.
func TestGuidedSearchDoesNotNeedTheParameterNodes(t *testing.T) {
	scenario := alternations(1000, true)
	scenario.Parameters = []runner.Parameter{runner.Faults("chaos")}
	report := run(t, explore.Hunt{Scenario: scenario, Strategy: "guided", Seeds: 1500})
	if kept := report.Figures[1].Value; kept < 5 {
		t.Errorf("only %d runs were kept for mutation", kept)
	}
}

func TestInterruptedSessionFindsWhatASingleHuntFinds(t *testing.T) {
	whole, err := explore.Hunt{Scenario: coin(nil), From: 7, Seeds: 20_000, KeepGoing: true}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if len(whole.Failures) < 4 {
		t.Fatalf("only %d runs failed, want at least 4 for this test", len(whole.Failures))
	}
	dir := t.TempDir()
	ctx, cancel := context.WithCancel(t.Context())
	interrupted, err := runSession(t, dir, explore.Hunt{From: 7, Seeds: 20_000, Progress: func(r *explore.Report) {
		if r.Runs == 300 {
			cancel() // Ctrl-C
		}
	}}, ctx)
	if err != nil || interrupted.Runs < 300 || interrupted.Runs > 19_000 {
		t.Fatalf("canceled after 300 runs: %v, %+v", err, interrupted)
	}
	// The machine crashes after it has written a failure and part of the next line.
	file, err := os.OpenFile(filepath.Join(dir, "results.jsonl"), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := file.WriteString(`{"failure":{"seed":19999,"afterRuns":19993,"violations":[{"checker":"coin"}],"traceHash":"0000000000000001"}}` + "\n" + `{"ru`); err != nil {
		t.Fatal(err)
	}
	file.Close()
	rest, err := runSession(t, dir, explore.Hunt{From: 7, Seeds: 20_000}, t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if rest.Earlier+rest.Runs != 20_000 || rest.Earlier != interrupted.Runs {
		t.Errorf("%d runs and then %d, want 20000 in total", rest.Earlier, rest.Runs)
	}
	if diff := cmp.Diff(normalized(whole), normalized(rest)); diff != "" {
		t.Errorf("(-single hunt +resumed):\n%s", diff)
	}
	again, err := runSession(t, dir, explore.Hunt{From: 7, Seeds: 20_000}, t.Context())
	if err != nil || again.Runs != 0 {
		t.Fatalf("all runs were done: error %v, %d more runs", err, again.Runs)
	}
	if diff := cmp.Diff(normalized(whole), normalized(again)); diff != "" {
		t.Errorf("opened again (-single hunt +session):\n%s", diff)
	}
}

// Random runs hardly ever reach the limit. A guided search reaches it step by
// step, but only if nodes report their states.
func TestGuidedSearchReachesDeepStates(t *testing.T) {
	runsUntilFailure := func(strategy string, reports bool) uint64 {
		report := run(t, explore.Hunt{Scenario: alternations(22, reports), Strategy: strategy, Seeds: 4000})
		if len(report.Failures) == 0 {
			return 0
		}
		return report.Runs
	}
	if runs := runsUntilFailure("", true); runs != 0 {
		t.Errorf("seeds reach the limit after %d runs: it is too low for this test", runs)
	}
	if runs := runsUntilFailure("guided", false); runs != 0 {
		t.Errorf("a guided search without states reaches the limit after %d runs", runs)
	}
	if runsUntilFailure("guided", true) == 0 {
		t.Error("a guided search does not reach the limit")
	}
}

func TestFailuresOfAllStrategiesReplay(t *testing.T) {
	for _, strategy := range searching {
		t.Run(strategy, func(t *testing.T) {
			t.Parallel()
			hunt := smallRaft(strategy, "raft.noUpToDateCheck")
			if strategy == "exhaustive" {
				hunt.Scenario, hunt.Config = letters(), runner.Config{}
			}
			report := run(t, hunt)
			if len(report.Failures) == 0 {
				t.Fatalf("no failure in %d runs", report.Runs)
			}
			last := report.Failures[len(report.Failures)-1]
			result, err := hunt.Scenario.Run(t.Context(), last.Config())
			if err != nil {
				t.Fatal(err)
			}
			var file bytes.Buffer
			if err := store.NewRepro(result).WriteJSON(&file); err != nil {
				t.Fatal(err)
			}
			repro, err := store.ReadRepro(&file)
			if err != nil {
				t.Fatal(err)
			}
			replay, err := replayer.Exact(t.Context(), repro, hunt.Scenario, false)
			if err != nil {
				t.Fatal(err)
			}
			if !replay.SameTrace || !replay.SameViolation || replay.Result.Hash != last.Hash {
				t.Errorf("same trace: %v, same violation: %v; the trace hash was %v and is %v", replay.SameTrace, replay.SameViolation, last.Hash, replay.Result.Hash)
			}
		})
	}
}
