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
	Accepted proposal
}

// Start is called when the acceptor starts, and again after each crash.
func (a *Acceptor) Start(env sim.Env) {
	a.env = env
	load(env, &a.state)
}

// Receive is called for each message.
func (a *Acceptor) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case accept:
		a.state.Accepted = m.Proposal
		save(a.env, a.state)
		a.env.Send(from, accepted{m.Proposal.Ballot})
	}
}

// A Proposer proposes values.
type Proposer struct {
	Process   *sim.Process
	Number    int // from 1 to 9, different for each proposer, so that their ballots can differ
	Acceptors []sim.NodeID
	ballot    int
}

// Propose proposes a value, and returns the value that is chosen.
func (p *Proposer) Propose(value string) string {
	for {
		p.ballot++
		if p.ask(accept{proposal{p.ballot, value}}) != nil {
			return value
		}
		p.Process.Sleep(p.Process.Rand("wait").Between(0, 100*time.Millisecond)) // so that another proposer can finish
	}
}
