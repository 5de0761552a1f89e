package engine

import (
	"reflect"
	"runtime"
	"strings"
	"time"

	"seedbed.example/internal/core/callstack"
)

// Lateness returns for how long a timer has been due. A drifting clock can skip the nanosecond of its deadline.
func (t *Timer) Lateness() time.Duration {
	a := t.actor
	return (a.Clock.Monotonic(a.LocalNow()) - t.deadline).Truncate(time.Microsecond)
}

// Names of timers that the code of a process has not set itself.
const (
	DiskWait     = "disk"
	RefusalWait  = "refused Call"
	WorkloadWait = "operation" // for the time of the next operation, or for another phase of the run
)

// Name returns the name of the function of a timer that is armed. For a process it is what that waits in: "Call",
// "Receive", "Sleep", [DiskWait], [RefusalWait] or [WorkloadWait].
func (t *Timer) Name() string {
	p := t.actor.Process
	switch {
	case t.f != nil:
		return callstack.FunctionName(t.f)
	case t.actor.waitsForDisk:
		return DiskWait
	case t.OfWorkload():
		return WorkloadWait
	}
	return p.waiting
}

// Function returns the full name of its function, which ends in "-fm" for a method. It is "" for the timer of a process.
func (t *Timer) Function() string {
	if t.f == nil {
		return ""
	}
	//seedbed:allow only the name at that address is used
	return runtime.FuncForPC(reflect.ValueOf(t.f).Pointer()).Name()
}

// IsLiteral reports whether its function has no name, so that Name returns that of the function around it.
func (t *Timer) IsLiteral() bool {
	if t.f == nil {
		return false
	}
	full := t.Function()
	return !strings.HasSuffix(full, "-fm") && !strings.HasSuffix(full, "."+t.Name())
}

// OfWorkload reports whether it ends a wait in [Process.Pace] or [Process.Await].
func (t *Timer) OfWorkload() bool {
	p := t.actor.Process
	return t.f == nil && (p.pacing || p.awaited != nil)
}
