package runner_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestFaultsThatATestInjectsCountAtOnce(t *testing.T) {
	for _, test := range []struct {
		name   string
		inject func(*sim.World)
		after  string
	}{
		{"crash", func(w *sim.World) { w.Crash(1) }, "1"},
		{"kill", func(w *sim.World) { w.Kill(1) }, "1"},
		{"pause", func(w *sim.World) { w.Pause(1) }, "1"},
		{"cut", func(w *sim.World) { w.Network().Impose(network.Condition{Cut: true}) }, "1"},
		{"loss", func(w *sim.World) { w.Network().Impose(network.Condition{Loss: choice.Percent}) }, "1"},
		{"order", func(w *sim.World) { w.Network().Impose(network.Condition{Ordered: true}) }, "none"},
	} {
		w := runner.NewWorld(sim.Options{})
		w.Serve("server", func(p *sim.Process) { p.Sleep(time.Hour) })
		w.RunFor(time.Second)
		w.Always("before", true)
		test.inject(w)
		w.Always("after", true)
		shown := guests.Evidence((*engine.World)(w))
		if !strings.Contains(shown.Summary(), "("+test.after+" after a fault") {
			t.Errorf("%s: %s, want %s after a fault", test.name, shown.Summary(), test.after)
		}
		w.Close()
	}
}

func TestDoneIsEvidenceIfItIsReached(t *testing.T) {
	for want, done := range []bool{false, true} {
		result, err := runner.New("done", func(*sim.World) runner.Setup {
			return runner.Setup{Faults: "calm", Done: func() bool { return done }}
		}).Run(t.Context(), runner.Config{})
		if err != nil {
			t.Fatal(err)
		}
		shown := result.Evidence()
		if shown.Count(evidence.Done) != uint64(want) {
			t.Errorf("Done returns %v, and the run has shown %s", done, shown.Summary())
		}
	}
}

func TestSummaryNamesLivenessIfClientsHadToFinish(t *testing.T) {
	for clients, want := range []string{"no check or assertion", "all clients finished in time"} {
		s := runner.New("liveness", func(w *sim.World) runner.Setup {
			_, ping := addSlowStarter(w, 0)
			for range clients {
				w.Go("client", func(p *sim.Process) { _ = ping(p) })
			}
			return runner.Setup{Faults: "calm"}
		})
		shown := mustRun(t, s, runner.Config{}).Evidence()
		var sum evidence.Evidence
		sum.Add(&shown)
		if !strings.Contains(sum.Summary(), want) {
			t.Errorf("with %d clients: got %q, want %q", clients, sum.Summary(), want)
		}
	}
}
