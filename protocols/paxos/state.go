package paxos

import "seedbed.example/sim"

// State implements [sim.Stated]. It describes the decree that the server handled
// last. Ballots are compared between servers.
func (n *Node) State() sim.State {
	d := n.latest
	if d == nil {
		return sim.State{}
	}
	own := 1 + uint64(d.phase)
	for _, is := range [...]bool{d.chosen, d.accepted.exists(), d.promised != d.accepted.Ballot, d.own != nil, len(d.clients) > 0} {
		own <<= 1
		if is {
			own |= 1
		}
	}
	number := func(b Ballot) uint64 { return b.Round<<8 | uint64(b.Proposer) }
	return sim.State{Own: own, Compared: [...]uint64{number(d.promised), number(d.accepted.Ballot), uint64(len(n.decrees))}}
}
