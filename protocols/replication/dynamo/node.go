package dynamo

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
)

// Options configures nodes and clients. Zero fields mean the defaults.
type Options struct {
	Nodes   []sim.NodeID // all nodes
	N, R, W int          // home nodes of a key, and the sizes of quorums; default 3, 2, 2

	// Strict means that only home nodes count towards quorums. Otherwise any nodes do: the
	// quorums are sloppy.
	Strict bool
	// LastWriterWins keeps the version with the greatest timestamp. Otherwise concurrent
	// ones are kept as siblings.
	LastWriterWins bool

	Patience time.Duration // after which fallbacks are asked for home nodes without an answer; default 10 ms
	Timeout  time.Duration // of an operation at its coordinator; default 1 s
	Exchange time.Duration // interval of exchanges and handoffs; default 50 ms
	Compact  int           // number of outdated records at which the log is compacted; default 100

	Rules      *Rules      // default: Correct()
	Invariants *Invariants // default: none
}

func (o Options) withDefaults() Options {
	o.N = min(cmp.Or(o.N, 3), len(o.Nodes))
	o.R, o.W = min(cmp.Or(o.R, 2), o.N), min(cmp.Or(o.W, 2), o.N)
	o.Patience = cmp.Or(o.Patience, 10*time.Millisecond)
	o.Timeout = cmp.Or(o.Timeout, time.Second)
	o.Exchange = cmp.Or(o.Exchange, 50*time.Millisecond)
	o.Compact = cmp.Or(o.Compact, 100)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// Overlap reports whether every read sees all writes that were acknowledged before: home
// nodes answer, and R + W > N.
func (o Options) Overlap() bool {
	o = o.withDefaults()
	return o.Strict && tally.Overlap(o.R, o.W, o.N)
}

// A Node stores objects and coordinates operations.
type Node struct {
	options Options
	rules   *Rules
	ring    ring
	env     sim.Env
	data    *store
	heard   bool   // env keeps what is logged
	latest  string // the key that was last stored

	operations map[uint64]*operation
	started    uint64 // operations since the node has started

	exchange sim.Timer
	peer     int // index of the node to which the last offer was sent
}

// New returns a node.
func New(options Options) *Node {
	options = options.withDefaults()
	return &Node{
		options: options, rules: options.Rules, ring: newRing(options.Nodes, options.N),
		operations: make(map[uint64]*operation),
	}
}

// Start implements [sim.Node].
func (n *Node) Start(env sim.Env) {
	narrate.Attach(env, n.sketch)
	n.env = env
	n.heard = !narrate.DiscardsLog(env)
	n.data = openStore(env, env.ID())
	n.peer = slices.Index(n.options.Nodes, env.ID())
	n.exchange = env.NewTimer(n.onExchange)
	n.exchange.Reset(n.options.Exchange)
	n.publishRole()
}

// Receive implements [sim.Node].
func (n *Node) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Get:
		n.get(from, m)
	case *Put:
		n.put(from, m)
	case *Fetch:
		n.env.Send(from, &Fetched{m.Operation, n.object(m.Key)})
	case *Fetched:
		n.fetched(from, m)
	case *Store:
		n.merge(place{m.Hint, m.Key}, m.Object)
		if m.Operation != (OperationID{}) {
			n.env.Point(objectStored)
			n.env.Send(from, &Stored{m.Operation})
		}
	case *Stored:
		n.stored(from, m)
	case *Handoff:
		n.merge(place{key: m.Key}, m.Object)
		n.env.Send(from, &HandoffDone{m.Key, m.Object.Context.Clock})
	case *HandoffDone:
		n.handoffDone(from, m)
	case *Offer:
		n.offer(from, m)
	case *Want:
		for _, key := range m.Keys {
			n.env.Send(from, &Store{Key: key, Object: n.object(key)})
		}
	}
}

// object returns what the node knows about a key. If it is not a home node of the key, it
// only has hints.
func (n *Node) object(key string) Object {
	if n.ring.isHome(n.env.ID(), key) {
		o := n.data.get(place{key: key})
		o.Context = o.Context.join(n.data.known)
		return o
	}
	var o Object
	homes, _ := n.ring.preference(key)
	for _, home := range homes {
		o = n.reconcile(o.merge(n.data.get(place{home, key})))
	}
	return o
}

// reconcile resolves conflicts: it keeps siblings for the client, or the last version.
func (n *Node) reconcile(o Object) Object {
	if n.options.LastWriterWins {
		return o.latest()
	}
	return o
}

// merge merges an object into the one at a place, unless the node knows all of it.
func (n *Node) merge(at place, o Object) {
	had := n.data.get(at)
	if at.hint == 0 {
		had = n.object(at.key)
	}
	merged := n.reconcile(had.merge(o))
	if !had.Context.Clock.covers(o.Context.Clock) || len(merged.Versions) != len(had.Versions) {
		n.store(at, merged, 0, 0)
	}
}

// store makes an object durable. A disk error stops the node.
func (n *Node) store(at place, o Object, client sim.NodeID, number uint64) {
	n.latest = at.key
	_, known := n.data.find(at)
	n.data.put(at, o, client, number)
	n.data.compact(n.options.Compact)
	if !n.options.LastWriterWins {
		n.env.Sometimes("a key has siblings", len(o.values()) > 1)
	}
	if at.hint != 0 && !known {
		n.publishRole()
	}
	if n.options.Invariants != nil {
		n.options.Invariants.onStored(n.env.ID(), at.key, o)
	}
}

// Values returns the values of a key, as this node would return them without asking
// others.
func (n *Node) Values(key string) []string { return n.object(key).values() }

// Keys returns the keys that this node stores, sorted.
func (n *Node) Keys() []string {
	var keys []string
	for _, e := range n.data.entries {
		if e.hint == 0 && !e.deleted() {
			keys = append(keys, e.key)
		}
	}
	return keys
}

// hintsFor returns the nodes for which this one keeps hints, and how many there are.
func (n *Node) hintsFor() (homes []sim.NodeID, hints int) {
	for _, e := range n.data.entries {
		if e.hint == 0 {
			continue
		}
		hints++
		if len(homes) == 0 || homes[len(homes)-1] != e.hint {
			homes = append(homes, e.hint)
		}
	}
	return homes, hints
}

// publishRole publishes for which nodes this one keeps hints.
func (n *Node) publishRole() {
	homes, _ := n.hintsFor()
	if len(homes) == 0 {
		n.env.Role("")
		return
	}
	names := make([]string, len(homes))
	for i, home := range homes {
		names[i] = fmt.Sprintf("node %v", home)
	}
	n.env.Role("fallback for %s", strings.Join(names, " and "))
}
