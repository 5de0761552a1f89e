package host

import (
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim/choice"
)

// Offer is [sim.Env.Buggify] for the code on a machine: see package buggify.
func (a *actor) Offer(name string) bool {
	w := a.host
	ability.Grant(w.World, a.ID(), ability.OfferFaults)
	occurs := a.Takes(name)
	times := uint64(0) // an item with 0 lets the summary say that the fault was never injected
	if occurs {
		times = 1
	}
	if w.Trace() != nil {
		a.noteOffer(name, occurs)
	}
	w.Examined.AddItem(evidence.Item{What: evidence.Offered(name), Count: times})
	return occurs
}

// noteOffer ties the event of an offered fault to the choice that has injected it.
func (a *actor) noteOffer(name string, occurs bool) {
	w := a.host
	if w.Rate(name) == 0 { // then there was no choice
		return
	}
	topic := choice.Key{Domain: "buggify", Subject: a.Name + " " + name}
	if w.offers == nil {
		w.offers = make(map[choice.Key]uint64)
	}
	key := topic
	key.Index = w.offers[topic]
	w.offers[topic]++
	if occurs {
		w.tieToChoice(w.LastEvent(), key)
	}
}

// tieToChoice notes which choice has caused the event of an offered fault or a pause, if the run is recorded.
func (w *Host) tieToChoice(event uint64, key choice.Key) {
	if w.recorder != nil {
		w.recorder.NoteChoice(event, key)
	}
}
