package engine

import (
	"fmt"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/callstack"
)

// A Violation is a failure detected during a run.
type Violation struct {
	Checker string        // what detected it, such as "always" or "panic"
	Kind    string        // the property, if the checker checks several
	About   string        // the name of what it is about, such as a key, or ""
	Message string        // what is wrong
	At      time.Duration // the virtual time at which it was detected
}

// Violate records a violation, which stops the run.
func (w *World) Violate(checker checkname.Name, kind, format string, args ...any) {
	w.ViolateAbout("", checker, kind, format, args...)
}

// ViolateAbout is like [World.Violate], with the name of what the violation is about, such as a key.
func (w *World) ViolateAbout(name string, checker checkname.Name, kind, format string, args ...any) {
	if w.assertions.muted {
		return
	}
	v := Violation{Checker: string(checker), Kind: kind, About: name, Message: fmt.Sprintf(format, args...), At: w.now}
	w.Tell(Event{Kind: Violating, Value: &v})
	w.violations = append(w.violations, v)
	if w.trace != nil {
		w.Mark(w.Record(w.now, ViolationEvent, w.current.cause, 0, 0, v.Checker, v.Message))
	}
}

// Violations returns the violations so far, in the order in which they were
// detected.
func (w *World) Violations() []Violation { return w.violations }

// ForgetViolations lets a world go on that only prepares something.
func (w *World) ForgetViolations() { w.violations = nil }

// Mute makes the world ignore violations, while code runs that is no part of the run.
func (w *World) Mute(muted bool) { w.assertions.muted = muted }

// Muted reports whether it does.
func (w *World) Muted() bool { return w.assertions.muted }

// CatchPanic calls f, which is code of a test outside of any handler. If f
// panics, that is recorded as a violation with its stack. What names f in the
// message.
func (w *World) CatchPanic(what string, f func()) {
	defer func() {
		if thrown := recover(); thrown != nil {
			w.Violate(checkname.Panic, "", "%s panicked: %v\n%s", what, thrown, callstack.OfHandler(callstack.Callers(0)))
		}
	}()
	f()
}
