//seedbed:allow the monitor is for other goroutines

package sim

import (
	"strings"
	"time"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/tcp"
)

// A database is a server that package postgres has added.
type database interface {
	friend.Database
	// Reset resets the connection of a segment that the server does not receive.
	Reset(lost *tcp.Segment)
	// Slowdowns says why the run has a real server of its own, if it has.
	Slowdowns() []evidence.Slowdown
}

// Prepare makes this a world with machines, and calls f, which may take long. After an error the world can't run.
func (w friendWorld) Prepare(f func() error) {
	w.addMachine()
	w.leaveMachines()
	w.monitor.builds.Store(true)
	defer w.monitor.builds.Store(false)
	if err := f(); err != nil {
		w.cannotRun(err)
	}
}

// LastOutput returns what the latest program of a node has printed last, as a sentence.
func (w friendWorld) LastOutput(node int) string {
	if exit, ok := w.HaltReason(NodeID(node)).(exitError); ok {
		return exit.LastOutput()
	}
	return strings.TrimPrefix(w.actor(NodeID(node)).printedLast(), "\n")
}

// SetDatabase says that a node is a database.
func (w friendWorld) SetDatabase(node int, d database) { w.actor(NodeID(node)).database = d }

// Database returns the database that a node is, or nil.
func (w friendWorld) Database(node int) friend.Database { return w.actor(NodeID(node)).database }

// Note adds a note about another node to the trace, and returns its ID.
func (w friendWorld) Note(node, peer int, name, text string) uint64 {
	a := w.actor(NodeID(node))
	return w.trace.add(a.localNow(), NoteEvent, w.cause, a.id, NodeID(peer), name, text)
}

// NoteEffect adds what a fault does to a node. Text continues a sentence that begins with the node's name.
func (w friendWorld) NoteEffect(node int, kind, text string) {
	w.actor(NodeID(node)).noteEffect(kind, text)
}

// HashBytes adds data to the hash of the run.
func (w friendWorld) HashBytes(data []byte) { w.hash.addBytes(data) }

// Clock returns the wall clock and the monotonic clock of a node.
func (w friendWorld) Clock(node int) (time.Time, time.Duration) {
	a := w.actor(NodeID(node))
	return a.clock.Wall(a.localNow()), a.clock.Monotonic(a.localNow())
}

// RecordsCalls reports whether the trace has system calls, as it has for the doctor.
func (w friendWorld) RecordsCalls() bool { return w.options.Calls }

// InProgram reports whether the caller is a goroutine of a machine.
func (w friendWorld) InProgram() bool {
	return w.handling != nil && w.handling.program != nil && w.handling.program.busy()
}

// addSlowdowns adds those of the databases.
func (w *World) addSlowdowns(all *evidence.Evidence) {
	for _, a := range w.actors[1:] {
		if a.database == nil {
			continue
		}
		for _, s := range a.database.Slowdowns() {
			all.AddSlowdown(s)
		}
	}
}

// closeDatabases is called when the world is closed.
func (w *World) closeDatabases() {
	for _, a := range w.actors[1:] {
		if a.database != nil && a.database.Close() {
			w.isolation.Unsettled, w.isolation.Leaked = true, true
		}
	}
}
