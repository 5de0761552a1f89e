package lease

import (
	"flag"
	"os"
	"runtime/debug"
)

// In Seedbed's own module rapid has a fixed seed, so that no change of Seedbed fails by chance. A copy of this example
// in your module has random seeds, and does not need this file.
func init() {
	build, ok := debug.ReadBuildInfo()
	if !ok || build.Main.Path != "seedbed.example" || os.Getenv("RAPID_SEED") != "" {
		return
	}
	if err := flag.Lookup("rapid.seed").Value.Set("1"); err != nil {
		panic(err)
	}
}
