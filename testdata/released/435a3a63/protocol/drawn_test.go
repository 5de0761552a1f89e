package learner

import (
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The failure of this test has the draws of rapid.
func TestDrawnElection(t *testing.T) {
	simtest.RapidRun(t, 30, func(rt *rapid.T) simtest.World {
		span := time.Duration(rapid.IntRange(2, 4).Draw(rt, "seconds")) * time.Second
		return func(w *sim.World) scenarios.Setup {
			t.Cleanup(func() { t.Log("trace hash", w.Hash()) })
			hasLeader := make(map[int]bool)
			elected := func(term int) {
				w.Always("a term has one leader", !hasLeader[term])
				hasLeader[term] = true
			}
			for i := range voters {
				w.AddNode(fmt.Sprint("voter", i+1), func() sim.Node { return &Voter{elected: elected} })
			}
			return scenarios.Setup{Faults: "crash", Span: span}
		}
	})
}
