package host

import (
	"fmt"

	"seedbed.example/internal/core/engine"
)

// Versions returns the number of versions with which a server was added by [Host.Program] or [Host.AddVersions]. It is 0
// for other servers.
func (w *Host) Versions(id engine.NodeID) int {
	a := w.actor(id)
	return max(len(a.commands), len(a.nodes))
}

// NextVersion returns the version that a server would run if it started now.
func (w *Host) NextVersion(id engine.NodeID) int { return w.actor(id).version }

// SetVersion chooses which of a server's versions, counted from 0, its next start and all later ones run.
func (w *Host) SetVersion(id engine.NodeID, version int) {
	a := w.actor(id)
	if version < 0 || version >= w.Versions(id) {
		panic(fmt.Sprintf("sim: SetVersion(%v, %d): %s was added with %d versions, which count from 0",
			id, version, a.Name, w.Versions(id)))
	}
	a.version = version
	w.AddToHash(uint64(w.Now())^engine.HashText("version"), uint64(a.ID())<<48|uint64(version)<<8|3)
	event := w.Record(w.Now(), engine.FaultEvent, w.Cause(), a.ID(), 0, "version", fmt.Sprint("gets version ", version))
	w.facts().Add(event, newVersion(version))
}
