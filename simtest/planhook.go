package simtest

import (
	"reflect"
	"sync"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// [Plan] gets only rapid's T. This file leads from that to the check of [Rapid] which has called it.

// A drawnPlan is the result of one call of [Plan].
type drawnPlan struct {
	plan         faults.Plan
	shape        faults.Shape
	lacksActions bool // the shape has some, which were left out
}

// A planHook sees what [Plan] has drawn, and returns the plan that the property gets.
type planHook func(drawnPlan) faults.Plan

// planHooks has the hook of each check that is running, by its [streamOf].
var planHooks sync.Map

// hookPlans gives the plans that are drawn from rt to a hook, and makes the world keep their [faults.Shape.MaxDelay]. A
// plan can't keep that by itself: delays add up, and those of a clogged or slow link depend on the run.
func hookPlans(rt *rapid.T, w *sim.World, hook planHook) (unhook func()) {
	var limit time.Duration // the lowest of all plans so far, or 0
	stream := streamOf(rt)
	planHooks.Store(stream, planHook(func(drawn drawnPlan) faults.Plan {
		own := drawn.shape.MaxDelay
		if own > 0 && (limit == 0 || own < limit) {
			limit = own
			(*engine.World)(w).Network().LimitDelays(limit)
		}
		return hook(drawn)
	}))
	return func() { planHooks.Delete(stream) }
}

// streamOf identifies the numbers that rt draws from. The T of a custom generator is another one, but has the same
// numbers. Like a [tape], this needs an unexported field of rapid; without that, it identifies only rt.
func streamOf(rt *rapid.T) any {
	stream := reflect.ValueOf(rt).Elem().FieldByName("s")
	if stream.Kind() != reflect.Interface || stream.Elem().Kind() != reflect.Pointer {
		return rt
	}
	return stream.Elem().UnsafePointer()
}
