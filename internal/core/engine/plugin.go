package engine

import "slices"

// An Observer is told of events. It may record a violation and add to the trace, but it must not change the run in any
// other way: the hash is the same with and without it.
type Observer interface{ Observe(Event) }

// An Interceptor is told of events after the observers, and may change the run. It reports whether it takes the event:
// the kinds for which that has a meaning say so. The other interceptors are told in any case.
type Interceptor interface{ Intercept(Event) (taken bool) }

// An ObserverFunc is a function as an [Observer].
type ObserverFunc func(Event)

// Observe implements [Observer].
func (f ObserverFunc) Observe(e Event) { f(e) }

// An InterceptorFunc is a function as an [Interceptor].
type InterceptorFunc func(Event) bool

// Intercept implements [Interceptor].
func (f InterceptorFunc) Intercept(e Event) bool { return f(e) }

// plugins are what is plugged into a world.
type plugins struct {
	wanted        EventKind       // by any subscription
	subscriptions []*subscription // the observers and then the interceptors, each in the order of subscribing
	observers     int             // how many of those are observers
	attached      []any           // see [World.Attach]
}

// A subscription has either an observer or an interceptor.
type subscription struct {
	kinds       EventKind
	observer    Observer
	interceptor Interceptor
}

// Observe tells o of the events of some kinds, until cancel is called.
func (w *World) Observe(kinds EventKind, o Observer) (cancel func()) {
	w.plugins.observers++
	return w.subscribe(w.plugins.observers-1, &subscription{kinds: kinds, observer: o})
}

// Intercept tells i of the events of some kinds, until cancel is called.
func (w *World) Intercept(kinds EventKind, i Interceptor) (cancel func()) {
	return w.subscribe(len(w.plugins.subscriptions), &subscription{kinds: kinds, interceptor: i})
}

func (w *World) subscribe(place int, s *subscription) (cancel func()) {
	p := &w.plugins
	if place < len(p.subscriptions) {
		p.subscriptions = slices.Clone(p.subscriptions) // Tell may be ranging over them
	}
	p.subscriptions = slices.Insert(p.subscriptions, place, s)
	p.wanted |= s.kinds
	return func() { p.remove(func(other *subscription) bool { return other == s }) }
}

func (p *plugins) remove(selected func(*subscription) bool) {
	p.subscriptions = slices.DeleteFunc(slices.Clone(p.subscriptions), selected) // Tell may be ranging over them
	p.wanted, p.observers = 0, 0
	for _, s := range p.subscriptions {
		p.wanted |= s.kinds
		if s.observer != nil {
			p.observers++
		}
	}
}

// Unschedule forgets all timers, actions and starts, and removes all interceptors but one. What remains are actors that
// are down.
func (w *World) Unschedule(keep Interceptor) {
	w.agenda = queue{}
	w.plugins.remove(func(s *subscription) bool { return s.interceptor != nil && s.interceptor != keep })
}

// Wants reports whether anybody is to be told of events of a kind. It is inlined, so frequent events cost nothing
// otherwise.
func (w *World) Wants(kind EventKind) bool { return w.plugins.wanted&kind != 0 }

// Tell tells the observers and the interceptors of an event, and reports whether one has taken it.
func (w *World) Tell(e Event) (taken bool) {
	for _, s := range w.plugins.subscriptions {
		switch {
		case s.kinds&e.Kind == 0:
		case s.observer != nil:
			s.observer.Observe(e)
		case s.interceptor.Intercept(e):
			taken = true
		}
	}
	return taken
}

// Attach keeps the state of a plug-in with the world, where [Attached] finds it by its type.
func (w *World) Attach(state any) { w.plugins.attached = append(w.plugins.attached, state) }

// Attached returns the *T that was passed to [World.Attach], or nil.
func Attached[T any](w *World) *T {
	for _, state := range w.plugins.attached {
		if found, ok := state.(*T); ok {
			return found
		}
	}
	return nil
}
