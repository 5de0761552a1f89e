// Package election is the fast leader election of ZooKeeper. Servers pass on the best candidate that they know of, until
// a quorum agrees. It may choose several leaders, and leaves it to package zab that only one of them takes office.
package election

import (
	"cmp"
	"time"

	"seedbed.example/sim"
)

// finalizeWait is how long a server with a quorum waits for a better vote.
const finalizeWait = 200 * time.Millisecond

// A Candidate is a server with the end of its history.
type Candidate struct {
	ID          sim.NodeID
	Epoch, Zxid uint64
}

// Beats reports whether c has the later history, or else the higher ID.
func (c Candidate) Beats(other Candidate) bool {
	return cmp.Or(cmp.Compare(c.Epoch, other.Epoch), cmp.Compare(c.Zxid, other.Zxid), cmp.Compare(c.ID, other.ID)) > 0
}

// A Vote is a server's choice in a round, and says whether it still looks for a leader.
type Vote struct {
	Candidate
	Round   int
	Looking bool
}

// A Host is the server that takes part in the election.
type Host interface {
	Self() Candidate
	SendVote(to sim.NodeID, vote Vote)
	Elected(leader sim.NodeID)
}

// An Election is one server's part in all rounds.
type Election struct {
	host     Host
	id       sim.NodeID
	peers    []sim.NodeID
	finalize sim.Timer
	vote     Vote
	votes    map[sim.NodeID]Candidate // of this round
}

// New returns an election that begins with Look.
func New(env sim.Env, peers []sim.NodeID, host Host) *Election {
	e := &Election{host: host, id: env.ID(), peers: peers, votes: map[sim.NodeID]Candidate{}}
	e.finalize = env.NewTimer(e.decide)
	return e
}

// Look begins a new round.
func (e *Election) Look() {
	clear(e.votes)
	e.choose(e.host.Self(), e.vote.Round+1)
}

func (e *Election) choose(candidate Candidate, round int) {
	e.vote = Vote{Candidate: candidate, Round: round, Looking: true}
	e.votes[e.id] = candidate
	e.finalize.Stop()
	e.Notify()
}

// Notify sends the vote to all others. The host repeats that while it has no leader.
func (e *Election) Notify() {
	for _, id := range e.peers {
		if id != e.id {
			e.host.SendVote(id, e.vote)
		}
	}
}

// Receive handles the vote of another server.
func (e *Election) Receive(from sim.NodeID, vote Vote) {
	switch {
	case vote.Looking && (!e.vote.Looking || vote.Round < e.vote.Round):
		e.host.SendVote(from, e.vote)
		return
	case !e.vote.Looking:
		return
	case !vote.Looking && vote.ID == from: // it leads already
		e.vote = vote
		e.decide()
		return
	case !vote.Looking && vote.Round != e.vote.Round:
		return
	case vote.Round > e.vote.Round:
		clear(e.votes)
		best := e.host.Self()
		if vote.Beats(best) {
			best = vote.Candidate
		}
		e.choose(best, vote.Round)
	case vote.Looking && vote.Beats(e.vote.Candidate):
		e.choose(vote.Candidate, vote.Round)
	}
	had := e.hasQuorum()
	e.votes[from] = vote.Candidate
	if !had && e.hasQuorum() {
		e.finalize.Reset(finalizeWait)
	}
}

func (e *Election) hasQuorum() bool {
	supporters := 0
	for _, id := range e.peers {
		if e.votes[id] == e.vote.Candidate {
			supporters++
		}
	}
	return supporters > len(e.peers)/2
}

func (e *Election) decide() {
	e.finalize.Stop()
	e.vote.Looking = false
	e.host.Elected(e.vote.ID)
}
