// Package lease elects a leader with leases, and tests that there are never two: see docs/guides/protocol.md.
package lease

import (
	"time"

	"seedbed.example/sim"
)

const (
	// Promise is how long a server that has voted refuses to vote for another one.
	Promise = 500 * time.Millisecond
	// Lease is how long a majority of votes makes a leader. It is shorter, because clocks run at different speeds.
	Lease = 400 * time.Millisecond
	// Tick is how often a leader renews its lease.
	Tick = 100 * time.Millisecond
)

// A Request asks for a vote, and a Vote answers it. Sent is the candidate's clock, which identifies the request.
type (
	Request struct{ Sent time.Duration }
	Vote    struct{ Sent time.Duration }
)

// A Server is both a voter and a candidate. It keeps nothing on its disk.
type Server struct {
	env sim.Env
	all []sim.NodeID // with this one

	promisedTo    sim.NodeID
	promisedUntil time.Duration
	timeout       time.Duration // how long it waits after that before it becomes a candidate

	asked      time.Duration       // when it has sent its last request
	votes      map[sim.NodeID]bool // for that request
	leadsUntil time.Duration
}

// Leads reports whether the server has a lease now.
func (s *Server) Leads() bool { return s.env.Elapsed() < s.leadsUntil }

// Start is called when the server boots, and on a new Server after each crash.
func (s *Server) Start(env sim.Env) {
	s.env = env
	s.promisedUntil = env.Elapsed() + Promise // it may have voted just before a crash
	s.drawTimeout()
	s.tick()
}

// drawTimeout makes it unlikely that two servers become candidates together, and split the votes.
func (s *Server) drawTimeout() { s.timeout = s.env.Rand("election timeout").Between(Tick, Promise) }

// tick asks for votes if the server has a lease to renew, or is free to vote for itself. If messages are lost, a
// later tick asks again.
func (s *Server) tick() {
	now := s.env.Elapsed()
	if s.Leads() || now >= s.promisedUntil+s.timeout {
		s.drawTimeout()
		s.asked = now
		s.votes = make(map[sim.NodeID]bool)
		for _, id := range s.all {
			s.env.Send(id, Request{Sent: now})
		}
	}
	s.env.After(Tick, s.tick)
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, message sim.Message) {
	now := s.env.Elapsed()
	switch m := message.(type) {
	case Request:
		if from == s.promisedTo || now >= s.promisedUntil {
			s.promisedTo = from
			s.promisedUntil = now + Promise
			s.env.Send(from, Vote(m))
		}
	case Vote:
		if s.votes == nil || m.Sent != s.asked {
			return // it answers an earlier request
		}
		s.votes[from] = true
		if len(s.votes) > len(s.all)/2 {
			s.leadsUntil = s.asked + Lease
			s.votes = nil
			s.env.Log("leads until %v", s.leadsUntil)
		}
	}
}
