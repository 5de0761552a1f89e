package host

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
)

// remains are what a server has stored, if the run keeps that: see [surroundings.Run.KeepRemains].
type remains struct {
	Crashes []diskAtCrash  // the last few
	Files   *simdisk.Inode // at the end of the run; nil if it has no disk
	Dump    []byte         // nil unless it is a database
	Err     error          // why a database has no dump
}

// A diskAtCrash is a disk as a crash has left it. A program that starts again may repair or overwrite that.
type diskAtCrash struct {
	At    time.Duration
	Files *simdisk.Inode
}

// Remains returns what a server has stored, after the world is closed.
func (w *Host) Remains(server int) remains {
	kept := w.actor(engine.NodeID(server)).remains
	if kept != nil {
		return *kept
	}
	return remains{}
}

// keptRemains returns nil unless the run keeps those of this actor.
func (a *actor) keptRemains() *remains {
	if a.remains == nil && a.host.surroundings.KeepRemains && a.Client == 0 {
		a.remains = new(remains)
	}
	return a.remains
}

// keepCrashedDisk is called when a crash has had its effect on the disk.
func (a *actor) keepCrashedDisk(at time.Duration) {
	const most = 3
	kept := a.keptRemains()
	if kept == nil {
		return
	}
	kept.Crashes = append(kept.Crashes, diskAtCrash{at, a.UsedDisk().CopyFiles()})
	kept.Crashes = kept.Crashes[max(0, len(kept.Crashes)-most):]
}

// keepRemains is called when the programs of a world have ended, and before its databases do.
func (w *Host) keepRemains() {
	for _, a := range w.actors() {
		kept := a.keptRemains()
		switch {
		case kept == nil:
		case a.database != nil:
			kept.Dump, kept.Err = a.database.Dump()
		case a.UsedDisk() != nil:
			kept.Files = a.UsedDisk().CopyFiles()
		}
	}
}
