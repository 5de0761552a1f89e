package paxos

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "paxos.promiseNotDurable",
			Summary: "an acceptor sends a promise before it is durable: after a crash it accepts a proposal that it promised to reject",
			Source:  "Lamport, Paxos Made Simple, 2001, §2.5",
			FoundBy: []string{"invariants"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "crash"}, {Parameter: "nodes", Value: "3"}, {Parameter: "clients", Value: "2"}, {Parameter: "operations", Value: "30"}, {Parameter: "keys", Value: "9"}},
			Plant:   func(r *Rules) { r.SyncBeforePromise = false },
		},
		{
			ID:      "paxos.voteNotDurable",
			Summary: "an acceptor says that it has accepted a proposal before that is durable: a crash can erase a chosen value",
			Source:  "Lamport, Paxos Made Simple, 2001, §2.5",
			FoundBy: []string{"invariants", "linearizability"},
			Plant:   func(r *Rules) { r.SyncBeforeAccepted = false },
		},
		{
			ID:      "paxos.ownValueAfterPromise",
			Summary: "a proposer proposes its own value although a promise reports an accepted proposal: a second value can be chosen",
			Source:  "Lamport, Paxos Made Simple, 2001, §2.2, P2c",
			FoundBy: []string{"invariants"},
			Plant: func(r *Rules) {
				r.Value = func(own *string, reported []Proposal) string {
					if own != nil {
						return *own
					}
					return valueOfHighest(own, reported)
				}
			},
		},
		{
			ID:      "paxos.wrongBallotValue",
			Summary: "a proposer takes the value of the first accepted proposal that is reported, not the one with the highest ballot: a second value can be chosen",
			Source:  "Lamport, Paxos Made Simple, 2001, §2.2, P2c",
			FoundBy: []string{"invariants"},
			Plant: func(r *Rules) {
				r.Value = func(own *string, reported []Proposal) string {
					return valueOfHighest(own, reported[:min(1, len(reported))])
				}
			},
		},
		{
			ID:      "paxos.acceptNoCheck",
			Summary: "an acceptor accepts a proposal with a lower ballot than it has promised, and lowers its promise to it: a second value can be chosen",
			Source:  "Lamport, Paxos Made Simple, 2001, §2.2, P1a",
			FoundBy: []string{"invariants"},
			Plant:   func(r *Rules) { r.MayAccept = func(Ballot, Ballot) bool { return true } },
		},
		{
			ID:      "paxos.acceptKeepsPromise",
			Summary: "an acceptor does not raise its promise when it accepts a higher ballot: a delayed proposal with a lower ballot can replace the accepted one",
			Source:  "Brooker, brooker.co.za/blog/2021/11/16/paxos; apache/cassandra#1327",
			FoundBy: []string{"invariants"},
			Needs:   []mistake.Setting{{Parameter: "tuning", Value: "duels"}, {Parameter: "nodes", Value: "3"}},
			Plant:   func(r *Rules) { r.PromiseAfterAccept = func(_, promised Ballot) Ballot { return promised } },
		},
		{
			ID:      "paxos.ballotReuse",
			Summary: "a restarted proposer forgets which rounds it has used: it proposes two values in the same ballot",
			Source:  "Lamport, Paxos Made Simple, 2001, §2.5",
			FoundBy: []string{"invariants"},
			Needs:   []mistake.Setting{{Parameter: "tuning", Value: "duels"}, {Parameter: "nodes", Value: "3"}},
			Plant:   func(r *Rules) { r.RoundAfterRestart = func(uint64) uint64 { return 0 } },
		},
		{
			ID:      "paxos.acceptedBallotOverwrite",
			Summary: "an acceptor stores the promised ballot and the accepted ballot in one variable: a promise makes an old proposal look new",
			Source:  "Sutra, On the correctness of Egalitarian Paxos, arXiv 1906.10917, 2019; efficient/epaxos#20",
			FoundBy: []string{"invariants"},
			Plant:   func(r *Rules) { r.AcceptedBallot = func(_, promised Ballot) Ballot { return promised } },
		},
	}
}
