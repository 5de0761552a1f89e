package raft

import (
	"testing"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A rig is a cluster with one real server, number 1. Fake servers receive its messages and
// answer as the test says. Messages and disk operations take no time.
type rig struct {
	*cluster
	t     testing.TB
	fakes []*fake // by number
}

// A fake takes the place of a server, or of a client.
type fake struct {
	env   sim.Env
	heard []sim.Message
}

func (p *fake) Start(env sim.Env)                   { p.env = env }
func (p *fake) Receive(_ sim.NodeID, m sim.Message) { p.heard = append(p.heard, m) }

// newRig returns a rig with this number of servers. The log of server 1 has entries of
// these terms, and its currentTerm is the last of them.
func newRig(t testing.TB, servers int, options func(*Options), terms ...uint64) *rig {
	t.Helper()
	return newRigIn(t, sim.NewWorld(sim.Options{}), servers, options, terms...)
}

func newRigIn(t testing.TB, w *sim.World, servers int, options func(*Options), terms ...uint64) *rig {
	t.Helper()
	r := &rig{cluster: &cluster{Cluster: &protocoltest.Cluster{World: w}}, t: t, fakes: make([]*fake, servers+1)}
	for i := range servers {
		r.Servers = append(r.Servers, sim.NodeID(i+1))
	}
	o := Options{Voters: r.Servers, Machine: newWords}
	if options != nil {
		options(&o)
	}
	r.AddNode("node 1", func() sim.Node { return New(o) })
	for id := 2; id <= servers; id++ {
		r.fakes[id] = &fake{}
		r.AddNode("fake", func() sim.Node { return r.fakes[id] })
	}
	if len(terms) > 0 {
		if err := r.writeLog(1, terms[len(terms)-1], terms...); err != nil {
			t.Fatal(err)
		}
	}
	r.RunFor(0)
	return r
}

func (r *rig) node() *Node { return r.server(1) }

// say sends m from a fake, and returns the messages that the fake has received since the
// last call.
func (r *rig) say(from sim.NodeID, m sim.Message) []sim.Message {
	r.fakes[from].env.Send(1, m)
	r.RunFor(0)
	return r.heard(from)
}

// heard returns the messages that a fake has received since the last call.
func (r *rig) heard(id sim.NodeID) []sim.Message {
	heard := r.fakes[id].heard
	r.fakes[id].heard = nil
	return heard
}

// answer returns the only message received, which must be of this type.
func answer[M any](t testing.TB, heard []sim.Message) M {
	t.Helper()
	if len(heard) == 1 {
		if m, ok := heard[0].(M); ok {
			return m
		}
	}
	var none M
	t.Fatalf("heard %v, want one %T", heard, none)
	return none
}

// expire lets the server's election timeout pass.
func (r *rig) expire() { r.RunFor(2 * r.node().options.ElectionTimeout) }

// lead makes the server the leader of the next term, and discards the messages about it.
func (r *rig) lead() (term uint64) {
	r.t.Helper()
	r.expire()
	term = r.node().currentTerm + 1
	for _, id := range r.Servers[1:] {
		r.say(id, &PreVoteReply{Term: term, VoteGranted: true})
	}
	for _, id := range r.Servers[1:] {
		r.say(id, &RequestVoteReply{Term: term, VoteGranted: true})
	}
	expect(r.t, "role", r.node().role, leader)
	for _, id := range r.Servers[1:] {
		r.heard(id)
	}
	return term
}

// terms returns the terms of the server's log.
func (r *rig) terms() (terms []uint64) {
	for _, e := range r.node().log.Entries() {
		terms = append(terms, e.Term)
	}
	return terms
}

// restart crashes the server and starts it again.
func (r *rig) restart() {
	r.Crash(1)
	r.Restart(1)
	r.RunFor(0)
}

// entries returns entries of these terms, starting at index.
func entries(index uint64, terms ...uint64) []Entry {
	var all []Entry
	for i, term := range terms {
		all = append(all, Entry{Index: index + uint64(i), Term: term})
	}
	return all
}
