package faults_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

type (
	pulse    struct{}
	question struct{}
	response struct{}
)

// A pulser sends a pulse each millisecond. Node 1 also asks node 2 a question each second.
type pulser struct {
	env       sim.Env
	responses []time.Duration
}

func (p *pulser) Start(env sim.Env) {
	p.env = env
	var timer sim.Timer
	ticks := 0
	timer = env.NewTimer(func() {
		env.Send(3-env.ID(), pulse{})
		env.Point("pulsed")
		ticks++
		if env.ID() == 1 && ticks%1000 == 0 {
			env.Send(2, question{})
		}
		timer.Reset(time.Millisecond)
	})
	timer.Reset(time.Millisecond)
}

func (p *pulser) Receive(from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case question:
		p.env.Send(from, response{})
	case response:
		p.responses = append(p.responses, p.env.Elapsed())
	}
}

// pulsers returns a world in which a reaction aims at everything of one node.
func pulsers(t *testing.T, source choice.Source, then, on string, node sim.NodeID) (*sim.World, *faults.Injector) {
	w := sim.NewWorld(sim.Options{Choices: source})
	t.Cleanup(w.Close)
	for _, name := range []string{"a", "b"} {
		w.AddNode(name, func() sim.Node { return new(pulser) })
	}
	f := faults.React{
		Then: faults.Reaction(then), On: faults.Occasions(on), Share: choice.Always, Rate: choice.Always, Nodes: []sim.NodeID{node},
		Lately: faults.Duration(500 * time.Millisecond), Lasts: faults.Duration(time.Minute),
	}
	return w, faults.Inject(w, w.Servers(), faults.Plan{{Fault: f}})
}

func TestReactStrikesOnlyWhatIsRare(t *testing.T) {
	for on, want := range map[string]uint64{"rare": 4, "scarce": 3, "broadcast": 0, "all": 3503} { // the first pulse is rare too
		w, _ := pulsers(t, choice.Seed(1), "loss", on, 1)
		w.RunUntil(3500 * time.Millisecond)
		if got := w.Counts().Dropped; got != want {
			t.Errorf("%s: %d messages are lost, want %d", on, got, want)
		}
	}
}

func TestReactDoesNothingWithBenignChoices(t *testing.T) {
	w, in := pulsers(t, choice.Zero{}, "loss", "all", 1)
	w.RunUntil(time.Second)
	if w.Counts().Dropped > 0 || len(in.NotInjected()) != 1 {
		t.Errorf("%d messages are lost, and not injected is %v", w.Counts().Dropped, in.NotInjected())
	}
}

func TestHeldMessageArrivesAtALaterRareEvent(t *testing.T) {
	w, _ := pulsers(t, choice.Seed(1), "hold", "scarce", 2)
	w.RunUntil(12 * time.Second)
	responses := w.Node(1).(*pulser).responses
	between := func(at time.Duration) bool { return at < 2*time.Second || at%time.Second > 10*time.Microsecond }
	if len(responses) < 3 || slices.ContainsFunc(responses, between) {
		t.Errorf("responses arrive at %v, want each just after a later question", responses)
	}
}

func TestWatchingAllocatesNothing(t *testing.T) {
	w, _ := pulsers(t, choice.Seed(1), "partition", "broadcast", 1)
	w.RunUntil(2 * time.Second)
	if got := testing.AllocsPerRun(3, func() { w.RunFor(time.Second) }); got > 2 {
		t.Errorf("%v allocations in 4,000 events", got)
	}
}

func TestFaultsOfClients(t *testing.T) {
	for _, c := range []struct {
		fault    faults.Fault
		answered time.Duration // when the question that is due at 1s is
	}{
		{faults.ClientPause{Client: "asker"}, 1500 * time.Millisecond},
		{faults.ClientCut{Client: "asker"}, 2 * time.Second}, // after a timeout
		{faults.ClientCut{Client: "nobody"}, time.Second},
	} {
		w, _ := pulsers(t, choice.Zero{}, "loss", "all", 1)
		var answered time.Duration
		w.Go("asker", func(p *sim.Process) {
			p.Sleep(time.Second)
			for answered == 0 {
				if _, err := p.Call(1, question{}, time.Second); err == nil {
					answered = w.Now().Truncate(100 * time.Millisecond)
				}
			}
		})
		in := faults.Inject(w, w.Servers(), faults.Plan{{At: 500 * time.Millisecond, For: time.Second, Fault: c.fault}})
		w.RunUntil(3 * time.Second)
		if missed := len(in.NotInjected()) > 0; answered != c.answered || missed != (answered == time.Second) {
			t.Errorf("%v: answered at %v, want %v; not injected: %v", c.fault, answered, c.answered, in.NotInjected())
		}
	}
}
