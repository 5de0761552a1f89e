// Package election is a lesson: servers that elect a leader, and never two in one term.
package election

import (
	"time"

	"seedbed.example/sim"
)

// A Server takes part in elections.
type Server struct {
	Servers []sim.NodeID // all of them

	env   sim.Env
	timer sim.Timer
	leads bool
	term  int                 // the latest that the server knows of
	voted sim.NodeID          // who has its vote in this term; 0 is nobody
	votes map[sim.NodeID]bool // who has voted for it in this term
}

// Start is called when the server starts, and again after each crash.
func (s *Server) Start(env sim.Env) {
	s.env, s.timer, s.votes = env, env.NewTimer(s.expired), make(map[sim.NodeID]bool)
	var last ballot
	s.load(&last)
	s.term, s.voted = last.Term, last.Voted
	s.follow()
}

// A ballot is what a server must not forget: its last vote.
type ballot struct {
	Term  int
	Voted sim.NodeID
}

// timeout returns how long the server waits for a heartbeat.
func (s *Server) timeout() time.Duration {
	return s.env.Rand("timeout").Between(150*time.Millisecond, 300*time.Millisecond)
}

// elect is called after the timeout. The server begins a new term, votes for itself and asks the others.
func (s *Server) elect() {
	s.term, s.voted = s.term+1, s.env.ID()
	s.save(ballot{s.term, s.voted})
	s.votes = map[sim.NodeID]bool{s.env.ID(): true}
	s.send(ask{s.term})
	s.follow()
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	if termOf(m) > s.term {
		s.term, s.voted = termOf(m), 0
		s.follow()
	}
	if termOf(m) < s.term {
		return // that election is over
	}
	switch m.(type) {
	case ask:
		if s.voted != 0 && s.voted != from {
			return
		}
		s.voted = from
		s.save(ballot{s.term, s.voted})
		s.env.Send(from, vote{s.term})
		s.follow()
	case vote:
		s.votes[from] = true
		if len(s.votes) > len(s.Servers)/2 && !s.leads {
			s.lead()
		}
	case heartbeat:
		s.follow()
	}
}
