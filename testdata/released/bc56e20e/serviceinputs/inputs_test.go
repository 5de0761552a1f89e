package learner

import (
	"fmt"
	"os"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// With FIRST_FAILURE=1, it describes the first run with a violation. That is the run of a saved input, whereas the report
// is about a shrunk one.
func FuzzShop(f *testing.F) {
	observing := os.Getenv("FIRST_FAILURE") != ""
	var worlds []*sim.World // no package variable, since each machine has its own copy of those
	f.Cleanup(func() {
		for _, w := range worlds {
			if violations := w.Violations(); len(violations) > 0 {
				fmt.Printf("first failure: %s: %s, trace hash %v\n", violations[0].Checker, violations[0].Kind, w.Hash())
				return
			}
		}
	})
	simtest.Fuzz(f, func(w *sim.World) scenarios.Setup {
		if observing {
			worlds = append(worlds, w)
		}
		return shop(w)
	})
}
