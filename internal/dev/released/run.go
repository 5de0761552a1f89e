package released

import (
	"flag"
	"testing"

	"seedbed.example/simtest"
)

var strict = flag.Bool("strict", false, "disks lose the name of a new file in a crash unless its directory was synced")

// Run is [simtest.Run]. If the test has the flag -strict, the world has [StrictNames].
func Run(t *testing.T, seeds simtest.Seeds, world simtest.World) {
	t.Helper()
	if *strict {
		world = StrictNames(world)
	}
	simtest.Run(t, seeds, world)
}
