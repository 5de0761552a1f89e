package sim

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/sorted"
)

// Each violated assertion is a violation of its own kind, so that shrinking a
// failing run keeps the one that it started from.

// Always asserts that a property holds now. If ok is false, that is a violation.
func (w *World) Always(property string, ok bool) {
	w.countAssertion(property)
	if !ok {
		w.violateProperty("always", property, "does not hold", nil)
	}
}

// Never asserts that something, such as "two leaders", is not the case now. If bad
// is true, that is a violation.
func (w *World) Never(what string, bad bool) {
	w.countAssertion(what)
	if bad {
		w.violateProperty("never", what, "happened", nil)
	}
}

// Eventually asserts that a property holds at least once in the run. If ok was
// false in all calls for the property, [World.End] reports a violation. It does
// not report properties for which Eventually was never called.
func (w *World) Eventually(property string, ok bool) {
	w.countAssertion(property)
	held, asked := w.eventually[property]
	if held || asked && !ok || w.second.muted {
		return
	}
	if w.eventually == nil {
		w.eventually = make(map[string]bool)
	}
	w.eventually[property] = ok
}

// End checks the assertions made with [World.Eventually], unless there is a
// violation already. Call it at the end of a run. It reports whether the run
// has no violation.
func (w *World) End() bool {
	for _, a := range w.actors[1:] {
		if a.database != nil {
			a.database.End()
		}
	}
	if w.guard != nil {
		w.guard.flush(w)
	}
	if len(w.violations) > 0 {
		return false
	}
	for _, property := range sorted.Keys(w.eventually) {
		if !w.eventually[property] {
			w.violateProperty("eventually", property, "never held", nil)
		}
	}
	return len(w.violations) == 0
}

// violateProperty reports a violated assertion of a, or of the test if a is nil.
// The handler that made the assertion runs to its end and may repeat it: only
// the first time counts.
func (w *World) violateProperty(checker, property, how string, a *actor) {
	if slices.ContainsFunc(w.violations, func(v Violation) bool { return v.Checker == checker && v.Kind == property }) {
		return
	}
	where := ""
	if a != nil {
		where = fmt.Sprintf(" at %s (node %v)", a.name, a.id)
	}
	w.Violate(checker, property, "%q %s%s", property, how, where)
}

// Always asserts that a property holds now. If ok is false, that is a violation.
func (a *actor) Always(property string, ok bool) {
	a.enter()
	a.world.countAssertion(property)
	if !ok {
		a.world.violateProperty("always", property, "does not hold", a)
	}
}

// Never is like [World.Never].
func (p *Process) Never(what string, bad bool) {
	p.enter()
	p.world.countAssertion(what)
	if bad {
		p.world.violateProperty("never", what, "happened", p.actor)
	}
}

// Eventually is like [World.Eventually].
func (p *Process) Eventually(property string, ok bool) {
	p.enter()
	p.world.Eventually(property, ok)
}

// A Situation is a condition that was passed to [World.Sometimes], with how often it held.
type Situation struct {
	Name  string `json:"name"`
	Asked uint64 `json:"asked"` // number of calls of Sometimes
	Held  uint64 `json:"held"`  // number of calls with ok true
}

// Sometimes records whether a state that some run should reach holds now.
func (w *World) Sometimes(situation string, ok bool) {
	s := w.situations[situation]
	if s == nil {
		if w.situations == nil {
			w.situations = make(map[string]*Situation)
		}
		s = &Situation{Name: situation}
		w.situations[situation] = s
	}
	s.Asked++
	if ok {
		s.Held++
	}
}

// Sometimes records whether a state that some run should reach holds now.
func (a *actor) Sometimes(situation string, ok bool) {
	a.enter()
	a.world.Sometimes(situation, ok)
}

// Situations returns everything recorded with [World.Sometimes] and
// [Env.Sometimes], sorted by name.
func (w *World) Situations() []Situation {
	var all []Situation
	for _, name := range sorted.Keys(w.situations) {
		all = append(all, *w.situations[name])
	}
	return all
}
