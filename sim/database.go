//seedbed:allow the monitor is for other goroutines

package sim

import (
	"time"

	"seedbed.example/internal/base/friend"
)

// Prepare implements [friend.World].
func (w friendWorld) Prepare(f func() error) {
	w.addMachine()
	w.leaveMachines()
	w.monitor.builds.Store(true)
	defer w.monitor.builds.Store(false)
	if err := f(); err != nil {
		w.cannotRun(err)
	}
}

// SetDatabase implements [friend.World].
func (w friendWorld) SetDatabase(node int, d friend.Database) { w.actor(NodeID(node)).database = d }

// Database implements [friend.World].
func (w friendWorld) Database(node int) friend.Database { return w.actor(NodeID(node)).database }

// Note implements [friend.World].
func (w friendWorld) Note(node, peer int, name, text string) uint64 {
	a := w.actor(NodeID(node))
	return w.trace.add(a.localNow(), NoteEvent, w.cause, a.id, NodeID(peer), name, text)
}

// NoteEffect implements [friend.World].
func (w friendWorld) NoteEffect(node int, kind, text string) {
	w.actor(NodeID(node)).noteEffect(kind, text)
}

// HashBytes implements [friend.World].
func (w friendWorld) HashBytes(data []byte) { w.hash.addBytes(data) }

// Clock implements [friend.World].
func (w friendWorld) Clock(node int) (time.Time, time.Duration) {
	a := w.actor(NodeID(node))
	return a.clock.Wall(a.localNow()), a.clock.Monotonic(a.localNow())
}

// RecordsCalls implements [friend.World].
func (w friendWorld) RecordsCalls() bool { return w.options.Calls }

// InProgram implements [friend.World].
func (w friendWorld) InProgram() bool {
	return w.handling != nil && w.handling.program != nil && w.handling.program.busy()
}

// closeDatabases is called when the world is closed.
func (w *World) closeDatabases() {
	for _, a := range w.actors[1:] {
		if a.database != nil && a.database.Close() {
			w.again = true
		}
	}
}
