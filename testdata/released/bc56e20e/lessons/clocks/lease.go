package clocks

import (
	"time"

	"seedbed.example/sim"
)

// lease is for how long the server grants the lock.
const lease = 200 * time.Millisecond

// Messages between clients and the server.
type (
	acquire struct{}
	granted struct{ Until time.Time }
	refused struct{}
)

// A Server grants the lock to one client at a time.
type Server struct {
	env   sim.Env
	until time.Time
}

// Start is called when the server starts.
func (s *Server) Start(env sim.Env) { s.env = env }

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	if s.env.Now().Before(s.until) {
		s.env.Send(from, refused{})
		return
	}
	s.until = s.env.Now().Add(lease)
	s.env.Send(from, granted{s.until})
}

// A Client asks for the lock.
type Client struct {
	Process *sim.Process
	Server  sim.NodeID
	until   time.Time
}

// Acquire reports whether the client has got the lock.
func (c *Client) Acquire() bool {
	answer, err := c.Process.Call(c.Server, acquire{}, 50*time.Millisecond)
	if grant, ok := answer.(granted); err == nil && ok {
		c.until = grant.Until
		return true
	}
	return false
}

// Holds reports whether the client still has the lock.
func (c *Client) Holds() bool { return c.Process.Now().Before(c.until) }
