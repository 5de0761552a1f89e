package kv

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"example.com/shardkv/paxos"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

// A schedule is a script for one group, whose servers have the addresses 1 to n.
type schedule struct {
	*sim.Script
	clients int // so far
}

// play plays a schedule with n copies of a server. It fails the test if two commands are applied at one slot. The world has
// no invariants, so a schedule fails only if it does harm.
func play(t *testing.T, n int, server Server, steps func(s *schedule)) {
	t.Helper()
	world := func(w *sim.World) scenarios.Setup {
		log := scenarios.NewReplicas(w, "the log")
		var members []sim.NodeID
		for i := range n {
			members = append(members, sim.NodeID(i+1))
		}
		for _, id := range members {
			name := fmt.Sprint("a", int(id))
			w.AddNode(name, func() sim.Node {
				s := server
				s.Topology = Topology{Groups: map[int][]sim.NodeID{s.Group: members}}
				s.Hooks = hooks(log, name)
				return &s
			})
		}
		return scenarios.Setup{MayExit: members} // a server halts if its log is corrupt
	}
	simtest.Play(t, world, func(s *sim.Script) { steps(&schedule{Script: s}) })
}

// replica returns the state of a server, which must be up.
func (s *schedule) replica(id sim.NodeID) *paxos.Replica { return s.World().Node(id).(*Server).paxos }

// haveApplied returns the condition that all these servers have applied a slot.
func (s *schedule) haveApplied(slot uint64, ids ...sim.NodeID) func() bool {
	return func() bool {
		return !slices.ContainsFunc(ids, func(id sim.NodeID) bool { return s.replica(id).Chosen() < slot })
	}
}

// reboot crashes a server, which loses what it has not synced, and starts it again.
func (s *schedule) reboot(id sim.NodeID) {
	s.Crash(id)
	s.Restart(id)
}

// campaign lets a server ask others for their promises. It learns no chosen entries from them.
func (s *schedule) campaign(id sim.NodeID, voters ...sim.NodeID) {
	s.Fire(id, "campaign")
	s.Drop(sim.Sent[paxos.Fetch](id, 0).Newest())
	s.Fire(id, "flush")
	for _, voter := range voters {
		s.Deliver(sim.Sent[paxos.Prepare](id, voter).Newest())
	}
}

// elect makes the first server the leader, with the promises of the others. Its first Accepts still wait.
func (s *schedule) elect(ids ...sim.NodeID) {
	s.campaign(ids[0], ids[1:]...)
	s.Among(ids...).Until("the candidate leads", s.replica(ids[0]).Leads)
}

// lead elects the first server, and goes on until all of them have applied a slot that it has proposed.
func (s *schedule) lead(ids ...sim.NodeID) {
	s.elect(ids...)
	next := s.replica(ids[0]).Chosen() + 1
	s.Among(ids...).Until("all follow the leader", s.haveApplied(next, ids...))
}

// send delivers a message that comes from outside the group.
func (s *schedule) send(to sim.NodeID, m sim.Message) {
	s.clients++
	sender := s.Go(fmt.Sprint("sender ", s.clients), func(p *sim.Process) { p.Send(to, m) })
	s.Deliver(sim.Sent[any](sender, to))
}

// A call is the request of a client, and its answer so far.
type call struct {
	client sim.NodeID
	done   bool // a server has carried it out
	value  string
}

// ask delivers a request of a new client for the key x.
func (s *schedule) ask(to sim.NodeID, f history.Function, value string) *call {
	s.clients++
	request := Request{Client: ClientID(s.clients), Seq: 1, F: f, Key: "x", Value: value}
	c := new(call)
	c.client = s.Go(fmt.Sprint("client ", s.clients), func(p *sim.Process) {
		m, err := p.Call(to, request, 10*time.Second)
		if err == nil {
			reply := m.(Reply)
			c.done, c.value = reply.Status == OK, reply.Out.Value
		}
	})
	s.Deliver(sim.Sent[Request](c.client, to))
	return c
}

// finish runs some servers until they have carried out a call.
func (s *schedule) finish(c *call, ids ...sim.NodeID) {
	s.Among(append(ids, c.client)...).Until("the client has its answer", func() bool { return c.done })
}

// write writes x through the first server, which leads, with the help of the others.
func (s *schedule) write(value string, ids ...sim.NodeID) {
	s.finish(s.ask(ids[0], history.Write, value), ids...)
}

// expectIfAnswered fails the test if a read has returned another value.
func (s *schedule) expectIfAnswered(read *call, want string) {
	s.Expect(fmt.Sprintf("the read returns %q (it has returned %q)", want, read.value), !read.done || read.value == want)
}
