package explain_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A decider tells its test what it has decided, and keeps nothing of it.
type decider struct {
	hooks struct {
		decided func(slot int, voters ...sim.NodeID)
	}
	send func(to sim.NodeID)
	env  sim.Env
}

func (d *decider) Start(env sim.Env) {
	d.env = env
	env.After(time.Second, d.decide)
}

func (d *decider) decide() {
	d.send(1)
	d.hooks.decided(7, 1)
}

func (*decider) Receive(sim.NodeID, sim.Message) {}

func deciderWorld(decided func(w *sim.World)) func(w *sim.World) runner.Setup {
	return func(w *sim.World) runner.Setup {
		d := new(decider)
		d.send = func(to sim.NodeID) { d.env.Send(to, Next{}) }
		d.hooks.decided = func(int, ...sim.NodeID) { decided(w) }
		w.AddNode("a", func() sim.Node { return d })
		return runner.Setup{}
	}
}

func TestStepHasItsCallsOfTheTest(t *testing.T) {
	got := report(t, faults.Plan{}, deciderWorld(func(w *sim.World) { w.Always("nothing is decided", false) }))
	expectParts(t, got, "!! a fires timer decide: sends Next to a; calls its hook decided(7, [a])\n")
}

func TestWatchedCallbackPanicsWithItsOwnStack(t *testing.T) {
	s := runner.New("decider", deciderWorld(func(*sim.World) { panic("decided") }))
	var messages []string
	for _, record := range []bool{false, true} {
		r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{}, Record: record})
		if err != nil {
			t.Fatal(err)
		}
		messages = append(messages, r.Violations[0].Message)
	}
	if messages[0] != messages[1] || !strings.Contains(messages[0], "(*decider).decide") {
		t.Errorf("not recorded: %s\nrecorded: %s", messages[0], messages[1])
	}
}
