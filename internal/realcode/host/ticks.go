//seedbed:allow the watchdog reads what this file finds, and the run depends on none of it

package host

import (
	"fmt"
	"path"
	"runtime"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/machine"
)

// ticks says which code the timers of real code wake, as far as samples show.
type ticks struct {
	byPlace map[string]int
	all     int
	busiest string // the place with the most
}

// manyTicks at one place take some tenths of a second.
const manyTicks = 20_000

// noteTicks adds a sample: the stack of a goroutine that a timer has woken.
func (w *Host) noteTicks(server string, stack []runtime.Frame) {
	const ticksPerEvent = 8 // most of them are no events
	w.AddWork(machine.TicksPerSample / ticksPerEvent)
	t := &w.ticks
	if t.byPlace == nil {
		t.byPlace = make(map[string]int)
	}
	place := ownFunction(stack)
	if place == "" {
		place = "the standard library of " + server
	}
	t.byPlace[place] += machine.TicksPerSample
	t.all += machine.TicksPerSample
	if t.byPlace[place] > t.byPlace[t.busiest] {
		t.busiest = place
	}
	source := fmt.Sprintf("%d%% of the timers that have fired were for %s", 100*t.byPlace[t.busiest]/t.all, t.busiest)
	w.watch().Timers.Store(&source)
}

// ownFunction returns the innermost function of a stack that is not of the standard library, with its line, or "".
func ownFunction(stack []runtime.Frame) string {
	library := callstack.Library(stack)
	for _, f := range stack {
		if callstack.IsOwn(f, library) {
			return fmt.Sprintf("%s (%s:%d)", path.Base(f.Function), path.Base(f.File), f.Line)
		}
	}
	return ""
}

// addBusyTimer names the timer that has made the run slow, if there is one.
func (w *Host) addBusyTimer(all *evidence.Evidence) {
	t := &w.ticks
	if t.byPlace[t.busiest] >= manyTicks {
		all.AddSlowdown(evidence.Slowdown{
			Cause:   "timers wake one place more than 20,000 times in a run",
			Example: t.busiest,
			Remedy:  "If it polls, configure a longer interval for the test.",
		})
	}
}
