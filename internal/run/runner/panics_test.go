package runner_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim"
)

// A parrot answers each message with the same.
type parrot struct{ env sim.Env }

func (p *parrot) Start(env sim.Env)                      { p.env = env }
func (p *parrot) Receive(from sim.NodeID, m sim.Message) { p.env.Send(from, m) }

// parrots returns a scenario with three of them, whose setup a test completes.
func parrots(complete func(*sim.World, *runner.Setup)) *runner.Scenario {
	return runner.New("parrots", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return new(parrot) })
		}
		var setup runner.Setup
		complete(w, &setup)
		return setup
	})
}

func TestPanicInAnyFunctionOfTheTestIsAViolation(t *testing.T) {
	const text = "a slip of the test"
	withModel := func(m porcupine.Model) func(*sim.World, *runner.Setup) {
		return func(w *sim.World, s *runner.Setup) {
			w.Go("client", func(p *sim.Process) { p.Invoke("question").OK("answer") })
			m.Init = func() any { return 0 }
			s.Check = runner.Linearizable(w, models.New("own", m))
		}
	}
	refuse := func(state, _, _ any) (bool, any) { return false, state }
	for name, complete := range map[string]func(*sim.World, *runner.Setup){
		"Build":   func(*sim.World, *runner.Setup) { panic(text) },
		"Ready":   func(_ *sim.World, s *runner.Setup) { s.Ready = func(*sim.Process) error { panic(text) } },
		"Groups":  func(_ *sim.World, s *runner.Setup) { s.Groups = func() [][]sim.NodeID { panic(text) } },
		"Heal":    func(_ *sim.World, s *runner.Setup) { s.Heal = func([]sim.NodeID) { panic(text) } },
		"Done":    func(_ *sim.World, s *runner.Setup) { s.Done = func() bool { panic(text) } },
		"Missing": func(_ *sim.World, s *runner.Setup) { s.Missing = func() string { panic(text) } },
		"Done with Groups": func(w *sim.World, s *runner.Setup) {
			s.Groups = func() [][]sim.NodeID { return [][]sim.NodeID{w.Servers()} }
			s.Done = func() bool { panic(text) }
		},
		"Check": func(_ *sim.World, s *runner.Setup) {
			s.Check = func() (checkers.Verdict, []checkers.Violation) { panic(text) }
		},
		"Store": func(_ *sim.World, s *runner.Setup) {
			s.Workload.Store = func(*sim.Process) runner.Store { panic(text) }
		},
		"Client":    func(_ *sim.World, s *runner.Setup) { s.Workload.Client = func(*runner.Client) { panic(text) } },
		"At":        func(w *sim.World, _ *runner.Setup) { w.At(time.Second, func() { panic(text) }) },
		"AfterEach": func(w *sim.World, _ *runner.Setup) { w.AfterEach(func() { panic(text) }) },
		"Ask": func(w *sim.World, s *runner.Setup) {
			s.CatchUp = []*runner.Replicas{runner.NewReplicas(w, "the log")}
			s.CatchUp[0].Ask = func(*sim.Process, string) (uint64, string, error) { panic(text) }
		},
		"Step": withModel(porcupine.Model{Step: func(_, _, _ any) (bool, any) { panic(text) }}),
		"DescribeOperation": withModel(porcupine.Model{
			Step: refuse, DescribeOperation: func(_, _ any) string { panic(text) },
		}),
	} {
		for seed := range uint64(8) {
			r := mustRun(t, parrots(complete), runner.Config{Seed: seed, Plan: faults.Plan{}})
			if len(r.Violations) == 0 || r.Violations[0].Checker != "panic" || !strings.Contains(r.Violations[0].Message, text) {
				t.Errorf("%s, seed %d: got %v, want the panic", name, seed, r.Violations)
			}
		}
	}
}

func TestInterruptedRunDoesNotCallDone(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	s := parrots(func(w *sim.World, s *runner.Setup) {
		s.Heal = func([]sim.NodeID) { t.Error("Heal is called") }
		s.Done = func() bool { return w.Node(1).(*parrot) != nil }
	})
	r, err := s.Run(ctx, runner.Config{})
	if err != context.Canceled {
		t.Errorf("got %v and %v, want only the interruption", r, err)
	}
}

func TestPanicOfADescriptionLeavesTheRecordedRunAsItIs(t *testing.T) {
	s := parrots(func(w *sim.World, _ *runner.Setup) {
		w.DescribeWith(func(v any) string { return v.(string) })
		w.Go("client", func(p *sim.Process) { _, _ = p.Call(1, 7, time.Second) })
	})
	plain, recorded := mustRun(t, s, runner.Config{}), mustRun(t, s, runner.Config{Record: true})
	if recorded.Verdict != checkers.Holds || recorded.Hash != plain.Hash {
		t.Errorf("the recorded run has the hash %v and %v, want %v and no violation", recorded.Hash, recorded.Violations, plain.Hash)
	}
}
