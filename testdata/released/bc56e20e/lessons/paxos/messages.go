package paxos

import "fmt"

// A proposal is a value that is proposed in a ballot. Ballots have numbers from 1.
type proposal struct {
	Ballot int
	Value  string
}

// Messages between proposers and acceptors.
type (
	// prepare asks an acceptor to promise that it accepts nothing from a lower ballot any more.
	prepare struct{ Ballot int }
	// promise is the answer, with the proposal that the acceptor has accepted last.
	promise struct {
		Ballot   int
		Accepted proposal // its ballot is 0 if there is none
	}

	// accept asks an acceptor to accept a proposal.
	accept struct{ Proposal proposal }
	// accepted is the answer.
	accepted struct{ Ballot int }
)

// These methods are for reports.

func (p proposal) String() string {
	if p.Ballot == 0 {
		return "nothing"
	}
	return fmt.Sprintf("%q in ballot %d", p.Value, p.Ballot)
}
func (m prepare) String() string { return fmt.Sprint("ballot ", m.Ballot) }
func (m promise) String() string {
	return fmt.Sprintf("ballot %d, has accepted %v", m.Ballot, m.Accepted)
}
func (m accept) String() string   { return m.Proposal.String() }
func (m accepted) String() string { return fmt.Sprint("ballot ", m.Ballot) }
