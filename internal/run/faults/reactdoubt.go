package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
)

// loseRetries is the reaction "doubt". A retry repairs or hides most of what a server has done wrong with the first request.
// So a client is cut off when it asks again, although a server has taken its request and has not answered. Until then it
// may still look for a server that is up.
func (r *rule) loseRetries() (heal func()) {
	w, draw := r.in.world, r.newDraw("")
	takenAt := make(map[sim.NodeID]time.Duration)  // by client; 0 if no server owes it an answer
	cutUntil := make(map[sim.NodeID]time.Duration) // likewise only looked up
	return w.Intercept(engine.Invoked|engine.Sent|engine.Delivered, engine.InterceptorFunc(func(e engine.Event) bool {
		id, isClient := e.Actor.ID(), e.Actor.Client != 0
		switch {
		case e.Kind == engine.Invoked:
			takenAt[id] = 0
		case !isClient && (e.Kind == engine.Sent || w.Client(e.Packet.From) == 0), watch.IsForKernel(e.Packet.Message):
		case e.Kind == engine.Delivered && isClient:
			takenAt[id] = 0
		case e.Kind == engine.Delivered:
			takenAt[e.Packet.From.Node()] = w.Now()
		default:
			// What follows at once is the rest of the same request.
			now := e.Actor.LocalNow()
			isRetry := takenAt[id] > 0 && now-takenAt[id] > roundTrips && now >= cutUntil[id]
			if isRetry && slices.Contains(r.Clients, e.Actor.Name) && r.occasionBy(draw) != nil {
				cutUntil[id] = soon(now) + time.Duration(r.Lasts)
				r.strikeAt(Entry{soon(now), time.Duration(r.Lasts), ClientCut{e.Actor.Name}})
			}
		}
		return false
	}))
}
