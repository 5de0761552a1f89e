package promise

import (
	"time"

	"seedbed.example/sim"
)

// Messages between clients and the counter.
type (
	add   struct{ Number int }
	read  struct{}
	total struct{ Number int }
)

// A Counter is a server that adds numbers.
type Counter struct {
	env   sim.Env
	total int
}

// Start is called when the server starts.
func (c *Counter) Start(env sim.Env) { c.env = env }

// Receive is called for each message. An answer goes to from, which is another address for each call. The client itself is from.Node().
func (c *Counter) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case add:
		c.total += m.Number
	case read:
		c.env.Send(from, total{c.total})
	}
}

// A Client uses the counter.
type Client struct {
	Process *sim.Process
	Server  sim.NodeID
}

// Add adds a number. When it returns, the number counts, once.
func (c *Client) Add(number int) {
	c.Process.Send(c.Server, add{number})
}

// Total returns the sum of all numbers.
func (c *Client) Total() int {
	answer, err := c.Process.Call(c.Server, read{}, 50*time.Millisecond)
	if err != nil {
		return 0
	}
	return answer.(total).Number
}
