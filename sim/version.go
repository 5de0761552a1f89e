package sim

import "fmt"

// Versions returns the number of commands with which a server was added: see [World.Program]. It is 0 for a server that
// has no [Command].
func (w *World) Versions(id NodeID) int { return len(w.actor(id).commands) }

// SetVersion chooses which of a server's commands, counted from 0, its next start and all later ones run. The program
// that is running is not affected. To upgrade a server, call SetVersion, [World.Stop] and [World.Restart].
func (w *World) SetVersion(id NodeID, version int) {
	a := w.actor(id)
	if version < 0 || version >= len(a.commands) {
		panic(fmt.Sprintf("sim: SetVersion(%v, %d): %s was added with %d versions, which count from 0",
			id, version, a.name, len(a.commands)))
	}
	a.version = version
	w.hash.add(uint64(w.now)^hashText("version"), uint64(a.id)<<48|uint64(version)<<8|3)
	event := w.trace.add(w.now, FaultEvent, w.cause, a.id, 0, "version", fmt.Sprint("gets version ", version))
	w.facts.add(event, newVersion(version))
}
