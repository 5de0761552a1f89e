package log

import (
	"time"

	"seedbed.example/sim"
)

// Start is called when the server starts, and again after each crash.
func (s *Server) Start(env sim.Env) {
	s.env, s.timer, s.votes = env, env.NewTimer(s.expired), make(map[sim.NodeID]bool)
	s.load()
	s.follow()
}

// expired is called when a follower has heard from no leader for a while, and when a leader must send a heartbeat.
func (s *Server) expired() {
	if s.leads {
		s.replicate()
		return
	}
	s.Term, s.Voted = s.Term+1, s.env.ID()
	s.save()
	s.votes = map[sim.NodeID]bool{s.env.ID(): true}
	for _, id := range s.Servers {
		if id != s.env.ID() {
			s.env.Send(id, ask{s.Term, len(s.Log), s.Log.lastTerm(len(s.Log))})
		}
	}
	s.follow()
}

// follow makes the server a follower, which waits for the messages of a leader.
func (s *Server) follow() {
	if s.leads {
		s.env.Role("")
	}
	s.leads, s.clients = false, nil
	first := time.Duration(150+20*s.env.ID()) * time.Millisecond // others for each server, so that two rarely ask for votes at the same moment
	s.timer.Reset(first + s.env.Rand("timeout").Between(0, 100*time.Millisecond))
}

// asked votes for a candidate, if this server has not voted for another one in this term.
func (s *Server) asked(from sim.NodeID, m ask) {
	if s.Voted != 0 && s.Voted != from || !s.Log.allows(m.Entries, m.LastTerm) {
		return
	}
	s.Voted = from
	s.save()
	s.env.Send(from, vote{s.Term})
	s.follow()
}

// voted counts a vote. With most of the votes the server leads.
func (s *Server) voted(from sim.NodeID) {
	s.votes[from] = true
	if s.leads || len(s.votes) <= len(s.Servers)/2 {
		return
	}
	s.env.Role("leader of term %d", s.Term)
	s.leads, s.clients = true, make(map[int]sim.NodeID)
	s.stored, s.next = make(map[sim.NodeID]int), make(map[sim.NodeID]int)
	for _, id := range s.Servers {
		s.next[id] = len(s.Log)
	}
	s.replicate()
}
