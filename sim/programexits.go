package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/sim/choice"
)

// lives is what is known of the starts of a machine's program.
type lives struct {
	began      time.Duration // the last start
	ended      bool          // it has ended without an error
	brief      *lastLines    // not nil if it is a binary, and has done so in the moment when the world began
	failures   int           // exits with an error since it last did so
	last       failedExit
	diskFailed bool // the disk has returned an error in any of them

	previous  program           // whose kernel the one that starts takes over
	installer *Command          // whose files were copied to the disk last
	installed map[string]string // see [linux.Kernel.Install]

	client    NodeID // that has last sent it a packet; 0 if none has
	abandoned bool   // its first exit with an error came when that client had finished, and it may need that one
}

// A failedExit is an exit of a program with an error.
type failedExit struct {
	at      time.Duration
	lasted  time.Duration // since the start
	reason  error
	printed lastLines
	orphan  bool // it has tried to reach a program that had ended, and may need that one

	nearBadDisk  bool     // it has tried to reach a server that a disk has hurt, and may need that one
	missingCalls []string // the system calls that it has made, and that the simulated Linux lacks
}

// hurtByDisk reports whether a disk may be the reason why a server does not work: its own has failed or is corrupt, or
// its program has last exited after it has tried to reach such a server.
func (a *actor) hurtByDisk() bool {
	switch {
	case a.disk != nil && a.disk.Corrupt():
		return true
	case a.lives == nil: // the errors of a node's disk are not recorded, but they are why nodes halt
		return a.disk != nil && a.haltReason != nil
	default:
		return a.lives.diskFailed || a.lives.failures > 0 && a.lives.last.nearBadDisk
	}
}

func (l *lives) fail(w *World, e failedExit) {
	if l.failures == 0 {
		l.abandoned = l.client != 0 && w.Finished(l.client)
	}
	e.orphan = e.orphan || l.abandoned
	e.lasted = e.at - l.began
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

// printedLast returns the last output of an actor's program as the end of a message, or "" if there is none.
func (a *actor) printedLast() string {
	if a == nil || a.program == nil || a.program.lastOutput().count == 0 {
		return ""
	}
	return "\n" + a.program.lastOutput().String()
}

// An exitError is the [World.HaltReason] of a program.
type exitError struct {
	error
	printed *lastLines
}

// LastOutput is for the reports of package scenarios.
func (e exitError) LastOutput() string { return e.printed.String() }

// gone reports whether a node is a program that has ended without an error or lacks such a one, or a client that has
// finished.
func (w *World) gone(id NodeID) bool {
	if int(id) >= len(w.actors) || id == 0 {
		return false
	}
	a := w.actors[id]
	return a.lives != nil && (a.lives.ended || a.lives.failures > 0 && a.lives.last.orphan || w.Finished(id))
}

// reaches notes that a program sends a packet, and reports whether the receiver is gone.
func (w *World) reaches(from *actor, to NodeID) (gone bool) {
	if from.process != nil && int(to) < len(w.actors) && to != 0 && w.actors[to].lives != nil {
		w.actors[to].lives.client = from.id
	}
	return w.gone(to)
}

// AwaitPrograms checks that no program of a machine keeps exiting with an error. Call it at the end of a run, as
// package scenarios does. If a program has exited so, AwaitPrograms calls heal, which must end all faults. It then runs
// the world until the program has stayed up for bound or has ended without an error. If the program exits with an error
// later than bound after the call, that violates liveness.
//
// A program may be right to refuse to start if its disk has failed or is corrupt, or that of a server that it has tried
// to reach, or if it lacks a program that has ended or a client that has finished. Those cases are no violation, and
// neither is any if heal is nil. But each machine has a situation "NAME stays up", as of [World.Sometimes], which shows
// if that is so in all runs. If a program keeps exiting after a system call that the simulated Linux lacks, the run ends
// with the checker "unsupported".
//
// It also violates liveness if a server of [World.Program] exits with 0 at the very beginning of the run, as after
// printing its usage. The machines in mayExit are not judged at all.
func (w *World) AwaitPrograms(bound time.Duration, heal func(), mayExit ...NodeID) {
	if !w.machines {
		return
	}
	bound = min(bound, MaxTime/4)
	judged := slices.DeleteFunc(slices.Clone(w.actors[1:]), func(a *actor) bool {
		return a.lives == nil || a.newNode == nil || slices.Contains(mayExit, a.id)
	})
	if i := slices.IndexFunc(judged, func(a *actor) bool { return a.lives.brief != nil }); i >= 0 && heal != nil {
		w.Violate("liveness", "a program ends at once", "%s has exited with status 0 as soon as it started.\n%v\n%s",
			judged[i].name, judged[i].lives.brief, mayExitAdvice)
	}
	if heal != nil && len(w.violations) == 0 {
		w.awaitFirstExit(judged, bound)
	}
	if heal != nil && len(w.violations) == 0 {
		w.awaitStarts(judged, bound, heal)
	}
	for _, a := range judged {
		l := a.lives
		w.Sometimes(a.name+" stays up", l.failures == 0 || a.state == up && w.now-l.began >= bound)
	}
}

// awaitFirstExit lets some runs go on if no client has used a program: it may be trying to start for longer than a
// run lasts, and give up then. Doing so in each run would make all of them several times as long.
func (w *World) awaitFirstExit(actors []*actor, bound time.Duration) {
	const oneIn = 8
	untried := func(a *actor) bool { return a.lives.client == 0 && !a.lives.ended && a.state == up }
	failed := func(a *actor) bool { return a.lives.failures > 0 }
	if slices.ContainsFunc(actors, untried) && choice.NewStream(w.Choices(), "programs", "watch longer").N(oneIn) == 1 {
		w.RunWhile(func() bool { return !slices.ContainsFunc(actors, failed) }, w.now+bound)
	}
}

// awaitStarts reports those of the programs that keep exiting after heal.
func (w *World) awaitStarts(actors []*actor, bound time.Duration, heal func()) {
	unsettled := func(a *actor) bool { return a.lives.failures > 0 && (a.state == down || w.now-a.lives.began < bound) }
	doubtful := func(a *actor) bool { return unsettled(a) && !a.hurtByDisk() }
	for _, a := range actors {
		if unsettled(a) && a.state == down && a.hurtByDisk() {
			friend.Of(w).Count("", evidence.ExcusedExits, 1)
		}
	}
	if !slices.ContainsFunc(actors, doubtful) {
		return
	}

	heal()
	healed := w.now
	fails := func(a *actor) bool { return doubtful(a) && a.lives.last.at > healed+bound && !a.lives.last.orphan }
	waiting := func() bool { return slices.ContainsFunc(actors, doubtful) && !slices.ContainsFunc(actors, fails) }
	w.RunWhile(waiting, healed+2*bound+w.options.RestartAfter)
	if len(w.violations) > 0 || !slices.ContainsFunc(actors, fails) {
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
	w.Violate("liveness", "a program keeps exiting", "%s\n%s", strings.Join(reports, "\n"), mayExitAdvice)
}

const mayExitAdvice = "If that is intended, list the ID of the machine in Setup.MayExit."
