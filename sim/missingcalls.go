package sim

import (
	"fmt"
	"strings"
)

// notImplemented is the text of ENOSYS, with which the simulated Linux answers a system call that it lacks.
const notImplemented = "function not implemented"

// blameMissingCall returns why a violation may come from a system call that the simulated Linux lacks, or "". On a real
// one that call would have worked. Most programs do without it, so the call alone is no reason for doubt.
func (w *World) blameMissingCall(v Violation) string {
	for _, a := range w.actors[1:] {
		var calls []string
		switch v.Checker {
		case "liveness":
			if a.inCrashLoop() {
				calls = a.lives.last.missingCalls
			}
		case "panic", recoveredPanic:
			if a.program != nil && strings.Contains(v.Message, notImplemented) {
				calls = a.program.missingCalls()
			}
		}
		if len(calls) > 0 {
			return fmt.Sprintf("%s needs a system call that the simulated Linux lacks: %s. This follows from it:\n%s: %s",
				a.name, strings.Join(calls, ", "), v.Checker, v.Message)
		}
	}
	return ""
}

// inCrashLoop reports whether a program has exited with an error, and has not stayed up much longer since.
func (a *actor) inCrashLoop() bool {
	l := a.lives
	if l == nil || l.failures == 0 {
		return false
	}
	return a.state == down || a.world.now-l.began <= 2*l.last.lasted
}
