package runner_test

import (
	"fmt"
	"github.com/google/go-cmp/cmp"
	"seedbed.example/checkers"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
	"slices"
	"strings"
	"testing"
	"time"
)

// An echo answers every message as a register with the value "x" does.
type echo struct{ env sim.Env }

func (e *echo) Start(env sim.Env) { e.env = env }
func (e *echo) Receive(from sim.NodeID, m sim.Message) {
	answer := history.Output{}
	if m.(history.Input).F == history.Read {
		answer = history.Output{Value: "x", Found: true}
	}
	e.env.Send(from, answer)
}

// run runs a world once, without faults unless setup changes that.
func run(t *testing.T, config runner.Config, build func(w *sim.World, setup *runner.Setup)) *runner.Result {
	t.Helper()
	scenario := &runner.Scenario{ID: "toy", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
		setup := runner.Setup{Faults: "calm", Span: time.Second}
		build(w, &setup)
		return setup
	}}
	result, err := scenario.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestPanicOutsideHandlersIsViolationWithStack(t *testing.T) {
	for what, build := range map[string]func(w *sim.World, s *runner.Setup){
		"building the world": func(*sim.World, *runner.Setup) { panic("no") },
		"the check": func(_ *sim.World, s *runner.Setup) {
			s.Check = func() (checkers.Verdict, []checkers.Violation) { panic("no") }
		},
		"Setup.Heal": func(_ *sim.World, s *runner.Setup) { s.Heal = func([]sim.NodeID) { panic("no") } },
	} {
		result := run(t, runner.Config{}, build)
		if result.Verdict != checkers.Violated || len(result.Violations) != 1 {
			t.Fatalf("%s: %v, %v", what, result.Verdict, result.Violations)
		}
		v := result.Violations[0]
		if v.Checker != "panic" || !strings.Contains(v.Message, what+" panicked: no\n") || !strings.Contains(v.Message, "run_test.go:") {
			t.Errorf("%s: %+v", what, v)
		}
		if again := run(t, runner.Config{}, build); again.Violations[0] != v {
			t.Errorf("%s differs from run to run:\n%s", what, cmp.Diff(v, again.Violations[0]))
		}
	}
}

func TestEventuallyIsCheckedAtTheEnd(t *testing.T) {
	result := run(t, runner.Config{}, func(w *sim.World, _ *runner.Setup) { w.Eventually("a leader", false) })
	want := []checkers.Violation{{Checker: "eventually", Kind: "a leader", Message: `at 1s: "a leader" never held`}}
	if diff := cmp.Diff(want, result.Violations); diff != "" {
		t.Error(diff)
	}
}

func TestInjectedNamesKindsOfProfile(t *testing.T) {
	result := run(t, runner.Config{Choices: choice.Mode{Benign: true}}, func(w *sim.World, s *runner.Setup) {
		w.AddNode("n", func() sim.Node { return &echo{} })
		s.Faults = "crash"
	})
	if diff := cmp.Diff(map[string]int{"crash": 0, "crashloop": 0, "kill": 0, "powerloss": 0, "pause": 0, "slow": 0}, result.Injected); diff != "" {
		t.Error(diff)
	}
}

func TestPlansBeyondTheLimitsOfSetupAreRefused(t *testing.T) {
	scenario := runner.New("toy", func(w *sim.World) runner.Setup {
		for range 3 {
			w.AddNode("n", func() sim.Node { return &echo{} })
		}
		return runner.Setup{MaxDown: 1}
	})
	for nodes, want := range []string{"", "", "want at most 1 (MaxDown)"} {
		plan := faults.Plan{}
		for i := range nodes {
			plan = append(plan, faults.Entry{At: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{sim.NodeID(i + 1)}}})
		}
		_, err := scenario.Run(t.Context(), runner.Config{Plan: plan})
		if (err != nil) != (want != "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%v\ngot error %v, want %q", plan, err, want)
		}
		if limited, err := scenario.Run(t.Context(), runner.Config{Plan: plan, LimitPlan: true}); err != nil || len(limited.Plan) != min(nodes, 1) {
			t.Errorf("%v\nwith LimitPlan: %+v, error %v", plan, limited, err)
		}
	}
}

