package runpage_test

import (
	"encoding/json"
	"testing"
	"time"

	"seedbed.example/internal/report/page"
	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// A listener fails if it has heard nothing from its peer for a while.
type listener struct {
	env   sim.Env
	heard time.Duration
}

type heartbeat struct{}

func (n *listener) Start(env sim.Env) {
	n.env = env
	env.After(50*time.Millisecond, n.tick)
}

func (n *listener) tick() {
	n.env.Always("the peer is not suspected", n.env.Elapsed()-n.heard < 200*time.Millisecond)
	n.env.Send(3-n.env.ID(), heartbeat{})
	n.env.After(50*time.Millisecond, n.tick)
}

func (n *listener) Receive(sim.NodeID, sim.Message) { n.heard = n.env.Elapsed() }

// In the list of steps of this failure, the paused node never gets to fire its timer, and only messages wait for it.
func TestMessagesThatOnePauseHoldsUpMakeOneSpan(t *testing.T) {
	s := runner.New("listeners", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b"} {
			w.AddNode(name, func() sim.Node { return new(listener) })
		}
		return runner.Setup{Faults: "crash"}
	})
	failed, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Pause{Node: 2}}}})
	if err != nil {
		t.Fatal(err)
	}
	shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
	listed, err := triage.Record(t.Context(), s, failed)
	if err != nil || listed.Config.Steps == nil {
		t.Fatalf("the failure has no list of steps: %v", err)
	}
	data, err := runpage.Data(t.Context(), triage.Page(s, listed, triage.Neighbors(t.Context(), s, listed)...))
	if err != nil {
		t.Fatal(err)
	}
	var shown struct{ Spans []page.Span }
	if err := json.Unmarshal(data, &shown); err != nil {
		t.Fatal(err)
	}
	if len(shown.Spans) != 1 {
		t.Fatalf("got %+v, want one span", shown.Spans)
	}
	pause := shown.Spans[0]
	if pause.Kind != "pause" || pause.Node != 2 || pause.Ended-pause.Began < 100*time.Millisecond {
		t.Errorf("got %+v, want a pause of b during which several heartbeats are sent", pause)
	}
}
