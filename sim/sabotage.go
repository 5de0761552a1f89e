package sim

import (
	"maps"
)

// saboteur is what package scenarios has imposed on an actor in order to break a run on purpose.
type saboteur struct {
	retired   bool        // it never starts again
	whileOff  func()      // is called before its next start after a crash; nil for nothing
	sendTwice func() bool // reports whether a client repeats the request that it has just made; nil for never
}

// SnapshotDisk returns a function that puts the disk of a server back to what it is now, which for a database is its
// rows. Call that through [friendWorld.Reboot]. It is nil if the disk can't be read now.
func (w friendWorld) SnapshotDisk(id NodeID) (restore func()) {
	a := w.actor(id)
	if a.database != nil {
		return a.database.Snapshot()
	}
	restoreDisk := a.simulatedDisk().Snapshot()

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
func (w friendWorld) UsesDisk(id NodeID) bool {
	a := w.actor(id)
	return a.database != nil || a.disk != nil && !a.disk.Idle()
}

// Reboot crashes a server and starts it again. It calls whileOff in between.
func (w friendWorld) Reboot(id NodeID, whileOff func()) {
	w.actor(id).whileOff = whileOff
	w.Crash(id)
	w.Restart(id)
}

// Retire crashes a server, after which nothing starts it again.
func (w friendWorld) Retire(id NodeID) {
	w.actor(id).retired = true
	w.Crash(id)
}

// SendTwice lets a client repeat a call of Call, Run or Exec when again returns true.
func (w friendWorld) SendTwice(id NodeID, again func() bool) { w.actor(id).sendTwice = again }

// repeatsRequest reports whether the client makes its last request once more.
func (a *actor) repeatsRequest() bool { return a.sendTwice != nil && a.sendTwice() }

// beforeBoot is called when the actor is about to start.
func (a *actor) beforeBoot() {
	// After a kill the page cache is still there, and the crash is yet to come.
	if a.whileOff == nil || a.program != nil || a.cached {
		return
	}
	whileOff := a.whileOff
	a.whileOff = nil
	whileOff()
}
