package primarybackup

import (
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Client is a session of a process with the store. It sends updates to the
// primary, and reads to the replica that answered the last one.
type Client struct {
	rpc.Timeouts

	reads, updates *rpc.Client[*Reply]
	session        uint64
	sequence       uint64
}

// NewClient returns a client of these replicas. A process must have only one,
// because its ID identifies the session.
func NewClient(p *sim.Process, replicas []sim.NodeID) *Client {
	c := &Client{reads: rpc.NewClient(p, replicas, replyKind), updates: rpc.NewClient(p, replicas, replyKind), session: uint64(p.ID())}
	c.Timeouts = c.reads.Timeouts
	return c
}

// Prefer makes the client try this replica first, for example the nearest.
func (c *Client) Prefer(replica sim.NodeID) {
	c.reads.Prefer(replica)
	c.updates.Prefer(replica)
}

// replyKind classifies a reply, and returns the primary if the reply names it.
func replyKind(reply *Reply) (rpc.ReplyKind, sim.NodeID) {
	switch reply.Status {
	case NotPrimary:
		return rpc.WrongServer, reply.Primary
	case Busy:
		return rpc.Busy, 0
	default:
		return rpc.Answered, 0
	}
}

// Do carries out one operation. The error is [rpc.ErrUnknown].
func (c *Client) Do(in history.Input) (history.Output, error) {
	servers, request := c.updates, sim.Message(&Read{in})
	if in.F == history.Read {
		servers = c.reads
	} else {
		c.sequence++
		request = &Command{Session: c.session, Sequence: c.sequence, Input: in}
	}
	servers.Timeouts = c.Timeouts
	reply, err := servers.Ask(request, servers.Begin())
	if err != nil {
		return history.Output{}, err
	}
	return reply.Output, nil
}
