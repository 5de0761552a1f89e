package runner_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A confirmer answers a client when another server has confirmed that it is still in touch.
type confirmer struct{ env sim.Env }

type (
	confirmation struct{ Client sim.NodeID }
	confirmed    struct{ Client sim.NodeID }
)

func (s *confirmer) Start(env sim.Env) { s.env = env }

func (s *confirmer) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case confirmation:
		s.env.Send(from, confirmed(m))
	case confirmed:
		s.env.Send(m.Client, "done")
	default:
		for id := sim.NodeID(1); id <= 3; id++ {
			if id != s.env.ID() {
				s.env.Send(id, confirmation{from})
			}
		}
	}
}

// runAtAnswers runs three of those with a client that goes on to the next server after a timeout. It returns which server has
// answered each operation, and checks that the strikes alone give the same run.
func runAtAnswers(t *testing.T, then faults.Reaction, lasts time.Duration) (r *runner.Result, answered []sim.NodeID) {
	s := runner.New("answers", func(w *sim.World) runner.Setup {
		answered = nil
		for range 3 {
			w.AddNode("server", func() sim.Node { return new(confirmer) })
		}
		server := sim.NodeID(1)
		send := func(c *runner.Client) {
			op := c.Invoke("request")
			if _, err := c.Call(server, "request", 20*time.Millisecond); err != nil {
				op.Unknown()
				server = server%3 + 1
				return
			}
			op.OK("done")
			answered = append(answered, server)
		}
		client := func(c *runner.Client) { c.Each(func(int) { send(c) }) }
		return runner.Setup{Workload: runner.Workload{Clients: 1, Operations: 40, Client: client}}
	})
	rule := faults.React{
		Then: then, On: faults.OnAll, Nodes: []sim.NodeID{1, 2, 3}, Share: choice.Always, Rate: choice.Always,
		Lately: faults.Duration(time.Second), Lasts: faults.Duration(lasts),
	}
	r = mustRun(t, s, runner.Config{Seed: 1, Plan: faults.Plan{{Fault: faults.Steady{}}, {Fault: rule}}})
	reacting := answered
	plain := mustRun(t, s, runner.Config{Seed: 1, Plan: r.PlainPlan()})
	if !slices.Equal(answered, reacting) || plain.Counts.Messages != r.Counts.Messages {
		t.Errorf("with the strikes as a plan the answers come from %v, want %v", answered, reacting)
	}
	return r, reacting
}

func TestDeposedServerIsCutOffUntilAnotherOneAnswers(t *testing.T) {
	r, answered := runAtAnswers(t, faults.ThenDepose, time.Hour)
	if turns := slices.Compact(slices.Clone(answered)); len(turns) < 6 {
		t.Errorf("the answers come from %v, want each server to take over twice", answered)
	}
	cuts := r.PlainPlan()[1:]
	for i, cut := range cuts[:len(cuts)-1] {
		if cut.For > time.Second || cut.At+cut.For > cuts[i+1].At {
			t.Errorf("the cut %v lasts beyond the next answer, or into the cut %v", cut, cuts[i+1])
		}
	}
}

func TestBlackoutCrashesAllServersAfterAnAnswer(t *testing.T) {
	r, _ := runAtAnswers(t, faults.ThenBlackout, 10*time.Millisecond)
	firstAnswer := r.World.History().Operations()[0].Return
	for _, id := range r.World.Servers() {
		endings := life.Of(r.World, id).Endings()
		if len(endings) < 3 || len(endings) > 5 || endings[0].At-firstAnswer > 10*time.Microsecond || endings[0].At < firstAnswer {
			t.Errorf("server %v has the endings %v, want one just after the answer at %v, and then one each second", id, endings, firstAnswer)
		}
	}
}
