package kv

import (
	"errors"

	"seedbed.example/protocols/raft"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// ErrNotDone means that the operation had no effect and will have none.
var ErrNotDone = errors.New("no server accepted the request: it had no effect")

// A Client executes a process's operations on the store, in a client session.
type Client struct {
	*rpc.Client[*raft.Reply]
	session  uint64
	sequence uint64
}

// NewClient returns a client. Different processes start with different servers.
func NewClient(p *sim.Process, servers []sim.NodeID) *Client {
	return &Client{Client: rpc.NewClient(p, servers, classify)}
}

func classify(reply *raft.Reply) (rpc.ReplyKind, sim.NodeID) {
	switch reply.Status {
	case raft.NotLeader:
		return rpc.WrongServer, reply.Leader
	case raft.Busy:
		return rpc.Busy, 0
	default:
		return rpc.Answered, 0
	}
}

// Do executes an operation.
func (c *Client) Do(in history.Input) (history.Output, error) {
	deadline := c.Begin()
	if in.F == history.Read {
		reply, err := c.Ask(&raft.Read{Query: encodeInput(in)}, deadline)
		if err != nil {
			return history.Output{}, err
		}
		return decodeOutput(reply.Result), nil
	}
	if c.session == 0 {
		reply, err := c.Ask(&raft.OpenSession{}, deadline)
		if err != nil {
			return history.Output{}, ErrNotDone
		}
		c.session, c.sequence = reply.Session, 0
	}
	c.sequence++
	reply, err := c.Ask(&raft.Propose{Session: c.session, Sequence: c.sequence, Command: encodeInput(in)}, deadline)
	if err != nil {
		return history.Output{}, err
	}
	if reply.Status != raft.OK { // the session has expired; an earlier try may have taken effect
		c.session = 0
		return history.Output{}, rpc.ErrUnknown
	}
	return decodeOutput(reply.Result), nil
}
