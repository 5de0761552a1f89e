package explore_test

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

func run(t *testing.T, h explore.Hunt) *explore.Report {
	t.Helper()
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// finding is the part of a report that must not depend on the workers.
type finding struct {
	Runs     uint64
	Failures []store.Failure
	Digest   sim.Hash
	Counts   sim.Counts
}

func findingOf(r *explore.Report) finding { return finding{r.Runs, r.Failures, r.Digest, r.Counts} }

func TestHuntDoesNotDependOnWorkers(t *testing.T) {
	for _, keepGoing := range []bool{false, true} {
		want := findingOf(run(t, explore.Hunt{Scenario: coin(nil), Seeds: 1000, Workers: 1, KeepGoing: keepGoing}))
		if len(want.Failures) == 0 || !keepGoing && len(want.Failures) != 1 {
			t.Fatalf("keep going %v: one worker found %d failures", keepGoing, len(want.Failures))
		}
		for _, workers := range []int{2, 8} {
			got := findingOf(run(t, explore.Hunt{Scenario: coin(nil), Seeds: 1000, Workers: workers, KeepGoing: keepGoing}))
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("keep going %v, %d workers (-one worker +got):\n%s", keepGoing, workers, diff)
			}
		}
	}
}

func TestHuntWithKeepGoingFindsAllFailures(t *testing.T) {
	scenario := coin(nil)
	var want []uint64
	for seed := range uint64(500) {
		result, err := scenario.Run(t.Context(), runner.Config{Seed: 1000 + seed})
		if err != nil {
			t.Fatal(err)
		}
		if result.Verdict == checkers.Violated {
			want = append(want, 1000+seed)
		}
	}
	report := run(t, explore.Hunt{Scenario: scenario, From: 1000, Seeds: 500, KeepGoing: true})
	var got []uint64
	for _, f := range report.Failures {
		got = append(got, f.Seed)
		if f.AfterRuns != f.Seed-1000+1 {
			t.Errorf("seed %d failed after %d runs", f.Seed, f.AfterRuns)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" || report.Runs != 500 {
		t.Errorf("%d runs; failing seeds (-run singly +hunt):\n%s", report.Runs, diff)
	}
}

func TestDigestsOfSeparateRangesCombineByXOR(t *testing.T) {
	whole := run(t, explore.Hunt{Scenario: coin(nil), Seeds: 100, KeepGoing: true})
	first := run(t, explore.Hunt{Scenario: coin(nil), Seeds: 40, KeepGoing: true})
	second := run(t, explore.Hunt{Scenario: coin(nil), From: 40, Seeds: 60, KeepGoing: true})
	if merged := first.Digest ^ second.Digest; merged != whole.Digest {
		t.Errorf("digests %v and %v combine to %v, want %v", first.Digest, second.Digest, merged, whole.Digest)
	}
}

func TestReportNamesSituationsThatNeverHeld(t *testing.T) {
	report := run(t, explore.Hunt{Scenario: coin(nil), Seeds: 100, KeepGoing: true})
	if got := report.NeverHeld(); !slices.Equal(got, []string{"a hundred heads in a row"}) {
		t.Errorf("never held: %q", got)
	}
}

func TestCanceledHuntReturnsItsResults(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	h := explore.Hunt{Scenario: coin(nil), KeepGoing: true, Progress: func(r *explore.Report) {
		if r.Runs == 300 {
			cancel()
		}
	}}
	report, err := h.Run(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if report.Runs < 300 || len(report.Failures) == 0 || report.Verdict() != checkers.Violated {
		t.Errorf("%d runs, %d failures, %v", report.Runs, len(report.Failures), report.Verdict())
	}
}

func TestVerdictOfCanceledHuntWithoutFailureIsUnknown(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	report, err := explore.Hunt{Scenario: coin(nil), Seeds: 5}.Run(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if !report.Interrupted || report.Verdict() != checkers.Unknown {
		t.Errorf("interrupted %v, verdict %v", report.Interrupted, report.Verdict())
	}
}

func TestHuntIsNotInterruptedByItsDeadline(t *testing.T) {
	ctx, stop := context.WithDeadline(t.Context(), time.Now().Add(-time.Second))
	defer stop()
	report, err := explore.Hunt{Scenario: coin(nil)}.Run(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if report.Interrupted {
		t.Error("the hunt is reported as interrupted")
	}
	if report.Runs == 0 && report.Verdict() != checkers.Unknown {
		t.Errorf("verdict %v after no run", report.Verdict())
	}
}

func TestHuntReportsRunThatDoesNotEnd(t *testing.T) {
	var spinning atomic.Bool
	spinning.Store(true)
	defer spinning.Store(false)
	report := run(t, explore.Hunt{Scenario: coin(&spinning), Config: runner.Config{Mistake: "coin.spin"}, StuckAfter: time.Millisecond, Workers: 1})
	if !report.Stuck || len(report.Failures) != 1 {
		t.Fatalf("stuck %v, failures %v", report.Stuck, report.Failures)
	}
	v := report.Failures[0].Violations[0]
	if v.Checker != "event limit" || !strings.Contains(v.Message, "tosser).Start") {
		t.Errorf("want a stack with the handler:\n%s: %s", v.Checker, v.Message)
	}
}

func TestHuntWithUnknownMistakeReturnsError(t *testing.T) {
	_, err := explore.Hunt{Scenario: coin(nil), Config: runner.Config{Mistake: "coin.edge"}, Seeds: 100}.Run(t.Context())
	var unknown *runner.UnknownError
	if !errors.As(err, &unknown) || unknown.Name != "coin.edge" {
		t.Errorf("the error is %v", err)
	}
}

// BenchmarkHunt measures a hunt of the raft scenario with one worker and with
// one per core.
func BenchmarkHunt(b *testing.B) {
	raft, _ := bundled.Find("raft")
	for name, workers := range map[string]int{"1-worker": 1, "all-cores": 0} {
		b.Run(name, func(b *testing.B) {
			report, err := explore.Hunt{Scenario: raft, Seeds: uint64(b.N), Workers: workers, KeepGoing: true}.Run(b.Context())
			if err != nil {
				b.Fatal(err)
			}
			b.ReportMetric(report.RunsPerSecond(), "runs/s")
		})
	}
}

func TestCheckThatDoesNotEndIsUnknown(t *testing.T) {
	never := make(chan struct{})
	defer close(never)
	slow := runner.New("slow", func(*sim.World) runner.Setup {
		return runner.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
			waitForever(never)
			return checkers.Holds, nil
		}}
	})
	report := run(t, explore.Hunt{Scenario: slow, Seeds: 100, Workers: 1, StuckAfter: time.Millisecond})
	if report.Verdict() != checkers.Unknown || !strings.Contains(report.Reason(), "the check") {
		t.Errorf("%s: %s", report.Verdict(), report.Reason())
	}
}

func TestStrategiesSayWhatTheyCouldNotDo(t *testing.T) {
	for want, h := range map[string]explore.Hunt{
		"nothing to guide it":     {Scenario: coin(nil), Strategy: "guided", Seeds: 3},
		"found no choice to vary": {Scenario: coin(nil), Strategy: "exhaustive", Seeds: 9},
		"only up to depth 0 of 2": smallRaft("exhaustive", ""),
	} {
		h.Seeds = min(h.Seeds, 9)
		if r := run(t, h); !strings.Contains(strings.Join(r.Notes, " ")+r.Reason(), want) {
			t.Errorf("notes %q and reason %q, want %q", r.Notes, r.Reason(), want)
		}
	}
}

func TestHuntInWhichEveryOperationFailsIsUnknown(t *testing.T) {
	refusing := runner.New("refusing", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) { p.Invoke("ping").Failed() })
		return runner.Setup{Faults: "calm"}
	})
	if report := run(t, explore.Hunt{Scenario: refusing, Seeds: 2}); !strings.Contains(report.Reason(),
		"ever succeeded") {
		t.Errorf("%s: %s", report.Verdict(), report.Reason())
	}
}

func TestIgnoredFailuresAreNoEvidence(t *testing.T) {
	s := runner.New("orders", func(w *sim.World) runner.Setup {
		paid := sim.Choose(w, "paid orders", 0, 1)
		w.Examined("orders were compared", paid)
		w.Never("an order is lost", paid > 0)
		return runner.Setup{Faults: "calm"}
	})
	report, err := explore.Hunt{Scenario: s, Seeds: 20, Ignore: regexp.MustCompile("lost")}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if report.Ignored == 0 || !strings.Contains(report.Reason(), "has examined nothing") {
		t.Errorf("%d failures were ignored, and the verdict is %s: %s", report.Ignored, report.Verdict(), report.Reason())
	}
}
