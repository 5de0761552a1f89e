package host

import (
	"fmt"
	"regexp"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
)

// notImplemented is the text of ENOSYS, with which the simulated Linux answers a system call that it lacks.
const notImplemented = "function not implemented"

// ofMissingCall matches what programs in several languages print of that error, or of a change of their installation.
var ofMissingCall = regexp.MustCompile(`(?i)` + notImplemented + `|ENOSYS|read-only file system|EROFS`)

// blameMissingCall returns why a violation may come from a system call that the simulated Linux lacks, or "". On a real
// one that call would have worked. Most programs do without it, so the call alone is no reason for doubt.
func (w *Host) blameMissingCall(v engine.Violation) string {
	// If the violation is a panic, its first line has the value. The others have output, which may be about any call.
	panicValue, _, _ := strings.Cut(v.Message, "\n")
	for _, a := range w.actors() {
		var calls []string
		switch checkname.Name(v.Checker) {
		case checkname.Liveness:
			if a.lives != nil && a.lives.Looping(w.Now(), w.Options().RestartAfter) {
				calls = a.lives.Last.MissingCalls
			}
		case checkname.Panic, checkname.RecoveredPanic:
			if a.program != nil && strings.Contains(panicValue, notImplemented) {
				calls = a.program.missingCalls()
			}
		case checkname.Exit, checkname.ExitCode:
			if a.program != nil && strings.HasPrefix(v.Message, a.Name+" ") && ofMissingCall.MatchString(v.Message) {
				calls = a.program.missingCalls()
			}
		}
		if len(calls) > 0 {
			return fmt.Sprintf("%s makes a system call that the simulated Linux lacks: %s. That may be the cause of this:\n%s: %s",
				a.Name, strings.Join(calls, ", "), v.Checker, v.Message)
		}
	}
	return ""
}
