package engine

import (
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// alternatives are the unusual paths that the code of nodes offers.
type alternatives struct {
	rated []unusual
	asked []AskedAlternative
}

// An unusual is an alternative that [World.Buggify] has named.
type unusual struct {
	name    string
	rate    choice.Rate
	streams []*choice.Stream // by node number; nil until a node has offered it
}

// alternative returns the alternative with a name, or nil. There are so few that a map would be slower.
func (w *World) alternative(name string) *unusual {
	for i := range w.alternatives.rated {
		if w.alternatives.rated[i].name == name {
			return &w.alternatives.rated[i]
		}
	}
	return nil
}

// Buggify sets how often [Actor.Buggify] returns true for an alternative, from now
// on. The default is 0, never.
func (w *World) Buggify(alternative string, rate choice.Rate) {
	if known := w.alternative(alternative); known != nil {
		known.rate = rate
	} else {
		w.alternatives.rated = append(w.alternatives.rated, unusual{name: alternative, rate: rate})
	}
}

// HasOffered reports whether a node has called [Actor.Buggify] with an alternative while its rate was above 0.
func (w *World) HasOffered(alternative string) bool {
	known := w.alternative(alternative)
	return known != nil && known.streams != nil
}

// Buggify reports whether to take a correct but unusual alternative. See
// [Actor.Buggify].
func (a *Actor) Buggify(alternative string) bool {
	a.Enter()
	taken := a.Takes(alternative)
	a.world.alternatives.note(alternative, taken)
	return taken
}

// Takes is Buggify for a caller that counts the answers itself.
func (a *Actor) Takes(alternative string) bool {
	w := a.world
	known := w.alternative(alternative)
	if known == nil && w.Wants(Offered) {
		w.Buggify(alternative, 0) // so that it is new only once
		w.Tell(Event{Kind: Offered, Actor: a, Name: alternative})
		known = w.alternative(alternative)
	}
	if known == nil || known.rate == 0 {
		return false
	}
	if int(a.id) >= len(known.streams) {
		known.streams = append(known.streams, make([]*choice.Stream, len(w.actors)-len(known.streams))...)
	}
	if known.streams[a.id] == nil {
		known.streams[a.id] = a.NewStream("buggify", alternative)
	}
	if !known.streams[a.id].Occurs(known.rate) {
		return false
	}
	if w.trace != nil {
		w.Record(a.LocalNow(), FaultEvent, w.current.cause, a.id, 0, string(faultkind.Buggify), alternative)
	}
	return true
}

// Offered returns the names of the alternatives that the code has offered so far: see [Actor.Buggify].
func (w *World) Offered() (names []string) {
	for _, a := range w.alternatives.rated {
		if w.HasOffered(a.name) {
			names = append(names, a.name)
		}
	}
	return names
}

// An AskedAlternative is a name that nodes have passed to [Actor.Buggify].
type AskedAlternative struct {
	Name  string
	Taken bool // the answer was true at least once
}

// note is called with each answer of [Actor.Buggify].
func (x *alternatives) note(name string, taken bool) {
	for i := range x.asked {
		known := &x.asked[i]
		if known.Name == name {
			known.Taken = known.Taken || taken
			return
		}
	}
	x.asked = append(x.asked, AskedAlternative{name, taken})
}

// Asked returns the alternatives that nodes have asked about.
func (w *World) Asked() []AskedAlternative { return w.alternatives.asked }

// Rate returns the rate of an alternative.
func (w *World) Rate(alternative string) choice.Rate {
	known := w.alternative(alternative)
	if known == nil {
		return 0
	}
	return known.rate
}
