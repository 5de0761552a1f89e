// Package promise is a lesson: a counter that counts each addition once, whatever the network does.
package promise

import (
	"time"

	"seedbed.example/sim"
)

// Messages between clients and the counter.
type (
	add  struct{ ID, Number int } // ID is 1 for a client's first request, 2 for its second one
	done struct{}

	read  struct{}
	total struct{ Number int }
)

// A Counter is a server that adds numbers.
type Counter struct {
	env   sim.Env
	total int
	last  map[sim.NodeID]int // highest ID of each client
}

// Start is called when the server starts.
func (c *Counter) Start(env sim.Env) { c.env, c.last = env, make(map[sim.NodeID]int) }

// Receive is called for each message. An answer goes to from, which is another address for each call. The client itself is from.Node().
func (c *Counter) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case add:
		if client := from.Node(); m.ID > c.last[client] {
			c.last[client] = m.ID
			c.total += m.Number
		}
		c.env.Send(from, done{})
	case read:
		c.env.Send(from, total{c.total})
	}
}

// A Client uses the counter.
type Client struct {
	Process *sim.Process
	Server  sim.NodeID
	ids     int
}

// Add adds a number. When it returns, the number counts, once.
func (c *Client) Add(number int) {
	c.ids++
	c.ask(add{c.ids, number})
}

// Total returns the sum of all numbers.
func (c *Client) Total() int { return c.ask(read{}).(total).Number }

func (c *Client) ask(question sim.Message) sim.Message {
	for {
		if answer, err := c.Process.Call(c.Server, question, 50*time.Millisecond); err == nil {
			return answer
		}
	}
}
