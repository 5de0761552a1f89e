package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// lives is what is known of the starts of a machine's program.
type lives struct {
	began      time.Duration // the last start
	ended      bool          // it has ended without an error
	failures   int           // exits with an error since it last did so
	last       failedExit
	diskFailed bool // the disk has returned an error in any of them
}

// A failedExit is an exit of a program with an error.
type failedExit struct {
	at      time.Duration
	reason  error
	printed lastLines
	orphan  bool // it has tried to reach a program that had ended, and may need that one
}

func (l *lives) fail(e failedExit) {
	l.failures++
	l.last = e
}

// lastLines are the last lines that a program has printed.
type lastLines struct {
	lines [10][]byte
	count int
}

func (l *lastLines) add(line []byte) {
	const longest = 1000
	place := &l.lines[l.count%len(l.lines)]
	*place = append((*place)[:0], line[:min(len(line), longest)]...)
	l.count++
}

func (l *lastLines) String() string {
	if l.count == 0 {
		return "It printed nothing."
	}
	lines := []string{"Its last output:"}
	for i := max(l.count-len(l.lines), 0); i < l.count; i++ {
		lines = append(lines, string(l.lines[i%len(l.lines)]))
	}
	return strings.Join(lines, "\n  ")
}

// gone reports whether a node is a program that has ended without an error, or a client that has finished.
func (w *World) gone(id NodeID) bool {
	if int(id) >= len(w.actors) || id == 0 {
		return false
	}
	a := w.actors[id]
	return a.lives != nil && (a.lives.ended || w.Finished(id))
}

// AwaitPrograms checks that no program of a machine keeps exiting with an error. Call it at the end of a run, as
// package scenarios does. If a program has exited so, AwaitPrograms calls heal, which must end all faults. It then runs
// the world until the program has stayed up for bound or has ended without an error. If the program exits with an error
// later than bound after the call, that violates liveness.
//
// A program may be right to refuse to start after a disk has failed or is corrupt, or if it tries to reach a program
// that has ended. Those cases are no violation.
func (w *World) AwaitPrograms(bound time.Duration, heal func()) {
	bound = min(bound, MaxTime/4)
	doubtful := func(a *actor) bool {
		return a.lives != nil && a.lives.failures > 0 && (a.state == down || w.now-a.lives.began < bound)
	}
	badDisk := func(a *actor) bool { return a.lives != nil && a.lives.diskFailed || a.disk != nil && a.disk.Corrupt() }
	actors := w.actors[1:]
	if !slices.ContainsFunc(actors, doubtful) || slices.ContainsFunc(actors, badDisk) {
		return
	}
	heal()
	healed := w.now
	late := func(a *actor) bool { return a.lives != nil && a.lives.failures > 0 && a.lives.last.at > healed+bound }
	fails := func(a *actor) bool { return late(a) && !a.lives.last.orphan }
	waiting := func() bool { return slices.ContainsFunc(actors, doubtful) && !slices.ContainsFunc(actors, fails) }
	w.RunWhile(waiting, healed+2*bound+w.options.RestartAfter)
	if len(w.violations) > 0 || !slices.ContainsFunc(actors, fails) || slices.ContainsFunc(actors, badDisk) {
		return
	}
	// One program may fail only because another one does, so the report has all of them.
	var reports []string
	for _, a := range actors {
		if l := a.lives; doubtful(a) && l.last.at > healed {
			reports = append(reports, fmt.Sprintf("%s keeps exiting, %d times so far, even %v after all faults ended: %v\n%v",
				a.name, l.failures, (l.last.at-healed).Round(time.Millisecond), l.last.reason, &l.last.printed))
		}
	}
	w.Violate("liveness", "a program keeps exiting", "%s", strings.Join(reports, "\n"))
}
