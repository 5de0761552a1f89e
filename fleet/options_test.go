package fleet

import (
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The fleet's workers get the hunt as JSON. Its runs would fail without the options.
func TestOptionsHoldInAFleet(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("SEEDBED_FLEET", "embedded://127.0.0.1:0")
	options := simtest.Options{Ignore: []string{"heads"}, Parameters: map[string]string{"span": "1s"}}
	options.Run(t, 30, func(w *sim.World) scenarios.Setup {
		w.Go("player", func(p *sim.Process) { p.Never("heads", p.Rand("coin").N(2) == 1) })
		w.At(time.Minute, func() { w.Violate("span", "too long", "the run has the span of the Setup") })
		return scenarios.Setup{Faults: "calm", Span: 2 * time.Minute}
	})
}
