package host

import (
	"maps"

	"seedbed.example/internal/core/engine"
)

// saboteur is what package scenarios has imposed on an actor in order to break a run on purpose.
type saboteur struct {
	retired  bool   // it never starts again
	whileOff func() // is called before its next start after a crash; nil for nothing
}

// SnapshotDisk returns a function that puts the disk of a server back to what it is now, which for a database is its
// rows. Call that through [Host.Reboot]. It is nil if the disk can't be read now.
func (w *Host) SnapshotDisk(id engine.NodeID) (restore func()) {
	a := w.actor(id)
	if a.database != nil {
		return a.database.Snapshot()
	}
	restoreDisk := a.SimulatedDisk().Snapshot()

	// The files of a command are copied only once, so the machine must also forget those that came later.
	var installer *Command
	var installed map[string]string
	if a.lives != nil {
		installer, installed = a.lives.installer, maps.Clone(a.lives.installed)
	}
	return func() {
		restoreDisk()
		if a.lives != nil {
			a.lives.installer, a.lives.installed = installer, installed
		}
	}
}

// UsesDisk reports whether a server has ever read or changed something durable.
func (w *Host) UsesDisk(id engine.NodeID) bool {
	a := w.actor(id)
	return a.database != nil || a.UsedDisk() != nil && !a.UsedDisk().Idle()
}

// Reboot crashes a server and starts it again. It calls whileOff in between.
func (w *Host) Reboot(id engine.NodeID, whileOff func()) {
	w.actor(id).whileOff = whileOff
	w.Crash(id)
	w.Restart(id)
}

// Retire crashes a server, after which nothing starts it again.
func (w *Host) Retire(id engine.NodeID) {
	w.actor(id).retired = true
	w.Crash(id)
}

// mayBoot is called when the actor is about to start, and reports whether it does.
func (a *actor) mayBoot() bool {
	if a.retired || a.tool.holdsBack() {
		return false
	}
	// After a kill the page cache is still there, and the crash is yet to come.
	if a.whileOff != nil && a.program == nil && !a.Cached {
		whileOff := a.whileOff
		a.whileOff = nil
		whileOff()
	}
	return true
}
