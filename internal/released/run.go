package released

import (
	"flag"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

var strict = flag.Bool("strict", false, "disks lose the name of a new file in a crash unless its directory was synced")

// Run is [simtest.Run] for a world with [NoPanics]. If the test has the flag -strict, the world also has [StrictNames].
func Run(t *testing.T, seeds simtest.Seeds, world simtest.World) {
	t.Helper()
	world = NoPanics(world)
	if *strict {
		world = StrictNames(world)
	}
	simtest.Run(t, seeds, world)
}

// diskError matches the errors of a disk with a fault. Many programs panic on purpose after one.
var diskError = regexp.MustCompile("no space left on device|input/output error")

// NoPanics returns the world in which a run fails if a server panics, unless the panic names an error of the disk. In other
// worlds, a program that panics after a fault is only started again.
func NoPanics(world func(w *sim.World) scenarios.Setup) func(w *sim.World) scenarios.Setup {
	return func(w *sim.World) scenarios.Setup {
		setup := world(w)
		servers := w.Servers()
		w.AfterEach(func() {
			for _, id := range servers {
				if err := w.HaltReason(id); err != nil {
					if text, ok := strings.CutPrefix(err.Error(), "panic: "); ok && !diskError.MatchString(text) {
						w.Violate("panic", "", "%s panicked: %s", w.Name(id), text)
					}
				}
			}
		})
		return setup
	}
}
