package host

import (
	"fmt"

	"seedbed.example/internal/engine"
)

// Versions returns the number of commands with which a server was added: see [Host.Program]. It is 0 for a server that
// has no [Command].
func (w *Host) Versions(id engine.NodeID) int { return len(w.actor(id).commands) }

// SetVersion chooses which of a server's commands, counted from 0, its next start and all later ones run.
func (w *Host) SetVersion(id engine.NodeID, version int) {
	a := w.actor(id)
	if version < 0 || version >= len(a.commands) {
		panic(fmt.Sprintf("sim: SetVersion(%v, %d): %s was added with %d versions, which count from 0",
			id, version, a.Name, len(a.commands)))
	}
	a.version = version
	w.AddToHash(uint64(w.Now())^engine.HashText("version"), uint64(a.ID())<<48|uint64(version)<<8|3)
	event := w.Record(w.Now(), engine.FaultEvent, w.Cause(), a.ID(), 0, "version", fmt.Sprint("gets version ", version))
	w.facts().Add(event, newVersion(version))
}
