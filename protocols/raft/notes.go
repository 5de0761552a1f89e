package raft

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// note is for a text without arguments.
func (n *Node) note(text string) {
	if n.heard {
		n.env.Log("%s", text)
	}
}

// noteVote says how the server answers a candidate for a term, whose log ends at last. What is "vote" or "pre-vote".
// It leaves out refusals that have nothing to do with the logs or an earlier vote.
func (n *Node) noteVote(what string, candidate sim.NodeID, term uint64, last Position, granted bool) {
	if !n.heard {
		return
	}
	name, own := narrate.Name(n.env, candidate), n.log.Last()
	switch {
	case granted && own.Later(last):
		n.env.Log("gives its %s to %s, whose log (%v) is behind its own (%v)", what, name, last, own)
	case granted && what == "vote":
		n.env.Log("gives its vote to %s%s", name, n.voteKept())
	case granted:
		n.env.Log("gives its %s to %s", what, name)
	case term < n.currentTerm || n.hasLeader():
	case !n.upToDate(last.Term, last.Index):
		n.env.Log("refuses its %s to %s, whose log (%v) is behind its own (%v)", what, name, last, own)
	case what == "vote" && n.votedFor != 0:
		n.env.Log("refuses its vote to %s: it has voted for %s in term %d",
			name, narrate.Name(n.env, n.votedFor), n.currentTerm)
	}
}

// voteKept continues a note on a vote of this server.
func (n *Node) voteKept() string {
	if n.rules.PersistVote {
		return ", and syncs the vote to disk"
	}
	return ", and does not sync the vote to disk"
}

// noteHalf says what a candidate makes of exactly half of the votes. Other counts leave nothing to decide.
func (n *Node) noteHalf() {
	if !n.heard {
		return
	}
	voters := n.config().Voters
	votes := n.votes.CountIn(voters)
	switch {
	case 2*votes != len(voters):
	case n.hasQuorumOfVotes():
		n.env.Log("takes %d of %d votes for a majority", votes, len(voters))
	default:
		n.env.Log("has %d of %d votes, and waits for another", votes, len(voters))
	}
}

// noteAppended says how a follower stores the entries of a message. It leaves out heartbeats.
func (n *Node) noteAppended(m *AppendEntries) {
	if !n.heard || len(m.Entries) == 0 {
		return
	}
	entries := describeEntries(m.Entries[0].Index, m.Entries[len(m.Entries)-1].Index)
	if n.rules.PersistEntries {
		n.env.Log("acknowledges %s after fsync", entries)
	} else {
		n.env.Log("acknowledges %s without fsync", entries)
	}
}

// noteCommit says whether a leader commits the entries up to one of a term, which a quorum stores.
func (n *Node) noteCommit(index, term uint64, commits bool) {
	if !n.heard {
		return
	}
	entries := describeEntries(n.commitIndex+1, index)
	switch {
	case !commits:
		n.env.Log("does not commit %s of the earlier term %d by counting replicas", entries, term)
	case term != n.currentTerm:
		n.env.Log("commits %s of the earlier term %d by counting replicas", entries, term)
	default:
		n.env.Log("commits %s", entries)
	}
}

func describeEntries(first, last uint64) string {
	if first == last {
		return fmt.Sprint("entry ", first)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// noteConfirmation says why a read has to wait.
func (n *Node) noteConfirmation() {
	if n.options.Reads == ReadLease {
		n.note("has no valid lease, and asks a majority whether it still leads before it answers")
	} else {
		n.note("asks a majority whether it still leads before it answers")
	}
}

// noteEarlyReads says what a leader does with new reads while it has committed nothing in its term.
func (n *Node) noteEarlyReads() {
	switch {
	case len(n.reads) == 0 || n.reads[len(n.reads)-1].round != 0 || n.committedInTerm():
	case n.rules.CommitBeforeReads:
		n.note("holds reads back until it has committed an entry of its term")
	default:
		n.note("serves reads before it has committed an entry of its term")
	}
}

func (n *Node) noteSnapshot(last Position) {
	switch {
	case !n.heard:
	case n.rules.SnapshotSessions:
		n.env.Log("takes a snapshot up to entry %v, with each client's last command", last)
	default:
		n.env.Log("takes a snapshot up to entry %v, without the clients' last commands", last)
	}
}
