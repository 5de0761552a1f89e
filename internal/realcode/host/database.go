package host

import (
	"strings"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/remains"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/tcp"
)

// A Database is a server of a world that package postgres has added.
type Database interface {
	ability.Database

	// Reset resets the connection of a segment that the server does not receive.
	Reset(lost *tcp.Segment)
	// Slowdowns says why the run has a real server of its own, if it has.
	Slowdowns() []evidence.Slowdown

	// Snapshot returns a function that puts back the rows that are committed now, while the server is down. It is nil
	// if they can't be read.
	Snapshot() (restore func())
	// Version returns that of PostgreSQL, such as "15.18".
	Version() string
	// Identity changes with the version of the server, its settings and its migrations.
	Identity() string
	// Dump ends all sessions, and returns what is committed as SQL.
	Dump() ([]byte, error)
	// End is called by sim.World.End.
	End()
	// Close is called when the world is closed. It reports whether the run must be repeated: see sim.World.Repeat.
	Close() (again bool)
}

// Prepare makes this a world with machines, and calls f, which may take long. After an error the world can't run.
func (w *Host) Prepare(f func() error) {
	w.addMachine()
	w.leaveMachines()
	w.Monitor().SetBuilding(true)
	defer w.Monitor().SetBuilding(false)
	if err := f(); err != nil {
		w.cannotRun(err)
	}
}

// LastOutput returns what the latest program of a node has printed last, as a sentence.
func (w *Host) LastOutput(node int) string {
	if exit, ok := w.HaltReason(engine.NodeID(node)).(exitError); ok {
		return exit.LastOutput()
	}
	return strings.TrimPrefix(w.actor(engine.NodeID(node)).PrintedLast(), "\n")
}

// SetDatabase says that a node is a database.
func (w *Host) SetDatabase(node int, d Database) {
	a := w.actor(engine.NodeID(node))
	a.database, a.server.SnapshotData = d, d.Snapshot
	ability.Grant(w.World, a.ID(), ability.Commit|ability.Connect)
}

// Database returns the database that a node is, or nil.
func (w *Host) Database(node int) Database {
	return w.actor(engine.NodeID(node)).database
}

// InProgram reports whether the caller is a goroutine of a machine.
func (w *Host) InProgram() bool {
	return w.Handling() != nil && w.Handling().InGuest()
}

// addSlowdowns adds those of the databases.
func (w *Host) addSlowdowns(all *evidence.Evidence) {
	for _, a := range w.actors() {
		if a.database == nil {
			continue
		}
		for _, s := range a.database.Slowdowns() {
			all.AddSlowdown(s)
		}
	}
}

// endDatabases is called by [engine.World.End].
func (w *Host) endDatabases() {
	for _, a := range w.actors() {
		if a.database != nil {
			a.database.End()
		}
	}
}

// keepDumps adds those of the databases to the remains of the run, if it keeps any. It is called before they are closed.
func (w *Host) keepDumps() {
	for _, a := range w.actors() {
		if a.database == nil {
			continue
		}
		kept := remains.Of(w.World, a.ID())
		if kept != nil {
			kept.Dump, kept.Err = a.database.Dump()
		}
	}
}

// closeDatabases is called when the world is closed.
func (w *Host) closeDatabases() {
	for _, a := range w.actors() {
		if a.database != nil && a.database.Close() {
			w.isolation.Unsettled, w.isolation.Leaked = true, true
		}
	}
}
