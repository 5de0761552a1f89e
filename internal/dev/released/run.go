package released

import (
	"flag"
	"os"
	"testing"

	"seedbed.example/simtest"
)

var strict = flag.Bool("strict", false, "disks lose the name of a new file in a crash unless its directory was synced")

// Run is [simtest.Run], and goes on after known failures, whose messages match one of the patterns. If SEEDBED_IGNORE
// is set, it counts instead of those, so that a hunt can look for a known failure. If the test has the flag -strict,
// the world has [StrictNames].
func Run(t *testing.T, seeds simtest.Seeds, world simtest.World, known ...string) {
	t.Helper()
	if *strict {
		world = StrictNames(world)
	}
	if _, set := os.LookupEnv("SEEDBED_IGNORE"); set {
		known = nil
	}
	simtest.Options{Ignore: known}.Run(t, seeds, world)
}
