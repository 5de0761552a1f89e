package sim

import "seedbed.example/sim/choice"

// An unusual is an alternative that [World.Buggify] has named.
type unusual struct {
	name    string
	rate    choice.Rate
	streams []*choice.Stream // by node number; nil until a node has offered it
}

// alternative returns the alternative with a name, or nil. There are so few that a map would be slower.
func (w *World) alternative(name string) *unusual {
	for i := range w.alternatives {
		if w.alternatives[i].name == name {
			return &w.alternatives[i]
		}
	}
	return nil
}

// Buggify sets how often [Env.Buggify] returns true for an alternative, from now
// on. The default is 0, never.
func (w *World) Buggify(alternative string, rate choice.Rate) {
	if known := w.alternative(alternative); known != nil {
		known.rate = rate
	} else {
		w.alternatives = append(w.alternatives, unusual{name: alternative, rate: rate})
	}
}

// AtAlternatives calls f when a node first offers an alternative that has no rate yet. F may give it one. Nil ends that.
func (w friendWorld) AtAlternatives(f func(name string)) { w.offered = f }

// HasOffered reports whether a node has called [Env.Buggify] with an alternative while its rate was above 0.
func (w *World) HasOffered(alternative string) bool {
	known := w.alternative(alternative)
	return known != nil && known.streams != nil
}

// Buggify reports whether to take a correct but unusual alternative. See
// [Env.Buggify].
func (a *actor) Buggify(alternative string) bool {
	a.enter()
	taken := a.buggify(alternative)
	a.world.examined.noteAlternative(alternative, taken)
	return taken
}

func (a *actor) buggify(alternative string) bool {
	w := a.world
	known := w.alternative(alternative)
	if known == nil && w.offered != nil {
		w.Buggify(alternative, 0) // so that it is new only once
		w.offered(alternative)
		known = w.alternative(alternative)
	}
	if known == nil || known.rate == 0 {
		return false
	}
	if int(a.id) >= len(known.streams) {
		known.streams = append(known.streams, make([]*choice.Stream, len(w.actors)-len(known.streams))...)
	}
	if known.streams[a.id] == nil {
		known.streams[a.id] = a.newStream("buggify", alternative)
	}
	if !known.streams[a.id].Occurs(known.rate) {
		return false
	}
	if w.trace != nil {
		w.trace.add(a.localNow(), FaultEvent, w.cause, a.id, 0, "buggify", alternative)
	}
	return true
}
