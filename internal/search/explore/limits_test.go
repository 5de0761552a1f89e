package explore_test

import (
	"context"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// bySeed returns a scenario in which some seeds call a function while they build their world.
func bySeed(special map[choice.Seed]func(*sim.World)) *runner.Scenario {
	mark := func(source choice.Source) uint64 { return choice.NewStream(source, "test", "mark").N(1 << 40) }
	byMark := make(map[uint64]func(*sim.World))
	for seed, f := range special { //seedbed:allow it only fills another map
		byMark[mark(seed)] = f
	}
	return runner.New("by seed", func(w *sim.World) runner.Setup {
		if f, ok := byMark[mark(w.Choices())]; ok {
			f(w)
		}
		return runner.Setup{Faults: "calm"}
	})
}

func violate(w *sim.World) { w.Always("it is right", false) }

func TestFailureBehindASlowRunSurvivesTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), time.Second)
		defer stop()
		wait := func(*sim.World) { <-ctx.Done() } //seedbed:allow it only orders the runs
		scenario := bySeed(map[choice.Seed]func(*sim.World){1: wait, 3: violate})
		report, err := explore.Hunt{Scenario: scenario, Seeds: 5, Workers: 2}.Run(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if len(report.Failures) != 1 || report.Failures[0].Seed != 3 || report.Failures[0].AfterRuns != 4 {
			t.Errorf("got the failures %+v, want seed 3 as run 4", report.Failures)
		}
	})
}

func TestTimeOfAHuntBeginsAfterItsFirstRunAndEndsNoRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := func(*sim.World) { <-time.After(time.Minute) } //seedbed:allow the time of the bubble
		scenario := bySeed(map[choice.Seed]func(*sim.World){0: slow, 5: func(w *sim.World) { slow(w); violate(w) }})
		report := run(t, explore.Hunt{Scenario: scenario, Enough: time.Second, Seeds: 100, Workers: 1, KeepGoing: true})
		if len(report.Failures) != 1 || report.Runs != 6 {
			t.Errorf("%d of %d runs fail, want 1 of 6", len(report.Failures), report.Runs)
		}
	})
}

func TestErrorComesWithTheFailuresBeforeIt(t *testing.T) {
	scenario := bySeed(map[choice.Seed]func(*sim.World){1: violate, 3: func(*sim.World) { runtime.Goexit() }})
	hunt := explore.Hunt{Scenario: scenario, Seeds: 5, KeepGoing: true}
	dir := t.TempDir()
	resume := func(ctx context.Context) (*explore.Report, error) {
		session, err := explore.OpenSession(dir, &hunt)
		if err != nil {
			t.Fatal(err)
		}
		return session.Run(ctx, hunt)
	}
	for i, way := range []func(context.Context) (*explore.Report, error){hunt.Run, resume, resume} {
		report, err := way(t.Context())
		if err == nil || report == nil || len(report.Failures) != 1 {
			t.Errorf("hunt %d: got %+v and the error %v, want one failure and an error", i, report, err)
		}
	}
}

func TestExhaustiveSearchKeepsTheSizesOfASetup(t *testing.T) {
	scenario := runner.New("sizes", func(*sim.World) runner.Setup {
		workload := runner.Workload{Clients: 5, Client: func(*runner.Client) {}}
		return runner.Setup{Faults: "calm", Span: 3 * time.Second, Workload: workload}
	})
	var last runner.Values
	observe := func(r *runner.Result) { last = r.Values }
	report := run(t, explore.Hunt{Scenario: scenario, Strategy: "exhaustive", Workers: 1, Observe: observe})
	if last["span"] != "3s" || last["clients"] != "5" || last["operations"] != "4" {
		t.Errorf("the last run has %v", last)
	}
	if !strings.Contains(strings.Join(report.Notes, "\n"), "small with operations=4.") {
		t.Errorf("the notes are %q", report.Notes)
	}
}
