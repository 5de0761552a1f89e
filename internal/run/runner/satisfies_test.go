package runner_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/checkers/workload"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A boundedSet is a server that acknowledges inserts for which it has no room.
type boundedSet struct {
	env      sim.Env
	room     int
	elements []string
}

func (s *boundedSet) Start(env sim.Env) { s.env = env }

func (s *boundedSet) Receive(from sim.NodeID, m sim.Message) {
	if in := m.(history.Input); in.F == history.Insert && len(s.elements) < s.room {
		s.elements = append(s.elements, in.Value)
	}
	s.env.Send(from, history.Elements(s.elements...))
}

func TestSatisfiesChecksTheHistoryOfAWorld(t *testing.T) {
	for _, test := range []struct {
		room    int
		last    history.Function
		verdict checkers.Verdict
		text    string
	}{
		{2, history.Read, checkers.Holds, ""},
		{1, history.Read, checkers.Violated, `lost: the final read lacks "b"`},
		{2, history.Insert, checkers.Unknown, "the set was never read"},
	} {
		r, err := runner.New("set", func(w *sim.World) runner.Setup {
			server := w.AddNode("server", func() sim.Node { return &boundedSet{room: test.room} })
			w.Go("client", func(p *sim.Process) {
				for _, in := range []history.Input{
					{F: history.Insert, Value: "a"}, {F: history.Insert, Value: "b"}, {F: test.last},
				} {
					op := p.Invoke(in)
					if out, err := p.Call(server, in, time.Second); err == nil {
						op.OK(out)
					}
				}
			})
			return runner.Setup{Faults: "calm", Check: runner.Satisfies(w, workload.Set{})}
		}).Run(t.Context(), runner.Config{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(r.Reason, r.Violations); r.Verdict != test.verdict || !strings.Contains(got, test.text) {
			t.Errorf("got %s: %s\nwant %s: %s", r.Verdict, got, test.verdict, test.text)
		}
	}
}
