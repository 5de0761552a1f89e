package explore_test

import (
	"path/filepath"
	"seedbed.example/internal/dev/slow"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/compatibility"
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

// Every repro file of a planted mistake that an earlier commit has written shows its violation today.
func TestReleasedReprosShowTheirViolations(t *testing.T) {
	for commit, want := range map[string]struct{ files, translated int }{
		"bfadf2d": {51, 11}, "ebdbc4f": {103, 0}, "723366e1": {3, 0}, "012e048a": {2, 0}, "dad4cc11": {1, 0},
		"cda66467": {6, 0}, "bc56e20e": {6, 0}, "435a3a63": {4, 0}, "bb312361": {6, 0},
	} {
		paths, err := filepath.Glob(compatibility.Unpack(t, "../../..", commit+"/repros") + "/*.repro.json")
		if err != nil || len(paths) != want.files {
			t.Fatalf("%s: %d files, want %d; %v", commit, len(paths), want.files, err)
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
