package sim

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"seedbed.example/internal/base/friend"
)

// Fired describes the timer of an event of the trace.
func (w friendWorld) Fired(event uint64) friend.Timer { return w.fired[event] }

// Pace is [Process.Sleep] for a wait of the workload, which is no step of the system under test. Operation is the one that
// follows, or 0: see [friendWorld.Cue].
func (w friendWorld) Pace(p *Process, d time.Duration, operation int) {
	p.pacing, p.pacedOperation = true, operation
	p.Sleep(d)
	p.pacing = false
}

// traceTimer records that a timer fires now, and returns the ID of the event.
func (w *World) traceTimer(t *timer) uint64 {
	event := w.trace.add(w.now, TimerEvent, t.cause, t.actor.id, 0, "timer", "")
	if w.fired == nil {
		w.fired = make(map[uint64]friend.Timer)
	}
	w.fired[event] = friend.Timer{Name: t.name(), Late: t.lateness(), Literal: t.isLiteral()}
	return event
}

// lateness returns for how long a timer has been due. A drifting clock can skip the nanosecond of its deadline.
func (t *timer) lateness() time.Duration {
	a := t.actor
	return (a.clock.Monotonic(a.localNow()) - t.deadline).Truncate(time.Microsecond)
}

// name returns [friend.Timer.Name] of a timer that is armed.
func (t *timer) name() string {
	p := t.actor.process
	switch {
	case t.f != nil:
		return functionName(t.f)
	case t.actor.waitsForDisk:
		return friend.DiskWait
	case t.ofWorkload():
		return friend.WorkloadWait
	}
	return p.waiting
}

func (t *timer) isLiteral() bool {
	if t.f == nil {
		return false
	}
	//seedbed:allow only the name at that address is used
	full := runtime.FuncForPC(reflect.ValueOf(t.f).Pointer()).Name()
	return !strings.HasSuffix(full, "-fm") && !strings.HasSuffix(full, "."+t.name())
}

func (t *timer) ofWorkload() bool {
	p := t.actor.process
	return t.f == nil && (p.pacing || p.awaited != nil)
}

// functionNames has the results of functionName, by the address of the code.
var functionNames sync.Map

// functionName returns the name of a function or method, or of the one around a function literal. Saved steps have it, so
// it leaves out all that depends on inlining.
func functionName(f func()) string {
	//seedbed:allow only the name at that address is used
	code := reflect.ValueOf(f).Pointer()
	if name, ok := functionNames.Load(code); ok { //seedbed:allow it only saves time
		return name.(string)
	}
	full := strings.TrimSuffix(runtime.FuncForPC(code).Name(), "-fm")
	full = strings.ReplaceAll(shortName(full), "[...]", "")
	name := ""
	for _, part := range slices.Backward(strings.Split(full, ".")) {
		name, _, _ = strings.Cut(part, "-range")
		withoutNumber := strings.TrimRight(name, "0123456789")
		if withoutNumber != "" && withoutNumber != "func" {
			break
		}
	}
	functionNames.Store(code, name) //seedbed:allow it only saves time
	return name
}
