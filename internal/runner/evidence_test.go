package runner_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/engine"
	"seedbed.example/internal/host"
	"seedbed.example/internal/runner"
	"seedbed.example/internal/watch/evidence"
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
		shown := host.Of((*engine.World)(w)).Evidence()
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
