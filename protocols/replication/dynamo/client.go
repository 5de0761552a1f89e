package dynamo

import (
	"maps"
	"slices"
	"strings"
	"time"

	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Client reads and writes on behalf of a process. It knows which nodes store a key and
// sends its requests to one of them, which coordinates the operation (section 6.4 of the
// paper).
//
// For each key it remembers the context of all answers. So a write replaces everything
// that the client has read, and what it has written itself.
type Client struct {
	Timeouts rpc.Timeouts // zero for the defaults

	process *sim.Process
	options Options
	ring    ring
	near    sim.NodeID // 0 if no node is preferred
	writes  uint64
	keys    map[string]*session
}

// A session is what a client has seen of a key, and its connection to the home nodes.
type session struct {
	*rpc.Client[*Answer]
	context Context
}

// NewClient returns a client of nodes with these options. It numbers its writes from 1, so
// a process that restarts needs a new address.
func NewClient(p *sim.Process, options Options) *Client {
	options = options.withDefaults()
	return &Client{process: p, options: options, ring: newRing(options.Nodes, options.N), keys: make(map[string]*session)}
}

func (c *Client) session(key string) *session {
	s := c.keys[key]
	if s == nil {
		homes, _ := c.ring.preference(key)
		s = &session{Client: rpc.NewClient[*Answer](c.process, homes, nil)}
		if c.Timeouts != (rpc.Timeouts{}) {
			s.Timeouts = c.Timeouts
		}
		s.Prefer(c.near)
		c.keys[key] = s
	}
	return s
}

// Prefer makes the client ask this node first for all keys that it stores, for example because
// it is near.
func (c *Client) Prefer(node sim.NodeID) {
	c.near = node
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		c.keys[key].Prefer(node)
	}
}

// Get returns the values of a key: none if there is no value, and several if clients have
// written at the same time.
func (c *Client) Get(key string) (siblings []string, err error) {
	s := c.session(key)
	return s.ask(&Get{key}, s.Begin())
}

// Put replaces the values that the client has seen. It returns the values after the
// write: those that it had not seen are still there.
func (c *Client) Put(key, value string) (siblings []string, err error) {
	return c.write(&Put{Key: key, Value: value})
}

// Delete removes the values that the client has seen, and returns those that are left.
func (c *Client) Delete(key string) (siblings []string, err error) {
	return c.write(&Put{Key: key, Delete: true})
}

// write sends a write to one coordinator only. A second one would take it for another
// write, and the value could come back after it was replaced.
func (c *Client) write(m *Put) (siblings []string, err error) {
	s := c.session(m.Key)
	c.writes++
	m.Number, m.Context = c.writes, s.context
	if c.options.Invariants != nil {
		c.options.Invariants.onWrites(c.process.ID(), m.Key)
	}
	s.Begin()
	siblings, err = s.ask(m, c.process.Elapsed()+1) // time for one try
	if err == nil && c.options.Invariants != nil {
		c.options.Invariants.onWrote(c.process.ID(), m.Key)
	}
	return siblings, err
}

func (s *session) ask(m sim.Message, deadline time.Duration) (siblings []string, err error) {
	answer, err := s.Ask(m, deadline)
	if err != nil {
		return nil, err
	}
	s.context = s.context.join(answer.Object.Context)
	return answer.Object.values(), nil
}

// Do carries out a [history.Read], [history.Write] or [history.Delete]. The answer has all
// siblings, separated by spaces.
func (c *Client) Do(in history.Input) (history.Output, error) {
	var siblings []string
	var err error
	switch in.F {
	case history.Write:
		siblings, err = c.Put(in.Key, in.Value)
	case history.Delete:
		siblings, err = c.Delete(in.Key)
	default:
		siblings, err = c.Get(in.Key)
	}
	return history.Output{Value: strings.Join(siblings, " "), Found: len(siblings) > 0}, err
}
