package conduct_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// The world of these tests has two nodes. At its start, the asker sends two pings and sets a timer. The answerer answers
// each ping with a pong.
const (
	asker    = 1
	answerer = 2

	latency = time.Millisecond      // of each message
	timeout = 10 * time.Millisecond // of the asker's timer
)

type (
	ping struct{ N int }
	pong struct{ N int }
)

// A pair is such a world, with what its nodes have done.
type pair struct {
	*engine.World

	events []string // such as "ping 1 at 1ms"
	drawn  []uint64 // the answerer draws a number for each ping
}

// newPair returns a pair that has not run. It has a log of steps, unless list is nil.
func newPair(t *testing.T, options sim.Options, list *steplist.List) *pair {
	options.Record = true
	w := sim.NewWorld(options)
	t.Cleanup(w.Close)
	p := &pair{World: (*engine.World)(w)}
	if list != nil {
		conduct.Use(p.World, list)
	}
	w.Network().SetLatency(network.Constant(latency))
	w.AddNode("asker", func() sim.Node { return &node{pair: p} })
	w.AddNode("answerer", func() sim.Node { return &node{pair: p} })
	return p
}

type node struct {
	pair *pair
	env  sim.Env
}

func (n *node) Start(env sim.Env) {
	n.env = env
	if env.ID() == asker {
		env.Send(answerer, ping{1})
		env.Send(answerer, ping{2})
		env.After(timeout, n.expire)
	}
}

func (n *node) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case ping:
		n.note(fmt.Sprint("ping ", m.N))
		n.pair.drawn = append(n.pair.drawn, n.env.Rand("number").N(1000))
		n.env.Send(from, pong(m))
	case pong:
		n.note(fmt.Sprint("pong ", m.N))
	}
}

func (n *node) expire() { n.note("timeout") }

func (n *node) note(what string) {
	n.pair.events = append(n.pair.events, fmt.Sprint(what, " at ", n.pair.Now()))
}

// wantEvents checks all that the nodes have done so far.
func (p *pair) wantEvents(t *testing.T, want ...string) {
	t.Helper()
	if !slices.Equal(p.events, want) {
		t.Errorf("the nodes have handled\n\t%s\nwant\n\t%s", strings.Join(p.events, ", "), strings.Join(want, ", "))
	}
}

// within returns the limits of a setup that allows some faults, and any number of nodes to be down.
func within(freedoms steplist.Freedoms) conduct.Limits {
	return conduct.Limits{Freedoms: freedoms, Until: time.Second, MayBeDown: func([]engine.NodeID) bool { return true }}
}
