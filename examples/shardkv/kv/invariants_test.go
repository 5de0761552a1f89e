package kv

import (
	"example.com/shardkv/paxos"
	"seedbed.example/invariant"
	"seedbed.example/sim"
)

func declareInvariants(w *sim.World, t Topology, leases bool) {
	for g := 1; g <= len(t.Groups); g++ {
		paxos.Invariants(invariant.Inside(w, func(s *Server) *paxos.Replica { return s.paxos }, t.Groups[g]...))
	}
	paxos.Invariants(invariant.Inside(w, func(c *Controller) *paxos.Replica { return c.paxos }))
	if !leases {
		invariant.RoundTrip(w, len(t.Groups[1])/2+1)
	}
	invariant.GrowsWhileUp(invariant.Of[*Server](w), "a session never goes back", func(s *Server, say func([2]uint64, uint64)) {
		for i := range s.state.Shards {
			for client, session := range s.state.Shards[i].Sessions {
				say([2]uint64{uint64(i), uint64(client)}, session.Seq)
			}
		}
	})
}