// Faults affect servers that are processes, but not clients.
func TestFaultsAffectNodesAndProcesses(t *testing.T) {
	crash := faults.Plan{{At: 100 * time.Millisecond, For: 100 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	var answers []string
	result := run(t, runner.Config{Plan: crash}, func(w *sim.World, s *runner.Setup) {
		server := w.Serve("server", func(p *sim.Process) {
			for {
				from, m, err := p.Receive(sim.MaxTime)
				if err != nil {
					return
				}
				p.Send(from, m)
			}
		})
		w.Go("client", func(p *sim.Process) {
			for range 3 {
				_, err := p.Call(server, "hello", 50*time.Millisecond)
				answers = append(answers, fmt.Sprint(err))
				p.Sleep(100 * time.Millisecond)
			}
		})
	})
	if diff := cmp.Diff([]string{"<nil>", "timed out", "<nil>"}, answers); diff != "" || result.Verdict != checkers.Holds || result.Injected["crash"] != 1 {
		t.Errorf("%v, %v, injected %v\n%s", result.Verdict, result.Violations, result.Injected, diff)
	}
	scenario := &runner.Scenario{ID: "toy", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
		w.Go("client", func(*sim.Process) {})
		w.Serve("server", func(*sim.Process) {})
		return runner.Setup{}
	}}
	if _, err := scenario.Run(t.Context(), runner.Config{}); err == nil || !strings.Contains(err.Error(), "add the servers first") {
		t.Errorf("a server that was added after a client: %v", err)
	}
}

func TestConfigSourceAnswersChoices(t *testing.T) {
	var answers []uint64
	recorder := new(choicelog.Recorder).SetBase(choice.Seed(7))
	run(t, runner.Config{Seed: 1, Source: recorder}, func(w *sim.World, _ *runner.Setup) {
		w.Go("client", func(p *sim.Process) {
			for range 3 {
				answers = append(answers, p.Rand("what").N(1000))
			}
		})
	})
	var want []uint64
	for draw := choice.NewStream(choice.Seed(7), "rand", "client what"); len(want) < 3; {
		want = append(want, draw.N(1000))
	}
	if diff := cmp.Diff(want, answers); diff != "" {
		t.Error(diff)
	}
}

// ask sends an operation to a server and records it.
func ask(p *sim.Process, server sim.NodeID, in history.Input, timeout time.Duration) error {
	op := p.Invoke(in)
	answer, err := p.Call(server, in, timeout)
	if err != nil {
		op.Unknown()
		return err
	}
	op.OK(answer)
	return nil
}

// asking returns a setup with a client that records wrong operations, so that reads are wrong.
func asking(check string) func(w *sim.World, s *runner.Setup) {
	return func(w *sim.World, s *runner.Setup) {
		server := w.AddNode("n", func() sim.Node { return &echo{} })
		w.Go("client", func(p *sim.Process) {
			for _, in := range []history.Input{{F: history.Write, Value: "y"}, {F: history.Read}} {
				if err := ask(p, server, in, 100*time.Millisecond); err != nil {
					panic(err)
				}
			}
			w.Crash(server)
			if err := ask(p, server, history.Input{F: history.Read}, time.Millisecond); err != sim.ErrTimeout {
				panic(err)
			}
		})
		s.Check = runner.Linearizable(w, check)
	}
}

func TestOperationsAreRecordedAndChecked(t *testing.T) {
	result := run(t, runner.Config{}, asking("register"))
	if result.Verdict != checkers.Violated || result.Violations[0].Checker != "linearizability" {
		t.Errorf("%v, %v", result.Verdict, result.Violations)
	}
	var outcomes []history.Outcome
	for _, op := range result.World.History().Operations() {
		outcomes = append(outcomes, op.Outcome)
	}
	if diff := cmp.Diff([]history.Outcome{history.OK, history.OK, history.Unknown}, outcomes); diff != "" {
		t.Error(diff)
	}
}

func TestLinearizablePanicsIfModelIsUnknown(t *testing.T) {
	result := run(t, runner.Config{}, asking("regster"))
	if v := result.Violations[0]; !strings.Contains(v.Message, `there is no model "regster": want one of register, cas-register, kv`) {
		t.Error(v)
	}
}

func TestTheResultOfCheckIsConsistent(t *testing.T) {
	one := []checkers.Violation{{Checker: "test"}}
	for _, c := range []struct {
		verdict checkers.Verdict
		found   []checkers.Violation
		want    checkers.Verdict
		count   int
	}{
		{"", nil, checkers.Holds, 0}, {checkers.Unknown, nil, checkers.Unknown, 0},
		{checkers.Holds, one, checkers.Violated, 1}, {checkers.Unknown, one, checkers.Violated, 1}, {checkers.Violated, nil, checkers.Violated, 1},
	} {
		result := run(t, runner.Config{}, func(_ *sim.World, s *runner.Setup) {
			s.Check = func() (checkers.Verdict, []checkers.Violation) { return c.verdict, c.found }
		})
		if result.Verdict != c.want || len(result.Violations) != c.count {
			t.Errorf("Check returned %q and %v: the run is %v, %v", c.verdict, c.found, result.Verdict, result.Violations)
		}
	}
}

// A plan needs only a crash to find a missing sync.
func TestCrashLosesWhatIsNotSynced(t *testing.T) {
	crash := faults.Entry{At: 100 * time.Millisecond, For: 100 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	keep := faults.Entry{Fault: faults.PowerLoss{Lose: 1}} // in a million
	for _, c := range []struct {
		plan   faults.Plan
		synced bool
		want   int64 // bytes of the file after the restart
	}{
		{faults.Plan{crash}, false, 0},
		{faults.Plan{crash}, true, 5},
		{faults.Plan{keep, crash}, false, 5},
	} {
		var found int64
		result := run(t, runner.Config{Plan: c.plan}, func(w *sim.World, _ *runner.Setup) {
			w.Serve("server", func(p *sim.Process) {
				if file, err := p.Disk().Open("file"); err == nil {
					found, _ = file.Size()
					return
				}
				file, _ := p.Disk().Create("file")
				_ = p.Disk().SyncDir()
				_, _ = file.Write([]byte("hello"))
				if c.synced {
					_ = file.Sync()
				}
			})
		})
		if found != c.want || result.Verdict != checkers.Holds {
			t.Errorf("synced: %v, %v\n%d bytes are left, want %d (%v)", c.synced, c.plan, found, c.want, result.Violations)
		}
	}
}

// If the faults damage the only copy of the data, its loss proves nothing. A panic still does.
func TestLossOfTheOnlyCopyIsUnknown(t *testing.T) {
	rot := faults.Plan{{Fault: faults.BitRot{Node: 1, Rate: choice.Always}}}
	for _, c := range []struct {
		plan  faults.Plan
		check func(w *sim.World)
		want  checkers.Verdict
	}{
		{rot, func(w *sim.World) { w.Always("the data is intact", false) }, checkers.Unknown},
		{faults.Plan{}, func(w *sim.World) { w.Always("the data is intact", false) }, checkers.Violated},
		{rot, func(*sim.World) { panic("index out of range") }, checkers.Violated},
		{rot, func(*sim.World) {}, checkers.Holds},
	} {
		result := run(t, runner.Config{Plan: c.plan}, func(w *sim.World, _ *runner.Setup) {
			w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
			w.At(time.Second, func() { c.check(w) })
		})
		if result.Verdict != c.want || (result.Reason != "") != (c.want == checkers.Unknown) {
			t.Errorf("%v: %v, reason %q, want %v", c.plan, result.Verdict, result.Reason, c.want)
		}
	}
}

func TestServersOutsideTheCoreCanBeDownForGood(t *testing.T) {
	for seed := range uint64(20) {
		var core []sim.NodeID
		result := run(t, runner.Config{Seed: seed}, func(w *sim.World, s *runner.Setup) {
			for range 5 {
				w.AddNode("server", func() sim.Node { return &echo{} })
			}
			s.RestDown, s.Faults = true, "swarm"
			s.Heal = func(healed []sim.NodeID) { core = healed }
			w.Go("client", func(p *sim.Process) { p.Sleep(3 * time.Second) })
		})
		for _, id := range result.World.Servers() {
			if want := slices.Contains(core, id); result.World.Up(id) != want && len(core) >= 3 {
				t.Errorf("seed %d: server %v is up: %v, want %v", seed, id, !want, want)
			}
		}
	}
}

func TestNewWorldKeepsTheConditionsOfDisks(t *testing.T) {
	full := storage.Conditions{Full: true}
	if got := runner.NewWorld(sim.Options{Disk: full}).BaseDisk(); got != full {
		t.Errorf("got %+v, want %+v", got, full)
	}
	if got := runner.NewWorld(sim.Options{}).BaseDisk(); got.SyncLatency.Min == 0 {
		t.Errorf("by default: %+v, want a healthy disk", got)
	}
}

func TestMisspelledVerdictOfACheckDoesNotHold(t *testing.T) {
	result, err := runner.New("x", func(*sim.World) runner.Setup {
		return runner.Setup{Check: func() (checkers.Verdict, []checkers.Violation) { return "failed", nil }}
	}).Run(t.Context(), runner.Config{})
	if err != nil || result.Verdict != checkers.Violated {
		t.Errorf("%v, %+v", err, result)
	}
}
