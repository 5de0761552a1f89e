package paxos

import (
	"cmp"
	"fmt"

	"seedbed.example/sim"
)

// A Ballot is the number of a proposal (§2.2). It includes the proposer, so
// that two proposers never use the same one. The zero Ballot is lower than all
// others.
type Ballot struct {
	Round    uint64
	Proposer sim.NodeID
}

// compare compares ballots by round, and then by proposer. It returns what
// [cmp.Compare] does.
func (b Ballot) compare(other Ballot) int {
	return cmp.Or(cmp.Compare(b.Round, other.Round), cmp.Compare(b.Proposer, other.Proposer))
}

// String returns the round and the proposer: "3.1".
func (b Ballot) String() string { return fmt.Sprintf("%d.%v", b.Round, b.Proposer) }

// A Proposal is a value with the ballot in which it is proposed. The zero
// Proposal stands for none.
type Proposal struct {
	Ballot Ballot
	Value  string
}

// exists reports whether p is a proposal.
func (p Proposal) exists() bool { return p.Ballot != Ballot{} }

// Messages between servers (§2.2, §2.3). Each is about one decree. Messages are
// sent by pointer and must not be changed afterwards.
type (
	// Prepare asks an acceptor to accept no more proposals of lower ballots, and
	// to report the proposal that it has accepted (phase 1a).
	Prepare struct {
		Decree string
		Ballot Ballot
	}
	// Promise answers a Prepare (phase 1b).
	Promise struct {
		Decree   string
		Ballot   Ballot   // of the Prepare
		Accepted Proposal // with the highest ballot that the acceptor has accepted
	}
	// Accept asks an acceptor to accept a proposal (phase 2a).
	Accept struct {
		Decree string
		Ballot Ballot
		Value  string
	}
	// Accepted says that the acceptor has accepted the proposal (phase 2b).
	Accepted struct {
		Decree string
		Ballot Ballot
	}
	// Nack rejects a Prepare or an Accept because the acceptor has promised a
	// higher ballot. The proposer abandons its ballot (§2.2, end).
	Nack struct {
		Decree   string
		Ballot   Ballot
		Promised Ballot
	}
	// Chosen reports the chosen value. The first server to learn it sends it to
	// all others, and every server that knows it answers a Prepare or an Accept
	// with it (§2.3).
	Chosen struct {
		Decree string
		Value  string
	}
)

// Messages between clients and servers.
type (
	// Propose offers a value, and asks for the chosen one.
	Propose struct {
		Decree string
		Value  string
	}
	// Read asks for the chosen value, if there is one.
	Read struct {
		Decree string
	}
	// Reply answers a Propose or a Read.
	Reply struct {
		Chosen bool   // false only for a Read: no value was chosen when it was sent
		Value  string // the chosen value, which may be another client's
	}
)

// String returns a text that follows the acceptor's name.
func (p Proposal) String() string {
	if !p.exists() {
		return "accepted nothing"
	}
	return fmt.Sprintf("accepted %q in %v", p.Value, p.Ballot)
}

// The String methods of messages are for traces.

func (m *Prepare) String() string { return fmt.Sprintf("ballot %v for %s", m.Ballot, m.Decree) }

func (m *Promise) String() string {
	return fmt.Sprintf("ballot %v for %s, has %v", m.Ballot, m.Decree, m.Accepted)
}

func (m *Accept) String() string {
	return fmt.Sprintf("%s = %q in ballot %v", m.Decree, m.Value, m.Ballot)
}

func (m *Accepted) String() string { return fmt.Sprintf("ballot %v for %s", m.Ballot, m.Decree) }

func (m *Nack) String() string {
	return fmt.Sprintf("ballot %v for %s, has promised %v", m.Ballot, m.Decree, m.Promised)
}

func (m *Chosen) String() string { return fmt.Sprintf("%s = %q", m.Decree, m.Value) }

func (m *Propose) String() string { return fmt.Sprintf("%s = %q", m.Decree, m.Value) }

func (m *Read) String() string { return m.Decree }

func (m *Reply) String() string {
	if !m.Chosen {
		return "no value is chosen"
	}
	return fmt.Sprintf("%q is chosen", m.Value)
}
