// Package remains keeps what the servers of a run have stored, for the user to look at: their disks after the last crashes and
// at the end, and the dump of each database. It copies whole disks, so only a run that is made for that purpose has it.
package remains

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
)

// A Server is what one server has stored. It is complete when the world is closed.
type Server struct {
	Crashes []Crash        // the last few
	Files   *simdisk.Inode // at the end of the run; nil if it has no disk

	// A database sets these. Its dump stands for its files.
	Dump []byte
	Err  error // why it has no dump
}

// A Crash is a disk as a crash has left it. A server that starts again may repair or overwrite that.
type Crash struct {
	At    time.Duration
	Files *simdisk.Inode
}

// A keeper is the observer that copies the disks of one world.
type keeper struct {
	world   *engine.World
	servers map[engine.NodeID]*Server
}

// Keep makes a new world keep the remains of its servers.
func Keep(w *engine.World) {
	k := &keeper{world: w, servers: make(map[engine.NodeID]*Server)}
	w.Attach(k)
	w.Observe(engine.DiskCrashed|engine.Closed, k)
}

// Of returns the remains of a server, or nil if its world keeps none.
func Of(w *engine.World, server engine.NodeID) *Server {
	k := engine.Attached[keeper](w)
	if k == nil {
		return nil
	}
	return k.of(server)
}

func (k *keeper) of(server engine.NodeID) *Server {
	if k.servers[server] == nil {
		k.servers[server] = new(Server)
	}
	return k.servers[server]
}

// Observe implements [engine.Observer].
func (k *keeper) Observe(e engine.Event) {
	switch {
	case e.Kind == engine.Closed:
		k.keepFiles()
	case e.Actor.Client == 0:
		k.keepCrash(e.Actor, e.Time)
	}
}

// keepCrash is called when a crash has had its effect on the disk of a server.
func (k *keeper) keepCrash(server *engine.Actor, at time.Duration) {
	const most = 3
	kept := k.of(server.ID())
	kept.Crashes = append(kept.Crashes, Crash{at, server.UsedDisk().CopyFiles()})
	kept.Crashes = kept.Crashes[max(0, len(kept.Crashes)-most):]
}

// keepFiles is called when the code of all servers has ended.
func (k *keeper) keepFiles() {
	for _, a := range k.world.Actors() {
		if a.Client == 0 && a.UsedDisk() != nil {
			k.of(a.ID()).Files = a.UsedDisk().CopyFiles()
		}
	}
}
