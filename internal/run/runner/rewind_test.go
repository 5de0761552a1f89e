package runner_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A stamper takes the reading of its wall clock for a unique ID, at each request or else at each tick.
type stamper struct {
	env   sim.Env
	ticks bool
	used  map[time.Time]bool
}

func (s *stamper) Start(env sim.Env) {
	s.env, s.used = env, make(map[time.Time]bool)
	if s.ticks {
		s.tick()
	}
}

func (s *stamper) tick() {
	s.stamp()
	s.env.After(70*time.Millisecond+time.Microsecond, s.tick)
}

func (s *stamper) stamp() {
	now := s.env.Now()
	s.env.Always("an ID is new", !s.used[now])
	s.used[now] = true
}

func (s *stamper) Receive(from sim.NodeID, _ sim.Message) {
	if !s.ticks {
		s.stamp()
	}
	s.env.Send(from, "done")
}

func TestClockReturnsToAReadingThatItsServerHasUsed(t *testing.T) {
	for _, ticks := range []bool{false, true} {
		s := runner.New("stamps", func(w *sim.World) runner.Setup {
			server := w.AddNode("stamper", func() sim.Node { return &stamper{ticks: ticks} })
			client := func(c *runner.Client) { c.Each(func(int) { _, _ = c.Call(server, "stamp", time.Second) }) }
			return runner.Setup{Without: faults.KindsExcept("clockjump"), Workload: runner.Workload{Client: client}}
		})
		var failed *runner.Result
		for seed := uint64(0); seed < 400 && failed == nil; seed++ {
			r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
			if r.Verdict == checkers.Violated {
				failed = r
			}
		}
		if failed == nil {
			t.Fatalf("with ticks %v, no ID repeats", ticks)
		}
		plain := mustRun(t, s, runner.Config{Seed: failed.Config.Seed, Plan: failed.PlainPlan()})
		if plain.Verdict != checkers.Violated {
			t.Errorf("with ticks %v, the strikes %v alone give %s", ticks, failed.PlainPlan(), plain.Verdict)
		}
	}
}
