package raft

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// words is a state machine whose state is the list of all commands. Every command
// and query returns the whole list.
type words []string

func newWords() StateMachine { return &words{} }

func (w *words) Apply(command []byte) []byte {
	*w = append(*w, string(command))
	return w.Snapshot()
}
func (w *words) Query([]byte) []byte { return w.Snapshot() }
func (w *words) Snapshot() []byte    { return []byte(strings.Join(*w, " ")) }
func (w *words) Restore(snapshot []byte) error {
	*w = strings.Fields(string(snapshot))
	return nil
}

// A cluster is a simulation of servers with [Invariants].
type cluster struct {
	*protocoltest.Cluster
	session Propose // the last proposal
}

// newCluster returns a cluster whose servers have not started yet. Choices and
// options may be nil.
func newCluster(servers int, choices choice.Source, options func(*Options)) *cluster {
	return newClusterIn(sim.NewWorld(sim.Options{Choices: choices}), servers, options)
}

func newClusterIn(w *sim.World, servers int, options func(*Options)) *cluster {
	c := &cluster{Cluster: protocoltest.NewCluster(w, servers)}
	o := Options{
		Voters: c.Servers, Machine: newWords,
		Invariants: NewInvariants(func(property, message string) { c.Violate("invariants", property, "%s", message) }),
	}
	if options != nil {
		options(&o)
	}
	for _, id := range c.Servers {
		c.AddNode(fmt.Sprintf("node %v", id), func() sim.Node { return New(o) })
	}
	return c
}

// newLedCluster returns a cluster whose leader is server 1.
func newLedCluster(t testing.TB, servers int, options func(*Options)) *cluster {
	t.Helper()
	c := newCluster(servers, nil, options)
	c.RunFor(200 * time.Millisecond)
	expect(t, "leader", c.leader(), 1)
	return c
}

// server returns a server that is up.
func (c *cluster) server(id sim.NodeID) *Node { return c.Node(id).(*Node) }

// leader returns the leader of the latest term, or 0 if there is none.
func (c *cluster) leader() sim.NodeID {
	var latest uint64
	var leads sim.NodeID
	for _, id := range c.Servers {
		if n, up := c.Node(id).(*Node); up && n.role == leader && n.currentTerm > latest {
			latest, leads = n.currentTerm, id
		}
	}
	return leads
}

// writeLog writes entries of these terms to the log of a server that has not started.
func (c *cluster) writeLog(id sim.NodeID, term uint64, terms ...uint64) error {
	log, err := replog.Open(c.Disk(id), encodeTerm(term, 0))
	if err != nil {
		return err
	}
	for i, of := range terms {
		log.Append(Entry{Index: uint64(i + 1), Term: of})
	}
	return log.Sync()
}

// ask sends a client's request to a server and returns the reply, or nil if there is
// none within 100 ms.
func (c *cluster) ask(to sim.NodeID, m sim.Message) *Reply {
	reply, _ := c.Call(to, m).(*Reply)
	return reply
}

// open opens the session that propose uses.
func (c *cluster) open(to sim.NodeID) *Reply {
	reply := c.ask(to, &OpenSession{})
	if reply != nil {
		c.session = Propose{Session: reply.Session}
	}
	return reply
}

// propose appends a word to the state.
func (c *cluster) propose(to sim.NodeID, word string) *Reply {
	c.session.Sequence++
	c.session.Command = []byte(word)
	return c.repeat(to)
}

// repeat sends the last proposal again.
func (c *cluster) repeat(to sim.NodeID) *Reply {
	m := c.session
	return c.ask(to, &m)
}

// expectSafe fails if an invariant was violated, or if running servers have applied
// different commands.
func (c *cluster) expectSafe(t rapid.TB) {
	t.Helper()
	expect(t, "violations", c.Violations(), nil)
	longest := ""
	for _, id := range c.Servers {
		if n, up := c.Node(id).(*Node); up {
			state := string(n.machine.state.Snapshot())
			if len(state) > len(longest) {
				longest, state = state, longest
			}
			if !strings.HasPrefix(longest, state) {
				t.Errorf("servers have applied %q and %q", longest, state)
			}
		}
	}
}

func expect[T any](t rapid.TB, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
