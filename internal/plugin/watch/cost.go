package watch

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
)

// SetCost is sim.World.SetCost, which has its documentation.
func SetCost(w *engine.World, id engine.NodeID, cost time.Duration, kinds []string) {
	server := w.Actor(id)
	for _, kind := range kinds {
		w.ExpectKind(kind)
	}
	w.Intercept(engine.Delivered, engine.InterceptorFunc(func(e engine.Event) bool {
		if e.Actor != server {
			return false
		}
		if !IsForKernel(e.Packet.Message) && (len(kinds) == 0 || slices.ContainsFunc(kinds, e.Packet.Kind.Both().Is)) {
			server.Charge(cost)
		}
		return false
	}))
}
