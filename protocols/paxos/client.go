package paxos

import (
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Client proposes and reads values on behalf of a process. It can use any
// server, and retries requests: proposing a value twice has no further effect.
type Client struct{ *rpc.Client[*Reply] }

// NewClient returns a client of these servers.
func NewClient(p *sim.Process, servers []sim.NodeID) *Client {
	return &Client{rpc.NewClient[*Reply](p, servers, nil)}
}

// Do carries out a [history.Propose] or a [history.Read]. The key is the decree.
// The error is [rpc.ErrUnknown]: the proposed value may be chosen, now or later.
func (c *Client) Do(in history.Input) (history.Output, error) {
	var m sim.Message
	if in.F == history.Propose {
		m = &Propose{Decree: in.Key, Value: in.Value}
	} else {
		m = &Read{Decree: in.Key}
	}
	reply, err := c.Ask(m, c.Begin())
	if err != nil {
		return history.Output{}, err
	}
	return history.Output{Value: reply.Value, Found: reply.Chosen}, nil
}
