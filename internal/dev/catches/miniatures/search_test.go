//go:build catches

package miniatures

import (
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The table of catches counts the failures of these tests. Those with a bug fail, so they need a tag. This explains one:
//
//	go tool simtest -tags catches -run TestSearch/journal/torn-tail ./internal/dev/catches/miniatures
func TestSearch(t *testing.T) {
	for _, service := range All {
		for _, bug := range append([]Bug{Fixed}, service.Bugs...) {
			t.Run(service.Name+"/"+string(bug), func(t *testing.T) {
				simtest.Run(t, 100, func(w *sim.World) scenarios.Setup { return service.World(w, bug) })
			})
		}
	}
}
