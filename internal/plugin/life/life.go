// Package life keeps the lives of servers: how each start has ended, and whether a disk has lost data. It also stops a
// server as a deployment does, and reboots or retires one on purpose.
//
// All of that is the same for nodes and for real code, which adds what only it knows as the [Software] of a server.
package life

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/versions"
)

// Software is what runs on a server or client in place of a node. It reports its own endings, with [Server.NoteEnding].
type Software interface {
	// Stop asks it to shut down, and kills it if it still runs after a grace period.
	Stop(grace time.Duration)

	// HasLostData reports whether an error of its disk has left damage.
	HasLostData() bool

	// Snapshot returns a function that puts back what it now remembers about its disk.
	Snapshot() (restore func())

	// State describes what it is doing now.
	State() State

	// Threads says where its goroutines wait, in the order of their ranks. It does not change the run.
	Threads() []Wait
}

// A Wait is a place at which goroutines wait.
type Wait struct {
	Text       string // such as "for a mutex in store.Put (store.go:20)", and then a line for each holder of the mutex
	Goroutines int
	Rank       int  // the lower it is, the more likely the wait is why there is no progress
	Suspect    bool // the goroutines want or hold a mutex, or handle a request
}

// A State has the words for what a server or client is doing. Each field is "" if it does not apply.
type State struct {
	Ended   string // a sentence about a program that has exited with status 0
	Waiting string // the call in which it waits
}

// A Server has the lives of one server or client.
type Server struct {
	actor *engine.Actor

	// Software is nil for a node, and for a client that has run no real code.
	Software Software

	// SnapshotData is set if the server keeps its data elsewhere than on its simulated disk, as a database does. It
	// returns nil if the data can't be read now.
	SnapshotData func() (restore func())

	// StopEnds is when its last stop with a full grace period has ended, or will at the latest.
	StopEnds time.Duration

	endings []Ending // of its earlier starts, the oldest first
	over    bool     // its latest start is among those

	retired  bool   // it never starts again
	whileOff func() // is called before its next start after a crash; nil for nothing
}

// A table has the lives in one world.
type table struct {
	world      *engine.World
	servers    []*Server // by ID, from 1; it grows when an actor is first asked for
	intercepts bool      // it is told of each start: see sabotage.go
}

// Start makes a new world keep its lives.
func Start(w *engine.World) {
	t := &table{world: w}
	w.Attach(t)
	w.Observe(engine.Booted|engine.Died, t)
}

// Of returns the lives of a server or client. It panics if there is none.
func Of(w *engine.World, id engine.NodeID) *Server { return engine.Attached[table](w).server(id) }

func (t *table) server(id engine.NodeID) *Server {
	for _, added := range t.world.Actors()[len(t.servers):] {
		t.servers = append(t.servers, &Server{actor: added})
	}
	return t.servers[t.world.Actor(id).ID()-1]
}

// Observe implements [engine.Observer].
func (t *table) Observe(e engine.Event) {
	s := t.server(e.Actor.ID())
	switch {
	case e.Kind == engine.Booted:
		s.over = false
	case s.Software == nil:
		s.NoteEnding(s.EndingOf(e))
	}
}

// Stop stops a server as a deployment does, and does not wait for that. A node without versions crashes instead.
func (s *Server) Stop(grace time.Duration) {
	if !s.StopAtOnce() {
		s.Software.Stop(grace)
	}
}

// StopAtOnce stops a server that has no program to which a signal could be sent, and reports whether it is such a server.
func (s *Server) StopAtOnce() bool {
	w, id := s.actor.World(), s.actor.ID()
	switch {
	case s.actor.Cached, versions.OfNode(w, id): // a deployment leaves the page cache alone
		w.Kill(id)
	case !s.actor.IsMachine():
		w.Crash(id)
	default:
		return false
	}
	return true
}

// StopsEnd returns the latest [Server.StopEnds] of a world.
func StopsEnd(w *engine.World) (end time.Duration) {
	for _, s := range engine.Attached[table](w).servers {
		end = max(end, s.StopEnds)
	}
	return end
}

// Endings returns how the earlier starts of the server have ended, the oldest first.
func (s *Server) Endings() []Ending { return slices.Clone(s.endings) }

// HasDamagedDisk reports whether the server may have lost data on its disk through no fault of its own.
func (s *Server) HasDamagedDisk() bool {
	if s.Software != nil && s.Software.HasLostData() {
		return true
	}
	disk := s.actor.UsedDisk()
	return disk != nil && (disk.Corrupt() || disk.LostSector())
}

// State describes what the server or client is doing now.
func (s *Server) State() State {
	var state State
	if s.Software != nil {
		state = s.Software.State()
	}
	if state.Waiting == "" {
		state.Waiting = s.actor.World().Waiting(s.actor.ID())
	}
	return state
}
