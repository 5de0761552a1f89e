package life

import "seedbed.example/internal/core/engine"

// This file has what it takes to break a run on purpose.

// Snapshot returns a function that puts the data of the server back to what it is now. Call that through [Server.Reboot].
// It is nil if the data can't be read now.
func (s *Server) Snapshot() (restore func()) {
	if s.SnapshotData != nil {
		return s.SnapshotData()
	}
	restoreDisk := s.actor.SimulatedDisk().Snapshot()
	if s.Software == nil {
		return restoreDisk
	}
	restoreSoftware := s.Software.Snapshot()
	return func() {
		restoreDisk()
		restoreSoftware()
	}
}

// KeepsData reports whether the server has ever read or changed something durable.
func (s *Server) KeepsData() bool {
	disk := s.actor.UsedDisk()
	return s.SnapshotData != nil || disk != nil && !disk.Idle()
}

// Reboot crashes the server and starts it again. It calls whileOff in between.
func (s *Server) Reboot(whileOff func()) {
	w := s.actor.World()
	s.BeforeNextStart(whileOff)
	w.Crash(s.actor.ID())
	w.Restart(s.actor.ID())
}

// BeforeNextStart arranges that whileOff is called when the server is about to start after its next crash.
func (s *Server) BeforeNextStart(whileOff func()) {
	engine.Attached[table](s.actor.World()).interceptStarts()
	s.whileOff = whileOff
}

// Retire crashes the server, after which nothing starts it again.
func (s *Server) Retire() {
	w := s.actor.World()
	engine.Attached[table](w).interceptStarts()
	s.retired = true
	w.Crash(s.actor.ID())
}

// interceptStarts is put off until a run needs it, which few do.
func (t *table) interceptStarts() {
	if !t.intercepts {
		t.intercepts = true
		t.world.Intercept(engine.Booting, t)
	}
}

// Intercept implements [engine.Interceptor]. It is called when a server is about to start.
func (t *table) Intercept(e engine.Event) (taken bool) {
	s := t.server(e.Actor.ID())
	if s.retired {
		return true
	}
	// After a kill the page cache is still there, and the crash is yet to come.
	isOff := !s.actor.HasKernel() && !s.actor.Cached
	if s.whileOff != nil && isOff {
		whileOff := s.whileOff
		s.whileOff = nil
		whileOff()
	}
	return false
}
