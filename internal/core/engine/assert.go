package engine

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/sorted"
)

// assertions is what a world knows of those of its test and its nodes.
type assertions struct {
	eventually map[string]bool // whether each property has held
	situations map[string]*Situation
	muted      bool // see [World.Mute]

	outside bool // one was evaluated by a client, or by the test between two handlers

	total  uint64                // evaluations
	byName [mostNames]NamedCount // of those; an array, since the goroutines of guests must not allocate here
}

// Each violated assertion is a violation of its own kind, so that shrinking a
// failing run keeps the one that it started from.

// Always asserts that a property holds now. If ok is false, that is a violation.
func (w *World) Always(property string, ok bool) {
	w.CountAssertion(property)
	if !ok {
		w.violateProperty(checkname.Always, property, "does not hold", nil)
	}
}

// Never asserts that something, such as "two leaders", is not the case now. If bad
// is true, that is a violation.
func (w *World) Never(what string, bad bool) {
	w.CountAssertion(what)
	if bad {
		w.violateProperty(checkname.Never, what, "happened", nil)
	}
}

// Eventually asserts that a property holds at least once in the run.
func (w *World) Eventually(property string, ok bool) {
	w.CountAssertion(property)
	held, asked := w.assertions.eventually[property]
	if held || asked && !ok || w.assertions.muted {
		return
	}
	if w.assertions.eventually == nil {
		w.assertions.eventually = make(map[string]bool)
	}
	w.assertions.eventually[property] = ok
}

// End checks the assertions made with [World.Eventually], unless there is a
// violation already. Call it at the end of a run. It reports whether the run
// has no violation.
func (w *World) End() bool {
	w.Tell(Event{Kind: Finishing})
	if len(w.violations) > 0 {
		return false
	}
	for _, property := range sorted.Keys(w.assertions.eventually) {
		if !w.assertions.eventually[property] {
			w.violateProperty(checkname.Eventually, property, "never held", nil)
		}
	}
	return len(w.violations) == 0
}

// violateProperty reports a violated assertion of a, or of the test if a is nil.
// The handler that made the assertion runs to its end and may repeat it: only
// the first time counts.
func (w *World) violateProperty(checker checkname.Name, property, how string, a *Actor) {
	if slices.ContainsFunc(w.violations, func(v Violation) bool { return checkname.Is(v.Checker, checker) && v.Kind == property }) {
		return
	}
	where := ""
	if a != nil {
		where = fmt.Sprintf(" at %s (node %v)", a.Name, a.id)
	}
	w.Violate(checker, property, "%q %s%s", property, how, where)
}

// Always asserts that a property holds now. If ok is false, that is a violation.
func (a *Actor) Always(property string, ok bool) {
	a.Enter()
	a.world.CountAssertion(property)
	if !ok {
		a.world.violateProperty(checkname.Always, property, "does not hold", a)
	}
}

// Never is like [World.Never].
func (p *Process) Never(what string, bad bool) {
	p.actor.Enter()
	p.actor.world.CountAssertion(what)
	if bad {
		p.actor.world.violateProperty(checkname.Never, what, "happened", p.actor)
	}
}

// Eventually is like [World.Eventually].
func (p *Process) Eventually(property string, ok bool) {
	p.actor.Enter()
	p.actor.world.Eventually(property, ok)
}

// A Situation is a condition that was passed to [World.Sometimes], with how often it held.
type Situation struct {
	Name  string `json:"name"`
	Asked uint64 `json:"asked"` // number of calls of Sometimes
	Held  uint64 `json:"held"`  // number of calls with ok true
}

// Sometimes records whether a state that some run should reach holds now.
func (w *World) Sometimes(situation string, ok bool) {
	s := w.assertions.situations[situation]
	if s == nil {
		if w.assertions.situations == nil {
			w.assertions.situations = make(map[string]*Situation)
		}
		s = &Situation{Name: situation}
		w.assertions.situations[situation] = s
	}
	s.Asked++
	if ok {
		s.Held++
	}
}

// Sometimes records whether a state that some run should reach holds now.
func (a *Actor) Sometimes(situation string, ok bool) {
	a.Enter()
	a.world.Sometimes(situation, ok)
}

// Situations returns everything recorded with [World.Sometimes] and
// [Actor.Sometimes], sorted by name.
func (w *World) Situations() []Situation {
	var all []Situation
	for _, name := range sorted.Keys(w.assertions.situations) {
		all = append(all, *w.assertions.situations[name])
	}
	return all
}

// A NamedCount says how often an assertion was evaluated.
type NamedCount struct {
	Name  string
	Count uint64
}

// mostNames is how many assertions of a run are counted one by one. Their names may be made of data.
const mostNames = 32

// CountAssertion counts one evaluation. It may be called by the goroutines of machines. They run one at a time, which the detector can't know.
//
//go:norace
func (w *World) CountAssertion(name string) {
	x := &w.assertions
	x.total++
	x.outside = x.outside || w.current.actor == nil || w.current.actor.Client != 0
	for i := range x.byName {
		known := &x.byName[i]
		if known.Count == 0 || known.Name == name {
			known.Name = name
			known.Count++
			return
		}
	}
}

// Assertions returns how many were evaluated, and the counts of the first names. Some of those may be unused.
func (w *World) Assertions() (total uint64, byName []NamedCount) {
	return w.assertions.total, w.assertions.byName[:]
}

// HasOutsideAssertion reports whether an assertion has been evaluated outside of all servers.
func (w *World) HasOutsideAssertion() bool { return w.assertions.outside }

// HasSituation reports whether [World.Sometimes] has been called with a name.
func (w *World) HasSituation(name string) bool { return w.assertions.situations[name] != nil }
