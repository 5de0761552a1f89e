package runner_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// A ticker calls a function a thousand times a second.
type ticker struct{ tick func(sim.Env) }

func (n *ticker) Start(env sim.Env) {
	env.After(time.Millisecond, func() {
		n.tick(env)
		n.Start(env)
	})
}

func (n *ticker) Receive(sim.NodeID, sim.Message) {}

// lateFailure returns a world that fails at a time, if fails then returns true.
func lateFailure(at, rest time.Duration, fails func() bool) *runner.Scenario {
	return runner.New("late", func(w *sim.World) runner.Setup {
		done := false
		tick := func(env sim.Env) {
			if !done && w.Now() > at {
				done = true
				env.Always("there is no late retry", !fails())
			}
		}
		w.AddNode("server", func() sim.Node { return &ticker{tick} })
		return runner.Setup{Faults: "calm", Span: time.Second, Rest: rest}
	})
}

func always() bool { return true }

var withRest = runner.Config{Overrides: []choice.Override{{Key: choice.Key{Domain: "rest", Subject: "after the clients"}, Value: 1}}}

func TestListsAndScriptsHaveTheRestThatTheSetupStates(t *testing.T) {
	for rest, want := range map[time.Duration]checkers.Verdict{0: checkers.Holds, time.Minute: checkers.Violated} {
		s := lateFailure(10*time.Second, rest, always)
		for seed := range uint64(8) { // of which some draw no rest
			listed, err := s.Run(t.Context(), runner.Config{Seed: seed, Plan: faults.Plan{}, Steps: &steplist.List{}})
			if err != nil {
				t.Fatal(err)
			}
			scripted, err := executor.Executor{Scenario: s}.RunSteered(t.Context(), runner.Config{Seed: seed}, &steer.Script{}, 0)
			if err != nil {
				t.Fatal(err)
			}
			if listed.Verdict != want || scripted.Verdict != want {
				t.Errorf("rest %v, seed %d: the list %s and the script %s, want %s", rest, seed, listed.Verdict, scripted.Verdict, want)
			}
		}
	}
}

func TestBusyNodesFailHoweverLateInTheRest(t *testing.T) {
	r, err := lateFailure(4*time.Minute, 5*time.Minute, always).Run(t.Context(), withRest)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != checkers.Violated {
		t.Errorf("got %s: %s", r.Verdict, r.Reason)
	}
}

func TestFailureInARestThatDoesNotRepeatIsNotBlamedOnSkippedTime(t *testing.T) {
	calls := 0
	once := func() bool {
		calls++
		return calls == 1
	}
	r, err := lateFailure(10*time.Second, time.Minute, once).Run(t.Context(), withRest)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != checkers.Unknown || !strings.Contains(r.Reason, "holds when it runs again") || !strings.Contains(r.Reason, "no late retry") {
		t.Errorf("got %s: %s", r.Verdict, r.Reason)
	}
}

// A fileStore is a register that returns only the beginning of a long value.
type fileStore struct{ env sim.Env }

func (s *fileStore) Start(env sim.Env) {
	s.env = env
	s.must(env.Disk().SyncDir())
}

func (s *fileStore) must(err error) {
	if err != nil {
		s.env.Halt(err)
	}
}

func (s *fileStore) Receive(from sim.NodeID, m sim.Message) {
	in, out := m.(history.Input), history.Output{}
	if in.F == history.Write {
		_, err := storage.ReplaceFile(s.env.Disk(), "value", []byte(in.Value))
		s.must(err)
	} else if file, err := s.env.Disk().Open("value"); err == nil {
		value, err := storage.ReadAll(file)
		s.must(err)
		out = history.Output{Value: string(value[:min(len(value), 64)]), Found: true}
	}
	s.env.Send(from, out)
}

func TestLongValueThatIsCutShortIsLost(t *testing.T) {
	s := runner.New("store", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return &fileStore{} })
		return runner.Setup{
			Workload: runner.Workload{Store: runner.Server(server, 50*time.Millisecond), Operations: 20},
			Without:  []string{"duplicate", "delay", "reorder", "pause", "clientpause"},
			Check:    runner.Linearizable(w, "register"),
		}
	})
	for seed := range uint64(300) {
		r, err := s.Run(t.Context(), runner.Config{Seed: seed, Mixed: true})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict == checkers.Holds {
			continue
		}
		if !strings.Contains(fmt.Sprint(r.Violations), "linearizability") || r.Injected["longvalues"] == 0 {
			t.Errorf("seed %d: got %v %s with %v", seed, r.Violations, r.Reason, r.Plan)
		}
		return
	}
	t.Error("all seeds hold")
}
