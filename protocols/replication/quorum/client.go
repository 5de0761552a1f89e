package quorum

import (
	"errors"

	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// ErrNotDone means that the write had no effect and never will.
var ErrNotDone = errors.New("no read quorum answered: nothing was written")

// A Client reads and writes registers on behalf of a process.
type Client struct {
	*rpc.Client[sim.Message]
	process *sim.Process
	rules   *Rules
	writer  Writer
	used    uint64 // the greatest number that this writer has used
}

// NewClient returns a client that uses these replicas as coordinators: all
// replicas, or only those nearby. If rules is nil, it uses the correct ones. It
// stores the writer's incarnation on the process's disk, and stops the process
// if that fails.
func NewClient(p *sim.Process, replicas []sim.NodeID, rules *Rules) *Client {
	incarnation := nextIncarnation(p)
	if rules == nil {
		rules = Correct()
	}
	return &Client{
		Client:  rpc.NewClient[sim.Message](p, replicas, nil),
		process: p, rules: rules, writer: Writer{p.ID(), incarnation},
	}
}

// Read returns the version at key, or the zero [Version] if it was never
// written.
func (c *Client) Read(key string) (Version, error) {
	deadline := c.Begin()
	answer, err := c.Ask(&Query{key}, deadline)
	if err != nil {
		return Version{}, err
	}
	found := answer.(*Found)
	writeBack := c.rules.WriteBack(found.Held)
	c.noteRead(found, writeBack)
	if writeBack {
		if _, err := c.Ask(&Propagate{key, found.Version}, deadline); err != nil {
			return Version{}, err
		}
	}
	return found.Version, nil
}

// Write stores a value at key. It takes effect at most once, even if the client
// has to retry.
func (c *Client) Write(key, value string) error {
	deadline := c.Begin()
	answer, err := c.Ask(&Query{key}, deadline)
	if err != nil {
		return ErrNotDone
	}
	c.used = c.rules.NextNumber(answer.(*Found).Version.Number, c.used)
	_, err = c.Ask(&Propagate{key, Version{c.rules.NewTimestamp(c.used, c.writer), value}}, deadline)
	return err
}

// Do carries out a [history.Read] or a [history.Write].
func (c *Client) Do(in history.Input) (history.Output, error) {
	if in.F == history.Write {
		return history.Output{}, c.Write(in.Key, in.Value)
	}
	version, err := c.Read(in.Key)
	return history.Output{Value: version.Value, Found: version.written()}, err
}
