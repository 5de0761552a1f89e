package sim

import "seedbed.example/sim/choice"

// Buggify sets how often [Env.Buggify] returns true for an alternative, from now
// on. The default is 0, never.
func (w *World) Buggify(alternative string, rate choice.Rate) {
	if w.alternatives == nil {
		w.alternatives, w.offered = make(map[string]choice.Rate), make(map[string]bool)
	}
	w.alternatives[alternative] = rate
}

// HasOffered reports whether a node has called [Env.Buggify] with an alternative while its rate was above 0.
func (w *World) HasOffered(alternative string) bool { return w.offered[alternative] }

// Buggify reports whether to take a correct but unusual alternative. See
// [Env.Buggify].
func (a *actor) Buggify(alternative string) bool {
	a.enter()
	w := a.world
	if len(w.alternatives) == 0 {
		return false
	}
	rate := w.alternatives[alternative]
	if rate == 0 {
		return false
	}
	w.offered[alternative] = true
	if !a.stream("buggify", alternative).Occurs(rate) {
		return false
	}
	if w.trace != nil {
		w.trace.add(a.localNow(), FaultEvent, w.cause, a.id, 0, "buggify", alternative)
	}
	return true
}
