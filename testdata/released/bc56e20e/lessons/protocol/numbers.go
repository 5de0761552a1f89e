package protocol

import (
	"time"

	"seedbed.example/sim"
)

// Messages between clients and servers.
type (
	next   struct{}
	number struct{ Number int }
)

// A Server hands out numbers.
type Server struct {
	Servers []sim.NodeID // all servers, this one too
	env     sim.Env
	last    int
}

// Start is called when the server starts, and again after each crash.
func (s *Server) Start(env sim.Env) { s.env = env }

// Receive is called for each message. An answer goes to from.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case next:
		s.last++
		s.env.Send(from, number{s.last})
	}
}

// A Client gets numbers.
type Client struct {
	Process *sim.Process
	Servers []sim.NodeID
}

// Next returns a number that nobody else gets. It is greater than all that were returned before the call.
func (c *Client) Next() int {
	for {
		answer, err := c.Process.Call(c.Servers[0], next{}, 50*time.Millisecond)
		if err == nil {
			return answer.(number).Number
		}
	}
}
