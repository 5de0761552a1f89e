//go:build linux && (amd64 || arm64) && slow

package machinetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
)

func TestBackgroundWorkMeetsFaultsWhateverItsPeriod(t *testing.T) {
	for name, o := range map[string]slowOutbox{
		"5s":        {schedule: onTicker(5 * time.Second)},
		"10s":       {schedule: onTicker(10 * time.Second)},
		"5m":        {schedule: onTicker(5 * time.Minute)},
		"jitter":    {schedule: betweenSleeps(aboutHalfAMinute)},
		"cron":      {schedule: betweenSleeps(untilNextMinute)},
		"heartbeat": {schedule: onTicker(30 * time.Second), heartbeat: time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(slow.Or(10, 100)) {
				r := mustRun(t, o.scenario(), watching(seed))
				if r.Verdict != checkers.Holds {
					t.Errorf("seed %d of the correct outbox: %v %s\n%v", seed, r.Violations, r.Reason, r.Plan)
				}
			}
			o.broken = true
			report := searchService(t, o.scenario(), 200)
			if len(report.Failures) == 0 {
				t.Fatal("the bug is not found")
			}
			t.Logf("found in run %d", report.Runs)
		})
	}
}

func TestWorkOutOfReachIsReported(t *testing.T) {
	span := func(length time.Duration) func(*scenarios.Setup) {
		return func(s *scenarios.Setup) { s.Span = length }
	}
	for name, test := range map[string]struct {
		scenario *runner.Scenario
		reported bool
	}{
		"reached":    {slowOutbox{schedule: onTicker(30 * time.Second)}.scenario(), false},
		"fast":       {slowOutbox{schedule: onTicker(time.Second), change: span(4 * time.Second)}.scenario(), false},
		"long span":  {slowOutbox{schedule: onTicker(30 * time.Second), change: span(2 * time.Minute)}.scenario(), false},
		"short span": {slowOutbox{schedule: onTicker(30 * time.Second), change: span(4 * time.Second)}.scenario(), true},
		"too late":   {lasting(5*time.Minute, sweptNotes(10*time.Minute)), true},
	} {
		notTested := strings.Join(searchService(t, test.scenario, 60).Facts().NotTested(), "\n")
		if strings.Contains(notTested, "Set Setup.Span to") != test.reported {
			t.Errorf("%s: not tested: %s", name, notTested)
		}
	}
}

func TestDefaultSearchFindsBugsOfServices(t *testing.T) {
	for saving, want := range map[string]string{"late": "lost", "no deletions": "lost deletion", "loads late": "lost"} {
		s, got := notesService(saving, web.Service{}), "holds"
		for seed := uint64(0); seed < 200 && got == "holds"; seed++ {
			got = kindOf(mustRun(t, s, runner.Config{Seed: seed, Mixed: true}))
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", saving, got, want)
		}
	}
}

func TestLateFailureShrinksAndReplays(t *testing.T) {
	o := slowOutbox{schedule: onTicker(time.Minute), broken: true}
	s := o.scenario()
	failures := searchService(t, s, 200).Failures
	if len(failures) == 0 {
		t.Fatal("the bug is not found")
	}
	shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1}.Run(t.Context(), failures[0].Config())
	if err != nil {
		t.Fatal(err)
	}
	if plan := shrunk.Result.Plan; len(plan) > 2 || !slices.ContainsFunc(plan, isWaiting) {
		t.Errorf("got the plan %v, want little more than a fault that waits", plan)
	}
	mustReplay(t, s, shrunk.Result)
	recorded, err := triage.Record(t.Context(), s, shrunk.Result)
	if err != nil {
		t.Fatal(err)
	}
	contains(t, fmt.Sprint(explain.Run(recorded)), "A fault waits for work in the background")
}

// With a shorter bound, one crash looks like the violation, although the server is only slow to start.
func TestShrinkTellsSlowFromStuck(t *testing.T) {
	for delay, fewer := range map[time.Duration]bool{0: true, 10 * time.Second: false} {
		announced, shortened := false, false
		shrunk, err := shrinker.Shrink{
			Scenario: fragile(2, delay), Workers: 1, Runs: 150,
			Announce: func(*runner.Result) { announced = true },
			Progress: func(s *shrinker.Shrunk) { shortened = s.Result.Claims().Bound < 30*time.Second },
		}.Run(t.Context(), runner.Config{Plan: crashes(4)})
		if err != nil {
			t.Fatal(err)
		}
		r := shrunk.Result
		if r.Verdict != checkers.Violated || r.Values["bound"] != "" || len(r.Plan) != 2 || !announced {
			t.Errorf("delay %v: %s with the bound %s and the plan %v, announced %t; want two crashes and no bound",
				delay, r.Verdict, r.Values["bound"], r.Plan, announced)
		}
		if shortened != fewer {
			t.Errorf("delay %v: the last smaller run had a shorter bound: %t, want %t", delay, shortened, fewer)
		}
	}
}
