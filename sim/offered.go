package sim

import (
	"seedbed.example/internal/base/evidence"
	"seedbed.example/sim/choice"
)

// Offered returns the names of the alternatives that the code has offered so far: see [Env.Buggify].
func (w friendWorld) Offered() (names []string) {
	for _, a := range w.alternatives {
		if w.HasOffered(a.name) {
			names = append(names, a.name)
		}
	}
	return names
}

// Offer is [Env.Buggify] for the code on a machine: see package buggify.
func (a *actor) Offer(name string) bool {
	w := a.world
	w.machineOffered = true
	occurs := a.buggify(name)
	times := uint64(0) // an item with 0 lets the summary say that the fault was never injected
	if occurs {
		times = 1
	}
	if w.trace != nil {
		a.noteOffer(name, occurs)
	}
	w.examined.AddItem(evidence.Item{What: evidence.Offered(name), Count: times})
	return occurs
}

// noteOffer ties the event of an offered fault to the choice that has injected it.
func (a *actor) noteOffer(name string, occurs bool) {
	w := a.world
	known := w.alternative(name)
	if known == nil || known.rate == 0 { // then there was no choice
		return
	}
	topic := choice.Key{Domain: "buggify", Subject: a.name + " " + name}
	if w.facts.offers == nil {
		w.facts.offers = make(map[choice.Key]uint64)
	}
	key := topic
	key.Index = w.facts.offers[topic]
	w.facts.offers[topic]++
	if occurs {
		w.facts.add(uint64(len(w.trace.Events)), key)
	}
}

// EventOfOffer returns the event in which a choice has injected an offered fault, or 0.
func (w friendWorld) EventOfOffer(key choice.Key) uint64 {
	for _, e := range w.trace.Events {
		if e.Kind == FaultEvent && w.facts.byEvent[e.ID] == key {
			return e.ID
		}
	}
	return 0
}

// TookOffer reports whether a fault that the code on a machine offers has been injected.
func (w friendWorld) TookOffer(name string) bool {
	return w.machineOffered && w.examined.Count(evidence.Offered(name)) > 0
}

// MachineHasOffered reports whether the code on a machine has offered a fault.
func (w friendWorld) MachineHasOffered() bool { return w.machineOffered }
