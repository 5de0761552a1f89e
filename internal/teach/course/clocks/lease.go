// Package clocks is a lesson: a lock for a limited time, on computers whose clocks disagree.
package clocks

import (
	"time"

	"seedbed.example/sim"
)

// lease is for how long the server grants the lock, on its clock.
const lease = 200 * time.Millisecond

// safe is for how long a client uses it, on its own clock. Each can be wrong by a tenth.
const safe = 150 * time.Millisecond

// Messages between clients and the server.
type (
	acquire struct{}
	granted struct{}
	refused struct{}
)

// A Server grants the lock to one client at a time.
type Server struct {
	env    sim.Env
	holder sim.NodeID
	until  time.Duration
}

// Start is called when the server starts.
func (s *Server) Start(env sim.Env) { s.env = env }

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	if s.holder != 0 && s.env.Elapsed() < s.until {
		s.env.Send(from, refused{})
		return
	}
	s.holder, s.until = from, s.env.Elapsed()+lease
	s.env.Send(from, granted{})
}

// A Client asks for the lock.
type Client struct {
	Process *sim.Process
	Server  sim.NodeID
	until   time.Duration
}

// Acquire reports whether the client has got the lock.
func (c *Client) Acquire() bool {
	asked := c.Process.Elapsed()
	answer, err := c.Process.Call(c.Server, acquire{}, 50*time.Millisecond)
	if _, ok := answer.(granted); err != nil || !ok {
		return false
	}
	c.until = asked + safe
	return true
}

// Holds reports whether the client still has the lock.
func (c *Client) Holds() bool { return c.Process.Elapsed() < c.until }
