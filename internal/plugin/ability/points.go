package ability

import (
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
)

// A server that can [Commit] reaches these points for each transaction that has written.
const (
	BeforeCommit = "commit"
	AfterCommit  = "commit done"
)

// Points returns the points that the servers of a world reach because of their abilities, at which faults can be aimed as at
// those of sim.Env.Point.
func Points(w *engine.World) (points []string) {
	if Any(w, CallSystem) {
		points = append(points,
			opkind.BeforeCreate, opkind.AfterCreate, opkind.BeforeWrite, opkind.AfterWrite,
			opkind.BeforeTruncate, opkind.AfterTruncate, opkind.BeforeSync, opkind.AfterSync,
			opkind.BeforeRename, opkind.AfterRename, opkind.BeforeRemove, opkind.AfterRemove)
	}
	if Any(w, Commit) {
		points = append(points, BeforeCommit, AfterCommit)
	}
	return points
}
