package ability

import "seedbed.example/internal/core/engine"

// A server that can [Commit] reaches these points for each transaction that has written.
const (
	BeforeCommit = "commit"
	AfterCommit  = "commit done"
)

// Points returns the points that the servers of a world reach because of their abilities, at which faults can be aimed as at
// those of sim.Env.Point.
func Points(w *engine.World) (points []string) {
	if Any(w, CallSystem) {
		for _, call := range []string{"create", "write", "truncate", "sync", "rename", "remove"} {
			points = append(points, call, call+" done")
		}
	}
	if Any(w, Commit) {
		points = append(points, BeforeCommit, AfterCommit)
	}
	return points
}
