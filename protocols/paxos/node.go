package paxos

import (
	"cmp"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/backoff"
	"seedbed.example/protocols/internal/batch"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Options configures a server. Zero fields mean the defaults.
type Options struct {
	Servers []sim.NodeID // all servers: each is proposer, acceptor and learner

	// Retry is the first delay before a proposer repeats an unanswered request,
	// or begins a new ballot after it was preempted. Delays grow up to 16 times
	// that. The default is 20 ms.
	Retry time.Duration
	// CatchUp is the minimum time after which an acceptor that has accepted a
	// proposal asks for the chosen value. The default is 100 ms.
	CatchUp time.Duration

	Rules    *Rules   // default: Correct()
	Observer Observer // default: none
}

func (o Options) withDefaults() Options {
	o.Retry = cmp.Or(o.Retry, 20*time.Millisecond)
	o.CatchUp = cmp.Or(o.CatchUp, 100*time.Millisecond)
	o.Rules = cmp.Or(o.Rules, Correct())
	if o.Observer == nil {
		o.Observer = noObserver{}
	}
	return o
}

// A Node is a server: a proposer, acceptor and learner for every decree.
type Node struct {
	options  Options
	rules    *Rules
	observer Observer
	env      sim.Env
	id       sim.NodeID
	heard    bool           // env keeps what is logged
	jitter   *choice.Stream // for CatchUp
	log      *stable.Log
	record   []byte // scratch

	decrees map[string]*decree
	latest  *decree // the decree of the last message

	promises batch.Of[Promise]
}

// A decree is the state of one instance of the protocol.
type decree struct {
	name string
	durable

	// As a proposer.
	phase        phase
	ballot       Ballot           // the last one begun
	highestRound uint64           // the highest round in a Nack
	own          *string          // proposed by a client of this server; nil if there is none
	reported     []Proposal       // by the promises of this ballot, in the order of their arrival
	value        string           // proposed in this ballot
	request      sim.Message      // of this phase
	answers      tally.Set        // to it
	retries      *backoff.Backoff // nil until it is needed, like duels
	duels        *backoff.Backoff
	timer        sim.Timer

	// As a learner.
	chosen      bool
	chosenValue string
	reply       *Reply // with chosenValue, like news
	news        *Chosen
	clients     []client
}

// durable is the state that must survive a crash (§2.5).
type durable struct {
	round    uint64 // the last one that this proposer has used
	promised Ballot // the highest one that this acceptor has promised
	accepted Proposal
}

// A client waits for the chosen value.
type client struct {
	address   sim.NodeID
	lastRound uint64 // of this server, when the request arrived
}

type phase uint8

const (
	idle phase = iota
	preparing
	accepting
	waiting // before the next ballot, because another proposer has a higher one
)

func (p phase) String() string {
	return [...]string{"idle", "preparing", "accepting", "waiting"}[p]
}

// New returns a server.
func New(options Options) *Node {
	options = options.withDefaults()
	return &Node{options: options, rules: options.Rules, observer: options.Observer}
}

// Start implements [sim.Node].
func (n *Node) Start(env sim.Env) {
	narrate.Attach(env, n.sketch)
	n.env, n.id = env, env.ID()
	n.heard = !narrate.DiscardsLog(env)
	n.jitter = env.Rand("catch up")
	n.decrees = make(map[string]*decree)
	n.recover()
}

// decree returns the state of a decree, and creates it if necessary.
func (n *Node) decree(name string) *decree {
	d := n.decrees[name]
	if d == nil {
		d = &decree{name: name}
		d.timer = n.env.NewTimer(func() { n.timeout(d) })
		n.decrees[name] = d
	}
	n.latest = d
	return d
}

func (n *Node) backoff(of string) *backoff.Backoff {
	return backoff.New(n.env.Rand(of), n.options.Retry, 16*n.options.Retry)
}

// timeout repeats the request of a ballot, or begins a new ballot.
func (n *Node) timeout(d *decree) {
	switch d.phase {
	case preparing, accepting:
		n.ask(d)
	case idle:
		n.env.Log("has not learned the value of %s, and asks for it", d.name)
		n.begin(d)
	default:
		n.begin(d)
	}
}

// Receive implements [sim.Node].
func (n *Node) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Propose:
		n.propose(from, m)
	case *Read:
		n.read(from, m)
	case *Prepare:
		n.prepare(from, m)
	case *Promise:
		n.promise(from, m)
	case *Accept:
		n.accept(from, m)
	case *Accepted:
		n.accepted(from, m)
	case *Nack:
		n.nack(m)
	case *Chosen:
		n.learn(n.decree(m.Decree), m.Value)
	}
}

// propose handles a client's value. This server proposes the first one that it
// receives, unless another value has already been accepted.
func (n *Node) propose(from sim.NodeID, m *Propose) {
	d := n.decree(m.Decree)
	if d.own == nil {
		d.own = &m.Value
	}
	n.await(d, client{address: from})
}

// read handles a client's read. It is like a proposal without a value.
func (n *Node) read(from sim.NodeID, m *Read) {
	d := n.decree(m.Decree)
	n.await(d, client{address: from, lastRound: d.round})
}

// await answers a client if the value is known. Otherwise the client waits, and
// a ballot begins unless one is in progress.
func (n *Node) await(d *decree, c client) {
	if d.chosen {
		n.env.Send(c.address, d.reply)
		return
	}
	d.clients = append(d.clients, c)
	if d.phase == idle {
		n.begin(d)
	}
}
