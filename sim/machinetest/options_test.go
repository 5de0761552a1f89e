//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// With more than one core, worker processes make some of these runs. Each would fail without the options.
func TestOptionsHoldInWorkerProcesses(t *testing.T) {
	options := simtest.Options{Ignore: []string{"heads"}, Parameters: map[string]string{"span": "1s"}}
	options.Run(t, 30, func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() { select {} })
		w.Go("player", func(p *sim.Process) { p.Never("heads", p.Rand("coin").N(2) == 1) })
		w.At(time.Minute, func() { w.Violate("span", "too long", "the run has the span of the Setup") })
		return scenarios.Setup{Faults: "calm", Span: 2 * time.Minute}
	})
}
