package raft

import "seedbed.example/sim"

// onElectionTimeout starts an election if this server has not heard from a leader
// for an election timeout (§5.2). It asks for pre-votes first, so that a server
// that was partitioned does not depose a working leader when it comes back
// (dissertation 9.6).
func (n *Node) onElectionTimeout() {
	n.resetElectionTimer()
	if n.role == leader || !n.mayCampaign() {
		return
	}
	n.role, n.leader = preCandidate, 0
	n.votes.Reset(n.id)
	if n.heard {
		n.env.Log("asks for pre-votes for term %d", n.currentTerm+1)
	}
	if n.hasQuorumOfVotes() {
		n.startElection(false)
		return
	}
	n.sendToVoters(&PreVote{Term: n.currentTerm + 1, LastLogIndex: n.log.LastIndex(), LastLogTerm: n.log.Last().Term})
}

// startElection increments the current term, votes for this server and asks the
// others for their votes (§5.2).
func (n *Node) startElection(transfer bool) {
	n.role, n.leader = candidate, 0
	n.currentTerm, n.votedFor = n.currentTerm+1, n.id
	n.recordTerm()
	n.persist(n.rules.PersistVote)
	n.votes.Reset(n.id)
	n.resetElectionTimer()
	if n.heard {
		n.env.Log("starts an election for term %d%s", n.currentTerm, n.voteKept())
	}
	if n.hasQuorumOfVotes() {
		n.becomeLeader()
		return
	}
	n.sendToVoters(&RequestVote{Term: n.currentTerm, LastLogIndex: n.log.LastIndex(), LastLogTerm: n.log.Last().Term, Transfer: transfer})
}

// sendToVoters sends m to all other voters.
func (n *Node) sendToVoters(m sim.Message) {
	for _, id := range n.config().members() {
		if id != n.id && n.config().isVoter(id) {
			n.env.Send(id, m)
		}
	}
}

func (n *Node) hasQuorumOfVotes() bool {
	return n.config().quorum(n.rules.Majority, &n.votes)
}

// upToDate reports whether a candidate's log is at least as up-to-date as this
// server's (§5.4.1).
func (n *Node) upToDate(lastTerm, lastIndex uint64) bool {
	return n.rules.UpToDate(Position{Term: lastTerm, Index: lastIndex}, n.log.Last())
}

// hasLeader reports whether this server leads, or has heard from a leader within
// the minimum election timeout. It then does not vote (§6, end).
func (n *Node) hasLeader() bool {
	return n.role == leader || n.env.Elapsed()-n.lastContact < n.options.ElectionTimeout
}

// preVote answers whether this server would vote for the sender. It changes no
// state.
func (n *Node) preVote(from sim.NodeID, m *PreVote) {
	granted := m.Term > n.currentTerm && !n.hasLeader() && n.upToDate(m.LastLogTerm, m.LastLogIndex)
	n.noteVote("pre-vote", from, m.Term, Position{Term: m.LastLogTerm, Index: m.LastLogIndex}, granted)
	if granted {
		n.env.Send(from, &PreVoteReply{Term: m.Term, VoteGranted: true})
		return
	}
	n.persistAndSend(from, &PreVoteReply{Term: n.currentTerm})
}

func (n *Node) preVoteReply(from sim.NodeID, m *PreVoteReply) {
	if !m.VoteGranted {
		n.observeTerm(m.Term)
		return
	}
	if n.role != preCandidate || m.Term != n.currentTerm+1 {
		return
	}
	n.votes.Add(from)
	if n.hasQuorumOfVotes() {
		n.startElection(false)
	}
}

// requestVote implements the receiver of the RequestVote RPC (figure 2).
func (n *Node) requestVote(from sim.NodeID, m *RequestVote) {
	if m.Term > n.currentTerm && n.hasLeader() && !m.Transfer {
		return
	}
	if n.rules.NewTerm(m.Term, n.currentTerm) {
		n.setTerm(m.Term)
		n.becomeFollower(0)
	}
	granted := m.Term == n.currentTerm && (n.votedFor == 0 || n.votedFor == from) && n.upToDate(m.LastLogTerm, m.LastLogIndex)
	n.noteVote("vote", from, m.Term, Position{Term: m.LastLogTerm, Index: m.LastLogIndex}, granted)
	if granted {
		if n.votedFor != from {
			n.votedFor = from
			n.recordTerm()
		}
		n.resetElectionTimer()
	}
	n.persist(n.rules.PersistVote)
	n.env.Send(from, &RequestVoteReply{Term: n.currentTerm, VoteGranted: granted})
}

func (n *Node) requestVoteReply(from sim.NodeID, m *RequestVoteReply) {
	n.observeTerm(m.Term)
	if n.role != candidate || m.Term != n.currentTerm || !m.VoteGranted {
		return
	}
	n.votes.Add(from)
	n.noteHalf()
	if n.hasQuorumOfVotes() {
		n.becomeLeader()
	}
}

// becomeLeader starts to lead the current term. The leader appends a no-op
// entry, because it can only commit entries of its own term by counting
// replicas (§5.4.2, §8).
func (n *Node) becomeLeader() {
	n.role, n.leader = leader, n.id
	n.env.Role("leader of term %d", n.currentTerm)
	n.env.Point(leaderBegins)
	if n.invariants != nil {
		n.invariants.onBecameLeader(n.id, n.currentTerm, n.log.Digest)
	}
	n.waiting = make(map[uint64]sim.NodeID)
	n.reads, n.lease = nil, lease{}
	n.changeFrom, n.transferee = 0, 0
	n.progress = nil
	n.responded.Reset(n.id)
	n.trackMembers()
	n.quorumCheck = n.env.Elapsed() + n.options.ElectionTimeout
	n.electionTimer.Stop()
	n.nextRound()
	n.noopIndex = n.propose(Entry{Kind: noopEntry})
	n.heartbeatTimer.Reset(n.options.Heartbeat)
	n.flush()
}

// stopLeading redirects the waiting clients and clears the state that only
// leaders have.
func (n *Node) stopLeading() {
	n.heartbeatTimer.Stop()
	n.flushTimer.Stop()
	n.flushing = false
	for index := n.commitIndex + 1; index <= n.log.LastIndex(); index++ {
		if from, ok := n.waiting[index]; ok {
			n.redirect(from) // the client can retry: its session prevents a second execution
		}
	}
	for _, r := range n.reads {
		n.redirect(r.from)
	}
	if n.changeFrom != 0 {
		n.redirect(n.changeFrom)
	}
	n.waiting, n.reads, n.changeFrom, n.transferee = nil, nil, 0, 0
}
