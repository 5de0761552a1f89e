package transaction

import (
	"errors"
	"time"

	"seedbed.example/protocols/backoff"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// ErrAborted means that the transaction had no effect and never will.
var ErrAborted = errors.New("the transaction is aborted")

// A Client executes transactions on behalf of a process, one after the other.
type Client struct {
	*rpc.Client[*Begun]
	process *sim.Process
	number  uint64 // of the last transaction
	age     uint64 // of the next one, if the last one was aborted
	pauses  *backoff.Backoff
}

// NewClient returns a client that uses one of these coordinators for each transaction.
func NewClient(p *sim.Process, coordinators []sim.NodeID) *Client {
	return &Client{
		Client:  rpc.NewClient[*Begun](p, coordinators, nil),
		process: p, pauses: backoff.New(p.Rand("pause after an abort"), 5*time.Millisecond, 200*time.Millisecond),
	}
}

// Do executes a [history.Txn], which reads lists and appends to them. If it is aborted, the caller can try again, with the
// same steps or others. The next transaction counts as old as the one that was aborted, so that it is not
// aborted forever. After [rpc.ErrUnknown] the transaction may be committed, or may still be.
func (c *Client) Do(in history.Input) (history.Output, error) {
	deadline := c.Begin()
	if c.age > 0 {
		c.process.Sleep(c.pauses.Next())
	}
	begun, err := c.Ask(&Begin{}, deadline)
	if err != nil {
		return history.Output{}, ErrAborted // it has not begun
	}
	if c.age == 0 {
		c.age = begun.Time
	}
	c.number++
	outcome, err := c.execute(begun.Coordinator, &Execute{
		ID: ID{c.process.ID(), c.number}, Incarnation: begun.Incarnation, Snapshot: begun.Time, Age: c.age, Steps: in.Steps(),
	}, deadline)
	if err == nil && outcome.Result == Aborted {
		return history.Output{}, ErrAborted
	}
	c.age = 0
	c.pauses.Reset()
	if err != nil || outcome.Result == Unknown {
		return history.Output{}, rpc.ErrUnknown
	}
	return history.Answer(outcome.Steps...), nil
}

// execute sends a transaction to a coordinator until it is answered.
func (c *Client) execute(coordinator sim.NodeID, m *Execute, deadline time.Duration) (*Outcome, error) {
	for c.process.Elapsed() < deadline {
		if answer, err := c.process.Call(coordinator, m, max(c.Try, 50*time.Millisecond)); err == nil {
			return answer.(*Outcome), nil
		}
	}
	return nil, rpc.ErrUnknown
}
