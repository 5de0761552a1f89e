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
	votes map[sim.NodeID]bool // who has voted for it
}

// Start is called when the server starts, and again after each crash.
func (s *Server) Start(env sim.Env) {
	s.env, s.timer, s.votes = env, env.NewTimer(s.expired), make(map[sim.NodeID]bool)
	s.follow()
}

// timeout returns how long the server waits for a heartbeat.
func (s *Server) timeout() time.Duration { return 200 * time.Millisecond }

// elect is called after the timeout. The server begins a new term, votes for itself and asks the others.
func (s *Server) elect() {
	s.term++
	s.votes = map[sim.NodeID]bool{s.env.ID(): true}
	s.send(ask{s.term})
	s.follow()
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	s.term = max(s.term, termOf(m))
	switch m.(type) {
	case ask:
		s.env.Send(from, vote{s.term})
	case vote:
		s.votes[from] = true
		if len(s.votes) > len(s.Servers)/2 && !s.leads {
			s.lead()
		}
	case heartbeat:
		s.follow()
	}
}
