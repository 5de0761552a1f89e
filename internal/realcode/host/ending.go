package host

import (
	"errors"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
)

// An Ending says how one start of a server has ended. Package sim has the details.
type Ending struct {
	Began, At time.Duration // when it was started, and when it ended
	How       string
	Err       error
}

// Endings returns how the earlier starts of a server have ended, the oldest first.
func (w *Host) Endings(id engine.NodeID) []Ending { return slices.Clone(w.actor(id).endings) }

// The values of [Ending.How].
const (
	endedByStop  = "stop"
	endedByExit  = "exit"
	endedByKill  = "kill"
	endedByCrash = "crash"
)

// MayKeepHalting reports whether a node has halted, and has not yet stayed up for long enough to show that it has recovered.
// It is false of programs: see [Host.AwaitPrograms].
func (w *Host) MayKeepHalting(id engine.NodeID) bool {
	a := w.actor(id)
	isProgram := a.lives != nil && !a.IsProcess()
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
	return !a.Up || w.Now()-a.Booted < needed
}

// HasDamagedDisk reports whether a server may have lost data on its disk through no fault of its own.
func (w *Host) HasDamagedDisk(id engine.NodeID) bool {
	a := w.actor(id)
	if a.lives != nil && a.lives.Damaged {
		return true
	}
	return a.UsedDisk() != nil && (a.UsedDisk().Corrupt() || a.UsedDisk().LostSector())
}

var errExitedWell = errors.New("exit status 0")

// noteDeath records the ending of an actor that goes down by a "crash", a "kill" or a "halt".
func (a *actor) noteDeath(at time.Duration, how string) {
	reason := a.HaltReason
	exit, ofProgram := reason.(exitError)
	if ofProgram && exit.error == errExitedWell {
		reason = nil
	}
	switch {
	case how == "crash":
		a.noteEnding(at, endedByCrash, nil)
	case how == "kill", ofProgram && exit.Error() == "signal: killed":
		a.noteEnding(at, endedByKill, nil)
	case a.Stopping != engine.NotStopping:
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
	began := min(a.Booted, at)
	if a.over {
		began = at
	}
	if !ofTool && !a.over || how == endedByCrash {
		a.endings = append(a.endings, Ending{Began: began, At: at, How: how, Err: err})
	}
	a.over = true
	if a.stopEnds > 0 {
		a.stopEnds = min(a.stopEnds, a.host.Now())
		a.host.Notify()
	}
}
