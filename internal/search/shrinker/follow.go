package shrinker

import (
	"reflect"
	"time"

	"seedbed.example/internal/run/faults"
)

// Some faults count events. "The 21st sync fails" seems to need the twenty operations that sync before it. The reduction in
// this file counts from a later point instead, so that the fault stays with its event when those operations are removed.

// followCounts removes the operations that are needed only because a fault counts their events.
func (sh *shrinker) followCounts() {
	for len(sh.measurement().operations()) > 1 {
		before := sh.state
		removed := sh.countFromLater() && sh.removeOperations(sh.measurement().choices)
		if !removed {
			sh.restore(before) // an entry that begins at a round time is easier to read
			return
		}
		sh.minimize()
	}
}

// countFromLater lets the faults that wait for the n-th event begin just before that one. It reports whether there
// were any.
func (sh *shrinker) countFromLater() (changed bool) {
	struck := sh.measurement().struck
	for i, at := range struck {
		if at == 0 || timesOf(sh.best.Plan[i].Fault) < 2 {
			continue
		}
		ok := sh.tryEntries(i, shortlyBefore(sh.best.Plan[i], at))
		changed = changed || ok
	}
	return changed
}

// shortlyBefore returns variants of an entry that begin before the time at which it has struck, and count few events.
// The handler in which that happened may have begun earlier, and may have had several such events.
func shortlyBefore(e faults.Entry, struck time.Duration) (variants []faults.Entry) {
	const mostTimes = 3
	for _, earlier := range []time.Duration{0, time.Millisecond, 10 * time.Millisecond} {
		later := e
		later.At = struck.Truncate(time.Millisecond) - earlier
		if later.At <= e.At {
			break
		}
		if e.For > 0 {
			later.For = max(e.At+e.For-later.At, time.Millisecond)
		}
		for times := 1; times <= min(mostTimes, timesOf(e.Fault)-1); times++ {
			later.Fault = withTimes(e.Fault, times)
			variants = append(variants, later)
		}
	}
	return variants
}

// timesOf returns for which event a fault waits, or 0 if it counts none.
func timesOf(f faults.Fault) int {
	times := reflect.ValueOf(f).FieldByName("Times")
	if !times.IsValid() {
		return 0
	}
	return int(times.Int())
}

func withTimes(f faults.Fault, times int) faults.Fault {
	changed := reflect.New(reflect.TypeOf(f)).Elem()
	changed.Set(reflect.ValueOf(f))
	changed.FieldByName("Times").SetInt(int64(times))
	return changed.Interface().(faults.Fault)
}
