package sim

import (
	"errors"
	"slices"
	"time"
)

// An Ending says how one start of a server has ended.
type Ending struct {
	Began, At time.Duration // when it was started, and when it ended

	// How is one of these:
	//
	//   - "stop": it was asked to end, as by [World.Stop], and did so within its grace period
	//   - "exit": it ended by itself, or of a signal other than SIGKILL
	//   - "kill": it was killed, which includes a stop whose grace period ran out
	//   - "crash": its machine lost power, which can also happen while the program is not running
	How string

	// Err is nil after a crash, a kill, or an exit with status 0.
	Err error
}

// Endings returns how the earlier starts of a server have ended, the oldest first. With it, a check can excuse a loss
// after a crash, and still object to one after a graceful stop.
func (w *World) Endings(id NodeID) []Ending { return slices.Clone(w.actor(id).endings) }

// The values of [Ending.How].
const (
	endedByStop  = "stop"
	endedByExit  = "exit"
	endedByKill  = "kill"
	endedByCrash = "crash"
)

var errExitedWell = errors.New("exit status 0")

// noteDeath records the ending of an actor that goes down with an event of a kind.
func (a *actor) noteDeath(at time.Duration, kind TraceEventKind) {
	reason := a.haltReason
	exit, ofProgram := reason.(exitError)
	if ofProgram && exit.error == errExitedWell {
		reason = nil
	}
	switch {
	case kind == CrashEvent:
		a.noteEnding(at, endedByCrash, nil)
	case kind == killEvent, ofProgram && exit.Error() == "signal: killed":
		a.noteEnding(at, endedByKill, nil)
	case a.stopping != notStopping:
		a.noteEnding(at, endedByStop, reason)
	default:
		a.noteEnding(at, endedByExit, reason)
	}
}

func (a *actor) noteEnding(at time.Duration, how string, err error) {
	ofTool := a.tool != nil && a.tool.running
	if ofTool {
		a.toolEnded(how, err)
	}
	// A program that has exited with 0 has had its ending, although its server stays up until something stops it.
	over := ofTool || a.booted == never
	if !over || how == endedByCrash {
		a.endings = append(a.endings, Ending{Began: min(a.booted, at), At: at, How: how, Err: err})
	}
	a.booted = never
	if a.stopEnds > 0 {
		a.stopEnds = min(a.stopEnds, a.world.now)
		a.world.notify()
	}
}
