package storm

import (
	"time"

	"seedbed.example/sim"
)

type (
	request struct{ ID int }
	answer  struct{ ID int }
)

// A Server handles one request after the other. Each takes 10 ms.
type Server struct {
	env   sim.Env
	queue []job
	timer sim.Timer
}

type job struct {
	from sim.NodeID
	id   int
}

// Start is called when the server starts.
func (s *Server) Start(env sim.Env) { s.env, s.timer = env, env.NewTimer(s.finish) }

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	s.queue = append(s.queue, job{from, m.(request).ID})
	if len(s.queue) == 1 {
		s.timer.Reset(10 * time.Millisecond)
	}
}

// finish answers the first request, and begins with the next one.
func (s *Server) finish() {
	s.env.Send(s.queue[0].from, answer{s.queue[0].id})
	if s.queue = s.queue[1:]; len(s.queue) > 0 {
		s.timer.Reset(10 * time.Millisecond)
	}
}

// A Gateway asks the server for its users.
type Gateway struct {
	Process *sim.Process
	Server  sim.NodeID
	id      int
}

// try sends a request, and reports whether it is answered within 100 ms.
func (g *Gateway) try() bool {
	g.id++
	g.Process.Send(g.Server, request{g.id})
	for until := g.Process.Elapsed() + 100*time.Millisecond; g.Process.Elapsed() < until; {
		if _, m, err := g.Process.Receive(until - g.Process.Elapsed()); err == nil && m.(answer).ID == g.id {
			return true
		}
	}
	return false
}
