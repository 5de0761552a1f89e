package replayer_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// failing returns the first run with a plan that fails.
func failing(t *testing.T, s *runner.Scenario, plan ...faults.Entry) *runner.Result {
	t.Helper()
	for seed := range uint64(5000) {
		r, err := s.Run(t.Context(), runner.Config{Seed: seed, Plan: append(faults.Plan{}, plan...)})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict == checkers.Violated {
			return r
		}
	}
	t.Fatal("no run fails")
	return nil
}

func renew(t *testing.T, r *store.Repro, s *runner.Scenario) *replayer.Replay {
	t.Helper()
	replay, err := replayer.Renew(t.Context(), r, replayer.Options{Scenario: s})
	if err != nil {
		t.Fatal(err)
	}
	return replay
}

// lottery fails if it draws the bad one of some tickets.
func lottery(tickets, bad uint64) *runner.Scenario {
	return runner.New("lottery", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) { p.Always("good luck", p.Rand("ticket").N(tickets) != bad) })
		return runner.Setup{Faults: "calm"}
	})
}

func TestSearchIsShortUnlessItGetsTime(t *testing.T) {
	repro := store.NewRepro(failing(t, lottery(4, 0)))
	for moved := range uint64(3) {
		if replay := renew(t, repro, lottery(4, 1+moved)); !replay.SameViolation {
			t.Errorf("a bug that has moved: the file %s", replay.Conclusion())
		}
	}
	if replay := renew(t, repro, lottery(4, 4)); !replay.Fixed() || replay.Nearby != 200 {
		t.Errorf("without the bug: the file %s", replay.Conclusion())
	}

	rare := lottery(3000, 1)
	if replay := renew(t, repro, rare); !replay.Passes() {
		t.Fatalf("the usual search finds the rare failure: %s", replay.Renewal)
	}
	replay, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: rare, For: time.Hour})
	if err != nil || !replay.SameViolation || replay.Nearby <= 200 {
		t.Errorf("with time: %+v, %v", replay, err)
	}
}

type (
	hello   struct{}
	prepare struct{}
	commit  struct{}
	ask     struct{}
	tell    struct{}
)

// greeter fails if only its greeting arrives.
func greeter(fixed bool, messages ...sim.Message) *runner.Scenario {
	return runner.New("greeter", func(w *sim.World) runner.Setup {
		w.Serve("sender", func(p *sim.Process) {
			p.Sleep(time.Millisecond)
			for _, m := range messages {
				p.Send(2, m)
			}
			p.Sleep(sim.MaxTime)
		})
		got := new(inbox)
		w.AddNode("receiver", func() sim.Node { return got })
		w.At(time.Second, func() { w.Always("more follows", fixed || len(*got) != 1 || (*got)[0] != hello{}) })
		return runner.Setup{Faults: "calm"}
	})
}

type inbox []sim.Message

func (*inbox) Start(sim.Env)                         {}
func (i *inbox) Receive(_ sim.NodeID, m sim.Message) { *i = append(*i, m) }

func TestSearchFollowsRenamedMessages(t *testing.T) {
	repro := store.NewRepro(failing(t, greeter(false, hello{}, prepare{}, commit{}),
		faults.Entry{Fault: faults.Place{Node: 1, Operation: "message", In: "prepare", Times: 1, Then: "loss"}},
		faults.Entry{Fault: faults.Loss{Rate: choice.Always, Kinds: []string{"commit"}}}))
	if replay := renew(t, repro, greeter(false, hello{}, ask{}, tell{})); !strings.Contains(replay.Renewal, `for "prepare"`) {
		t.Errorf("renamed: %q, %s", replay.Renewal, replay.Conclusion())
	}
	if replay := renew(t, repro, greeter(true, hello{}, ask{}, tell{})); !replay.Fixed() {
		t.Errorf("fixed and renamed: %s", replay.Conclusion())
	}
	if replay := renew(t, repro, greeter(false)); replay.Result.Verdict != checkers.Unknown {
		t.Errorf("without any message: %s", replay.Conclusion())
	}
}

func TestSearchLeavesOutFaultsThatTheSetupHasRuledOut(t *testing.T) {
	fragile := func(without ...string) *runner.Scenario {
		return runner.New("fragile", func(w *sim.World) runner.Setup {
			starts := 0
			w.Serve("server", func(p *sim.Process) {
				starts++
				p.Always("it starts once", starts == 1)
				p.Sleep(sim.MaxTime)
			})
			return runner.Setup{Faults: "mix", Without: without}
		})
	}
	crash := faults.Entry{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	repro := store.NewRepro(failing(t, fragile(), crash))
	if replay := renew(t, repro, fragile()); !replay.SameViolation {
		t.Errorf("with crashes: %s", replay.Conclusion())
	}
	if replay := renew(t, repro, fragile("crash", "crashloop", "kill", "point")); !replay.SaysLittle() {
		t.Errorf("without crashes, it has failed with %v", replay.Result.Plan)
	}
}
