package paxos

import "seedbed.example/protocols/tally"

// Rules are the decisions on which the safety of Paxos rests. The rest of the
// package is mechanism. A planted mistake replaces one rule.
type Rules struct {
	// Majority returns the size of a majority of n acceptors. A proposer needs
	// promises from a majority to propose a value, and a value that a majority
	// has accepted is chosen. Any two majorities have an acceptor in common (§2.1).
	Majority func(n int) int

	// MayPromise reports whether an acceptor answers a Prepare with a promise:
	// unless it has promised a higher ballot. It answers a repeated Prepare
	// again, because the first promise may have been lost (§2.2, phase 1b).
	MayPromise func(ballot, promised Ballot) bool

	// MayAccept reports whether an acceptor accepts a proposal: unless it has
	// promised a higher ballot (§2.2, P1a).
	MayAccept func(ballot, promised Ballot) bool

	// PromiseAfterAccept returns the ballot that an acceptor has promised once
	// it has accepted a proposal: the proposal's ballot. It may not have
	// received the Prepare of that ballot. If it kept a lower promise, a
	// delayed proposal could replace the one that it has accepted.
	PromiseAfterAccept func(ballot, promised Ballot) Ballot

	// AcceptedBallot returns the ballot of the accepted proposal after an
	// acceptor has promised another ballot: it stays the same. A promise does
	// not make an accepted proposal newer (§2.2, phase 1b).
	AcceptedBallot func(accepted, promised Ballot) Ballot

	// SyncBeforePromise makes a promise durable before it is sent. Otherwise an
	// acceptor forgets it in a crash (§2.5).
	SyncBeforePromise bool

	// SyncBeforeAccepted makes an accepted proposal durable before the acceptor
	// says that it has accepted it. Otherwise a crash can erase a chosen value
	// (§2.5).
	SyncBeforeAccepted bool

	// RoundAfterRestart returns the last round that a restarted proposer may
	// have used, given the one on its disk. Its next ballot is higher, since
	// each ballot may be used for one value only (§2.5).
	RoundAfterRestart func(durable uint64) uint64

	// Value returns the value to propose. The argument reported has the accepted
	// proposals that a majority reported, in the order in which the promises
	// arrived. The value is that of the highest ballot among them. Only if there
	// are none does the proposer use its own value, which is then not nil (P2c).
	Value func(own *string, reported []Proposal) string

	// MayAnswerNone reports whether a ballot of that round, whose promises
	// report no proposal, proves to a reader that no value was chosen when it
	// asked. The argument last is the server's last round at that time. The
	// ballot must have begun later: a promise from before the read says nothing
	// about values chosen since.
	MayAnswerNone func(round, last uint64) bool
}

// Correct returns the rules of the paper.
func Correct() *Rules {
	return &Rules{
		Majority:           tally.Majority,
		MayPromise:         func(ballot, promised Ballot) bool { return ballot.compare(promised) >= 0 },
		MayAccept:          func(ballot, promised Ballot) bool { return ballot.compare(promised) >= 0 },
		PromiseAfterAccept: func(ballot, _ Ballot) Ballot { return ballot },
		AcceptedBallot:     func(accepted, _ Ballot) Ballot { return accepted },
		SyncBeforePromise:  true,
		SyncBeforeAccepted: true,
		RoundAfterRestart:  func(durable uint64) uint64 { return durable },
		Value:              valueOfHighest,
		MayAnswerNone:      func(round, last uint64) bool { return round > last },
	}
}

func valueOfHighest(own *string, reported []Proposal) string {
	var highest Proposal
	for _, p := range reported {
		if p.Ballot.compare(highest.Ballot) > 0 {
			highest = p
		}
	}
	if highest.exists() {
		return highest.Value
	}
	return *own
}
