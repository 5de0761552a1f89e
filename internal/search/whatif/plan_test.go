package whatif

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A beacon sends a ping at each of the first five full seconds at which it is up. Its peer notes when they arrive.
type beacon struct {
	env   sim.Env
	heard *[]time.Duration
}

func (b *beacon) Start(env sim.Env) {
	b.env = env
	for at := time.Second; env.ID() == 1 && at <= 5*time.Second; at += time.Second {
		if at > env.Elapsed() {
			env.After(at-env.Elapsed(), func() { env.Send(2, ping{}) })
		}
	}
}

func (b *beacon) Receive(sim.NodeID, sim.Message) {
	*b.heard = append(*b.heard, b.env.Elapsed().Truncate(time.Second)/time.Second)
}

// The run fails if the ship has missed the ping of the fourth second. Without the crash, the choice that loses that ping would
// strike the third, so the run would pass although the crash has nothing to do with the failure.
func TestFaultThatOnlyShiftsAChoiceIsNotNeeded(t *testing.T) {
	s := runner.New("beacons", func(w *sim.World) runner.Setup {
		var heard []time.Duration
		w.AddNode("beacon", func() sim.Node { return new(beacon) })
		w.AddNode("ship", func() sim.Node { return &beacon{heard: &heard} })
		w.At(4500*time.Millisecond, func() { w.Always("the fourth ping arrives", slices.Contains(heard, 4)) })
		return runner.Setup{Span: 6 * time.Second}
	})
	run, err := s.Run(t.Context(), crashAndLoss())
	if err != nil {
		t.Fatal(err)
	}
	needs := explain.Run(run, triage.Neighbors(t.Context(), s, run)...).Needs
	if len(needs.Faults) != 1 || strings.Contains(needs.String(), "crashes") {
		t.Errorf("want only the loss:\n%v", needs)
	}
}

// crashAndLoss returns a run in which a crash prevents the second ping, and a choice loses the fourth.
func crashAndLoss() runner.Config {
	return runner.Config{
		Mixed: true, Record: true, Choices: choice.Mode{Benign: true},
		Plan: faults.Plan{
			{For: 6 * time.Second, Fault: faults.Loss{Rate: choice.Always / 2}},
			{At: 1500 * time.Millisecond, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
		},
		Overrides: []choice.Override{
			{Key: choice.Key{Domain: "network loss", Subject: "1->2 ping", Index: 2}, Value: uint64(choice.Always) - 1},
		},
	}
}

// The crash prevents the second ping, so the fourth is the third on its link. Without the crash, the third must not be lost.
func TestChoiceStaysWithItsMessage(t *testing.T) {
	var heard []time.Duration
	s := runner.New("beacons", func(w *sim.World) runner.Setup {
		heard = nil
		w.AddNode("beacon", func() sim.Node { return new(beacon) })
		w.AddNode("ship", func() sim.Node { return &beacon{heard: &heard} })
		return runner.Setup{Span: 6 * time.Second}
	})
	run, err := s.Run(t.Context(), crashAndLoss())
	if want := []time.Duration{1, 3, 5}; err != nil || !slices.Equal(heard, want) {
		t.Fatalf("the saved run hears the pings of the seconds %d, want %d: %v", heard, want, err)
	}
	session, err := New(s, run, triage.In(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	crash := session.faultsOf(t.Context(), 0)[1]
	if err := session.apply(t.Context(), []edit{{Do: "remove", Fault: crash.Text, Event: crash.Event}}); err != nil {
		t.Fatal(err)
	}
	if want := []time.Duration{1, 2, 3, 5}; !slices.Equal(heard, want) || len(session.runs[1].deed.Also) > 0 {
		t.Errorf("without %s, it hears %d, with %+v; want %d", crash.Text, heard, session.runs[1].deed, want)
	}
}
