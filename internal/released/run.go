package released

import (
	"flag"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

var strict = flag.Bool("strict", false, "disks lose the name of a new file in a crash unless its directory was synced")

// Run is [simtest.Run], but a run also fails if a server panics. If the test has the flag -strict, the world has [StrictNames].
func Run(t *testing.T, seeds simtest.Seeds, world simtest.World) {
	t.Helper()
	world = noPanics(world)
	if *strict {
		world = StrictNames(world)
	}
	simtest.Run(t, seeds, world)
}

// noPanics returns the world in which a run fails if a server panics. That does not hold if its disk has returned an error since it
// started, after which many programs panic on purpose. In other worlds, a program that panics after a fault is only started again.
func noPanics(world func(w *sim.World) scenarios.Setup) func(w *sim.World) scenarios.Setup {
	return func(w *sim.World) scenarios.Setup {
		setup := world(w)
		for _, id := range w.Servers() {
			var halt error   // why the server was last down
			var failures int // of its disk until then
			w.AfterEach(func() {
				if w.Up(id) {
					return
				}
				err, now := w.HaltReason(id), w.Disk(id).Failures()
				if err != nil && err != halt && now == failures {
					if text, ok := strings.CutPrefix(err.Error(), "panic: "); ok {
						w.Violate("panic", "", "%s panicked: %s", w.Name(id), text)
					}
				}
				halt, failures = err, now
			})
		}
		return setup
	}
}
