// Package watch has the small observers and interceptors that look at a run of any kind: the evidence of its checks, the
// guard of messages, the lengths of timers, and the hooks of tests and of aimed faults.
package watch

import "seedbed.example/internal/core/engine"

// Start plugs in the observers that every world has.
func Start(w *engine.World) {
	examine(w)
	tallyTimers(w)
	watchStorms(w)
}

// AtOperations calls f before each operation of a server. F, and the functions that it adds to [engine.Operation.Done], run
// inside the handler: if they plan a crash for now, it is interrupted. The first call must precede the run.
func AtOperations(w *engine.World, f func(*engine.Operation)) (cancel func()) {
	w.WatchDisks()
	return AtMessages(w, f)
}

// AtMessages is like AtOperations, but f may get only messages and points. That is cheaper, and can begin at any time.
func AtMessages(w *engine.World, f func(*engine.Operation)) (cancel func()) {
	return w.Intercept(engine.Operating, atOperation(f))
}

type atOperation func(*engine.Operation)

// Intercept implements [engine.Interceptor].
func (f atOperation) Intercept(e engine.Event) bool {
	f(e.Operation)
	return false
}

// AfterEach calls f after each event of the runs that follow.
func AfterEach(w *engine.World, f func()) {
	var last uint64 // the number of events when f was last called
	w.Intercept(engine.Idle, engine.InterceptorFunc(func(engine.Event) bool {
		if events := w.Counts().Events; events != last {
			last = events
			w.RunFunction("a function passed to World.AfterEach", f)
		}
		return false
	}))
}

// AtOffers calls f when a node first offers an alternative that has no rate yet. F may give it one.
func AtOffers(w *engine.World, f func(name string)) (cancel func()) {
	return w.Intercept(engine.Offered, engine.InterceptorFunc(func(e engine.Event) bool {
		f(e.Name)
		return false
	}))
}

// StrikeDomain is that of the choices whether a fault that reacts to an operation strikes on an occasion.
const StrikeDomain = "react"
