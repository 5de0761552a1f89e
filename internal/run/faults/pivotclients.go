package faults

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
)

// This file has what the reaction "pivot", which reactpivot.go explains, does with clients. A period is over in milliseconds,
// so an operation at a random time would hardly ever meet one. The clients therefore rest, and the reaction wakes them with a
// [Cue] when a new quorum needs work, and when they could read stale data.
//
// In a shielded period, only the clients that were woken for such a read can reach the outsiders. A write that is stuck in a
// deposed leader would block its reads, and so hide that they are stale.

// pivotClients is what the reaction remembers of clients. Its slices are indexed by the IDs of clients, and grow as needed.
type pivotClients struct {
	lastServer []sim.NodeID // to which a client has last sent a message
	lastCued   []int        // the last of its operations that has got a cue
}

// observeRequest is called for each message of a client to a server.
func (s *pivoting) observeRequest(src *source, p *engine.Operation) {
	client := sim.NodeID(p.Peer)
	for len(s.clients.lastServer) <= p.Peer {
		s.clients.lastServer = append(s.clients.lastServer, 0)
	}
	s.clients.lastServer[client] = src.Node
	if !s.outside[src.Node] || !s.shielded || has(s.probes, client) || p.Fate != (simnet.Fate{}) {
		return
	}
	s.holdRequest(src, p)
	if !has(s.turnedAway, client) {
		s.turnedAway = append(s.turnedAway, client)
	}
	if s.mayEnd(p.Now) && s.chance(evenOdds) { // so that the request may find a new leader
		s.switchQuorum(p, quorumSwitch{})
	}
}

// retryTurnedAway wakes the clients whose operations have failed at an outsider, while the period waits for an operation.
// Otherwise those that don't retry by themselves would rest until the deposed leader has stepped down.
func (s *pivoting) retryTurnedAway(now time.Duration) {
	if !s.awaitsOperation {
		return
	}
	for _, client := range s.turnedAway {
		s.cue(client, now, false)
	}
}

// cueSomeClients gives a new quorum something to do.
func (s *pivoting) cueSomeClients(at time.Duration) {
	for _, client := range s.in.world.Clients() {
		if s.chance(wakeClientAtSwitch) {
			s.cue(client, at, false)
		}
	}
}

// sendProbes is called when a server completes an operation. It wakes the idle clients that have last turned to another
// member, since they will go there again, and that member may be out of date. The first one reads what has just been changed.
func (s *pivoting) sendProbes(server sim.NodeID, p *engine.Operation) {
	at, read := p.Now+roundTrips/2, true
	for number, asked := range s.clients.lastServer {
		client := sim.NodeID(number)
		if asked == server || number == p.Peer || !has(s.members.servers, asked) {
			continue
		}
		woken := s.cue(client, at, read)
		if !woken {
			continue
		}
		s.probes = append(s.probes, client)
		if s.outside[asked] {
			s.probesEnd = at + 2*roundTrips
		}
		at, read = at+roundTrips/2, false
	}
}

// cue wakes a client of the workload. It reports false if that is busy, or is being woken already.
func (s *pivoting) cue(client sim.NodeID, at time.Duration, read bool) bool {
	w := s.in.world
	operation := w.AwaitedOperation(client)
	for len(s.clients.lastCued) <= int(client) {
		s.clients.lastCued = append(s.clients.lastCued, 0)
	}
	if operation <= s.clients.lastCued[client] {
		return false
	}
	s.clients.lastCued[client] = operation
	cue := Cue{Client: w.Name(client), Operation: operation, Read: read}
	cue.prepare(s.in)
	s.strikeAt(Entry{soon(at), time.Microsecond, cue})
	return true
}
