package service

import (
	"time"

	"seedbed.example/sim"
)

// A Call is a request that a node is about to make.
type Call struct {
	Trace    uint64
	Key      string
	Deadline time.Duration // on the clock of the node; nobody waits for an answer after it
}

// A Caller makes a call, and then calls done, once. Policies are callers that use other callers.
//
//seedbed:simulated
type Caller func(c Call, done func(Status))

// A Client sends the requests of a node, and matches the answers.
type Client struct {
	env  sim.Env
	last uint64 // ID
	open map[uint64]*request
}

// A request waits for its answer.
type request struct {
	timer sim.Timer
	done  func(Status)
}

// newClient returns a client without requests. The node must pass each [Answer] that it receives
// to [Client.Receive].
func newClient(env sim.Env) *Client { return &Client{env: env, open: make(map[uint64]*request)} }

// To returns a caller that sends each call to one server.
func (c *Client) To(server sim.NodeID) Caller {
	return func(call Call, done func(Status)) {
		wait := call.Deadline - c.env.Elapsed()
		if wait <= 0 {
			done(TimedOut)
			return
		}
		c.last++
		id := c.last
		c.open[id] = &request{done: done, timer: c.env.NewTimer(func() { c.end(id, TimedOut) })}
		c.open[id].timer.Reset(wait)
		c.env.Send(server, &Request{ID: id, Trace: call.Trace, Key: call.Key, Wait: wait})
	}
}

// Receive handles an answer. It may be late.
func (c *Client) Receive(a *Answer) { c.end(a.ID, a.Status) }

func (c *Client) end(id uint64, s Status) {
	if r := c.open[id]; r != nil {
		delete(c.open, id)
		r.timer.Stop()
		r.done(s)
	}
}
