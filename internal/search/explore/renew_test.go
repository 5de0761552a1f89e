package explore_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func renew(t *testing.T, r *store.Repro, s *runner.Scenario) *replayer.Replay {
	t.Helper()
	replay, err := replayer.Renew(t.Context(), r, replayer.Options{Scenario: s})
	if err != nil {
		t.Fatal(err)
	}
	return replay
}

// A ledger is a server that loses its balance if it crashes at a point, once a client has asked it to move money.
type ledger struct {
	point, purpose  string
	declared, fixed bool
}

func (l ledger) scenario() *runner.Scenario {
	return runner.New("ledger", func(w *sim.World) runner.Setup {
		moving := false
		w.Serve("server", func(p *sim.Process) {
			p.Always("no move is half done", l.fixed || !moving)
			p.Sleep(time.Millisecond)
			moving = p.Rand(l.purpose).N(4) == 1
			p.Point(l.point)
			moving = false
			p.Sleep(sim.MaxTime)
		})
		setup := runner.Setup{Faults: "calm", Span: 10 * time.Millisecond}
		if l.declared {
			setup.Points = []string{l.point}
		}
		return setup
	})
}

func TestSavedFailureIsReproducedRenewedOrFixed(t *testing.T) {
	crash := faults.Point{Node: 1, Times: 1, Passes: "half", Then: "crash", Nodes: []sim.NodeID{1}, Lasts: 1000}
	saved, err := executor.Run(t.Context(), ledger{point: "half", purpose: "move"}.scenario(), runner.Config{
		Plan: faults.Plan{{Fault: crash}}, Choices: choice.Mode{Benign: true},
		Overrides: []choice.Override{{Key: choice.Key{Domain: "rand", Subject: "server move"}, Value: 1}},
	})
	if err != nil || saved.Verdict != checkers.Violated {
		t.Fatalf("%v, %+v", err, saved)
	}
	for name, c := range map[string]struct {
		now  ledger
		want string
	}{
		"unchanged":                {ledger{"half", "move", false, false}, "violated"},
		"point renamed":            {ledger{"middle", "move", false, false}, `it fails with "middle" for "half"`},
		"declared point renamed":   {ledger{"middle", "move", true, false}, `it fails with "middle" for "half"`},
		"choice renamed":           {ledger{"half", "transfer", false, false}, `"server transfer" for "server move"`},
		"both renamed":             {ledger{"middle", "transfer", true, false}, `"half", "server transfer" for`},
		"fixed":                    {ledger{"half", "move", false, true}, "holds passes: "},
		"fixed, point renamed":     {ledger{"middle", "move", false, true}, "holds passes: "},
		"fixed, declared, renamed": {ledger{"middle", "move", true, true}, "holds passes: "},
		"fixed, choice renamed":    {ledger{"half", "transfer", false, true}, "holds passes: "},
	} {
		replay := renew(t, store.NewRepro(saved), c.now.scenario())
		got := string(replay.Result.Verdict) + " " + replay.Renewal
		if replay.Result.Verdict != checkers.Violated {
			got += replay.Conclusion()
		}
		if !strings.Contains(got, c.want) || c.now.fixed != replay.Fixed() {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPlantedMistakeThatNoLongerShowsIsNotFixed(t *testing.T) {
	repro := readRepro(t, mistakesDir+"/raft.staleLeaderRead.repro.json")
	repro.Plan, repro.Overrides = nil, nil
	if replay, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false); err != nil ||
		replay.Result.Verdict != checkers.Unknown {
		t.Errorf("%v, %+v", err, replay)
	}
}

func TestOldNamesOfPointsAreTranslated(t *testing.T) {
	for id, old := range map[string]string{
		"paxos": "value chosen, before anybody is told", "primarybackup": "view decided, before anybody is told",
	} {
		scenario, err := bundled.Find(id)
		if err != nil {
			t.Fatal(err)
		}
		point := faults.Point{Node: 1, Times: 1, Passes: old, Then: "pause", Nodes: []sim.NodeID{1}, Lasts: 1000}
		plan := faults.Plan{{Fault: point}}
		if _, err := executor.Run(t.Context(), scenario, runner.Config{Plan: plan}); err == nil {
			t.Errorf("%s still has the point %q", id, old)
		}
		plan = store.TranslatePlan(id, plan)
		if _, err := executor.Run(t.Context(), scenario, runner.Config{Plan: plan}); err != nil {
			t.Errorf("%s: %v", id, err)
		}
	}
}

// The trace hash does not cover the contents of messages or of variables, so it can't show that a choice still applies.
func TestLostChoiceCountsAlsoIfTheTraceIsTheSame(t *testing.T) {
	guess := func(purpose string) *runner.Scenario {
		return runner.New("guess", func(w *sim.World) runner.Setup {
			drawn := uint64(0)
			w.Go("client", func(p *sim.Process) { drawn = p.Rand(purpose).N(2) })
			return runner.Setup{Check: func() (checkers.Verdict, []checkers.Violation) {
				return checkers.VerdictOf(make([]checkers.Violation, drawn))
			}}
		})
	}
	saved, err := executor.Run(t.Context(), guess("old"), runner.Config{
		Choices:   choice.Mode{Benign: true},
		Overrides: []choice.Override{{Key: choice.Key{Domain: "rand", Subject: "client old"}, Value: 1}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if replay, err := replayer.Exact(t.Context(), store.NewRepro(saved), guess("new"), false); err != nil ||
		!replay.SameTrace || !replay.Stale {
		t.Errorf("%v, %+v", err, replay)
	}
}

func TestFailureThatHasMovedInTimeIsNotFixed(t *testing.T) {
	late := func(by time.Duration) *runner.Scenario {
		return runner.New("late", func(w *sim.World) runner.Setup {
			busy := false
			w.Serve("server", func(p *sim.Process) {
				p.Always("it was not busy", !busy)
				p.Sleep(90*time.Millisecond + by)
				busy = true
				p.Sleep(20 * time.Millisecond)
				busy = false
				p.Sleep(sim.MaxTime)
			})
			return runner.Setup{Span: time.Second}
		})
	}
	crash := faults.Entry{At: 100 * time.Millisecond, For: time.Millisecond,
		Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	saved, err := executor.Run(t.Context(), late(0),
		runner.Config{Plan: faults.Plan{crash}, Choices: choice.Mode{Benign: true}})
	if err != nil {
		t.Fatal(err)
	}
	if replay := renew(t, store.NewRepro(saved), late(15*time.Millisecond)); replay.Renewal == "" {
		t.Errorf("not renewed: %s", replay.Conclusion())
	}
}
