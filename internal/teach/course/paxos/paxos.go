// Package paxos is a lesson: proposers that agree on one value, with the help of acceptors.
package paxos

import (
	"time"

	"seedbed.example/sim"
)

// An Acceptor accepts proposals. A value is chosen when most acceptors have accepted it in the same ballot.
type Acceptor struct {
	env   sim.Env
	state state
}

// state is what an acceptor must not forget.
type state struct {
	Promised int // it accepts nothing from lower ballots
	Accepted proposal
}

// Start is called when the acceptor starts, and again after each crash.
func (a *Acceptor) Start(env sim.Env) {
	a.env = env
	load(env, &a.state)
}

// Receive is called for each message. A request from a ballot that is too low gets no answer.
func (a *Acceptor) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case prepare:
		if m.Ballot >= a.state.Promised {
			a.state.Promised = m.Ballot
			save(a.env, a.state)
			a.env.Send(from, promise{m.Ballot, a.state.Accepted})
		}
	case accept:
		if m.Proposal.Ballot >= a.state.Promised {
			a.state = state{Promised: m.Proposal.Ballot, Accepted: m.Proposal}
			save(a.env, a.state)
			a.env.Send(from, accepted{m.Proposal.Ballot})
		}
	}
}

// A Proposer proposes values.
type Proposer struct {
	Process   *sim.Process
	Number    int // from 1 to 9, different for each proposer, so that their ballots can differ
	Acceptors []sim.NodeID
	round     int
}

// Propose proposes a value, and returns the value that is chosen. It can be that of another proposer.
func (p *Proposer) Propose(value string) string {
	for {
		p.round++
		ballot := 10*p.round + p.Number // no other proposer has this one
		if promises := p.ask(prepare{ballot}); promises != nil {
			value := choose(value, promises)
			if p.ask(accept{proposal{ballot, value}}) != nil {
				return value
			}
		}
		p.Process.Sleep(p.Process.Rand("wait").Between(0, 100*time.Millisecond)) // so that another proposer can finish
	}
}

// choose returns the value to propose after these promises. A value that may have been chosen is that of the highest ballot among them.
func choose(own string, promises []sim.Message) string {
	last := proposal{Value: own}
	for _, m := range promises {
		if accepted := m.(promise).Accepted; accepted.Ballot > last.Ballot {
			last = accepted
		}
	}
	return last.Value
}
