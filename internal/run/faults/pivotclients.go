package faults

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
)

// A scene is over in milliseconds, so an operation at a random time would hardly ever meet one. The reaction "pivot" wakes
// the clients when there is something to see.
//
// In a shielded scene, clients can't reach the outsiders until the quorum has completed an operation. A write that is stuck
// in a deposed leader would block its reads, and so hide that they are stale.

// observeRequest is called for each message of a client to a server.
func (s *pivoting) observeRequest(src *source, p *engine.Operation) {
	client := sim.NodeID(p.Peer)
	for len(s.askedBy) <= p.Peer {
		s.askedBy = append(s.askedBy, 0)
	}
	s.askedBy[client] = src.Node
	if !s.outside[src.Node] || !s.shielded || has(s.witnesses, client) || p.Fate != (simnet.Fate{}) {
		return
	}
	s.holdRequest(src, p)
	if !has(s.turnedAway, client) {
		s.turnedAway = append(s.turnedAway, client)
	}
	if s.mayEnd(p.Now) && s.chance(50) { // so that the request may find a new leader
		s.nextScene(p, sceneEnd{})
	}
}

// retryTurnedAway wakes the clients whose operations have failed at an outsider, while the scene waits for an operation.
// Otherwise those that don't retry by themselves would rest until the deposed leader has stepped down.
func (s *pivoting) retryTurnedAway(now time.Duration) {
	if !s.lasting {
		return
	}
	for _, client := range s.turnedAway {
		s.cue(client, now, false)
	}
}

// cueSomeClients gives a new quorum something to do.
func (s *pivoting) cueSomeClients(at time.Duration) {
	for _, client := range s.in.world.Clients() {
		if s.chance(40) {
			s.cue(client, at, false)
		}
	}
}

// callWitnesses is called when a server completes an operation. It wakes the idle clients that have last turned to another
// member, since they will go there again. The first one reads what has just been changed.
func (s *pivoting) callWitnesses(server sim.NodeID, p *engine.Operation) {
	at, read := p.Now+roundTrips/2, true
	for number, asked := range s.askedBy {
		client := sim.NodeID(number)
		if asked == server || number == p.Peer || !has(s.group, asked) {
			continue
		}
		woken := s.cue(client, at, read)
		if !woken {
			continue
		}
		s.witnesses = append(s.witnesses, client)
		if s.outside[asked] {
			s.notBefore = at + 2*roundTrips
		}
		at, read = at+roundTrips/2, false
	}
}

// cue wakes a client of the workload. It reports false if that is busy, or is being woken already.
func (s *pivoting) cue(client sim.NodeID, at time.Duration, read bool) bool {
	w := s.in.world
	operation := w.AwaitedOperation(client)
	for len(s.cued) <= int(client) {
		s.cued = append(s.cued, 0)
	}
	if operation <= s.cued[client] {
		return false
	}
	s.cued[client] = operation
	cue := Cue{Client: w.Name(client), Operation: operation, Read: read}
	cue.prepare(s.in)
	s.strikeAt(Entry{soon(at), time.Microsecond, cue})
	return true
}
