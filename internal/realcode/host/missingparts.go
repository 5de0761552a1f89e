package host

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
)

// blameMissingPart returns why a violation may come from something that a program has on a real computer, or "".
//
// One is C code that it was built without. Many packages compile without cgo, but to a stub that only returns an error. The
// other is a file that a native program does not see. Either way it can't start.
func (w *Host) blameMissingPart(v engine.Violation) string {
	for _, a := range w.actors() {
		if a.lives == nil || a.lives.latest == nil {
			continue
		}
		lacks := a.lives.leftOut
		hidden := a.lives.latest.hiddenFile()
		if hidden != "" {
			lacks = fmt.Sprintf("has looked for %s, which is not among the files of this computer that it sees. "+
				"Give it in Command.Files, or put a package.json or pyproject.toml into a directory above it and the script", hidden)
		}
		if lacks != "" && a.cannotStart(v) {
			return fmt.Sprintf("the program of %s %s. That may be the cause of this:\n%s: %s", a.Name, lacks, v.Checker, v.Message)
		}
	}
	return ""
}

// cannotStart reports whether a violation says that the program of an actor keeps exiting, or has failed before any fault.
func (a *actor) cannotStart(v engine.Violation) bool {
	w := a.host
	switch checkname.Name(v.Checker) {
	case checkname.Liveness:
		return a.lives.Looping(w.Now(), w.Options().RestartAfter)
	case checkname.Panic, checkname.Exit, checkname.ExitCode:
		return !w.starts.faulted && a.lives.Starts == 1 && strings.HasPrefix(v.Message, a.Name+" ")
	}
	return false
}
