package raft

import (
	"seedbed.example/invariant"
	"seedbed.example/sim"
)

// DeclarePromises has a world check what the messages of its servers promise, also if the power failed at that moment. These
// are the lemmas from which the properties of [Invariants] follow, so a wrong step breaks them sooner.
func DeclarePromises(w *sim.World) {
	servers := invariant.Of[*Node](w)
	servers.Members = (*Node).committingVoters

	hasVoted := func(kept *Node, term uint64, candidate sim.NodeID) bool {
		return kept.currentTerm > term || kept.currentTerm == term && kept.votedFor == candidate
	}
	invariant.Durable(servers, "a candidate keeps its own vote", func(m *RequestVote, sender, kept *Node) bool {
		return hasVoted(kept, m.Term, sender.id)
	})
	invariant.Durable(servers, "a vote is kept", func(m *RequestVoteReply, sender, kept *Node) bool {
		return !m.VoteGranted || hasVoted(kept, m.Term, sender.votedFor)
	})
	invariant.Durable(servers, "acknowledged entries are kept", func(m *AppendEntriesReply, sender, kept *Node) bool {
		return !m.Success || kept.currentTerm >= m.Term && kept.hasEntryOf(sender, m.MatchIndex)
	})
	invariant.Majority(servers, "a majority has what is committed", func(m *AppendEntries, sender, kept *Node) bool {
		return kept.hasEntryOf(sender, m.LeaderCommit)
	})
	invariant.Unique(servers, "a term has one leader", func(m *AppendEntries, sender *Node, say func(uint64, sim.NodeID)) {
		say(m.Term, sender.id)
	})
	invariant.GrowsWhileUp(servers, "the term and the commit index never go back", func(n *Node, say func(string, uint64)) {
		say("currentTerm", n.currentTerm)
		say("commitIndex", n.commitIndex)
	})
}

// hasEntryOf reports whether the log of n has the entry that another server has at an index, as far as snapshots tell.
func (n *Node) hasEntryOf(other *Node, index uint64) bool {
	own, knowsOwn := n.log.Term(index)
	others, knowsOthers := other.log.Term(index)
	return index <= n.log.LastIndex() && (!knowsOwn || !knowsOthers || own == others)
}

// committingVoters returns servers of which a majority has the entry at the commit index. Of a joint configuration they are
// the new ones, since those may have committed it alone after the next configuration was appended.
func (n *Node) committingVoters() []sim.NodeID {
	committed := n.configs[0]
	for _, config := range n.configs {
		if config.index <= n.commitIndex {
			committed = config
		}
	}
	return committed.Voters
}
