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

// MayKeepHalting reports whether a node has halted, and has not yet stayed up for long enough to show that it has recovered.
// It is false of programs: see [World.AwaitPrograms].
func (w friendWorld) MayKeepHalting(id NodeID) bool {
	a := w.actor(id)
	isProgram := a.lives != nil && a.newNode != nil
	n := len(a.endings)
	if isProgram || n == 0 || a.endings[n-1].How != endedByExit {
		return false
	}

	// Most nodes that can't work notice that at once. One that has halted twice in a row may take as long as it did before.
	needed := 300 * time.Millisecond
	if n > 1 && a.endings[n-2].How == endedByExit {
		last := a.endings[n-1]
		needed += 2 * (last.At - last.Began)
	}
	return a.state == down || w.now-a.booted < needed
}

// HasDamagedDisk reports whether a server may have lost data on its disk through no fault of its own.
func (w friendWorld) HasDamagedDisk(id NodeID) bool {
	a := w.actor(id)
	if a.lives != nil && a.lives.Damaged {
		return true
	}
	return a.disk != nil && (a.disk.Corrupt() || a.disk.LostSector())
}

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
