package raft

import (
	"slices"
	"time"

	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
)

// progress is a leader's state for one follower: nextIndex and matchIndex of
// figure 2, and how it sends to the follower.
type progress struct {
	id         sim.NodeID
	state      sending
	matchIndex uint64
	nextIndex  uint64
	inFlight   int    // unanswered AppendEntries
	stalled    bool   // matchIndex has not increased since the last heartbeat
	round      uint64 // the latest round of heartbeats that it has answered

	snapshot *replog.Snapshot // being sent
	offset   int              // how much of it has arrived
}

// sending is how a leader sends to a follower.
type sending uint8

const (
	probing      sending = iota // one message at a time, to find out where the logs match
	replicating                 // several messages in flight (dissertation 10.2)
	snapshotting                // a snapshot, because the log no longer has the next entry
)

// trackMembers adjusts progress to the current configuration.
func (n *Node) trackMembers() {
	members := n.config().members()
	old := n.progress
	n.progress = make([]*progress, int(slices.Max(members))+1)
	for _, id := range members {
		switch {
		case id == n.id:
		case int(id) < len(old) && old[id] != nil:
			n.progress[id] = old[id]
		default:
			n.progress[id] = &progress{id: id, nextIndex: n.log.LastIndex() + 1}
			n.responded.Add(id)
		}
	}
}

// clientEntry appends an entry for a client, if this server is the leader.
func (n *Node) clientEntry(from sim.NodeID, e Entry) {
	switch {
	case n.role != leader:
		n.redirect(from)
	case n.transferee != 0:
		n.env.Send(from, &Reply{Status: Busy})
	default:
		n.waiting[n.propose(e)] = from
		n.flushLater()
	}
}

// propose appends an entry to the leader's log. The next flush sends it and
// makes it durable.
func (n *Node) propose(e Entry) (index uint64) {
	e.Index, e.Term = n.log.LastIndex()+1, n.currentTerm
	n.append(e)
	return e.Index
}

// append appends an entry to the log. The next persist makes it durable.
func (n *Node) append(e Entry) {
	stored := n.log.Append(e)
	if n.invariants != nil {
		n.invariants.onAppended(n.id, n.role == leader, stored)
	}
	if e.Kind == configEntry {
		n.useConfig(stored)
	}
}

// flushLater schedules a flush after a short delay, so that several entries can
// share one message and one sync.
func (n *Node) flushLater() {
	if !n.flushing {
		n.flushing = true
		delay := n.options.BatchDelay
		if n.env.Buggify(noBatchDelay) {
			delay = 0
		}
		n.flushTimer.Reset(delay)
	}
}

// flush sends new entries to the followers and makes them durable here. Both can
// happen in parallel, because the leader counts itself only after its own sync
// (dissertation 10.2.1).
func (n *Node) flush() {
	n.flushing = false
	n.flushTimer.Stop()
	n.broadcast(n.startReadRound())
	n.persist(true)
	n.advanceCommit()
	n.serveReads()
}

// onHeartbeat sends heartbeats, and whatever was lost again.
func (n *Node) onHeartbeat() {
	n.heartbeatTimer.Reset(n.options.Heartbeat)
	now := n.env.Elapsed()
	if n.transferee != 0 && now >= n.transferUntil {
		n.env.Log("aborts the leadership transfer to %v", n.transferee)
		n.transferee = 0
	}
	if now >= n.quorumCheck && !n.checkQuorum(now) {
		return
	}
	n.nextRound()
	for _, p := range n.progress {
		if p == nil {
			continue
		}
		if p.state == replicating && p.stalled && p.nextIndex > p.matchIndex+1 {
			p.state, p.nextIndex = probing, p.matchIndex+1 // a message was lost
		}
		p.stalled, p.inFlight = true, 0
		n.sendTo(p, true)
		n.continueTransfer(p)
	}
	n.serveReads()
}

// checkQuorum makes the leader step down if no quorum has answered since the
// last check, an election timeout ago (dissertation 6.2). It reports whether the
// server still leads.
func (n *Node) checkQuorum(now time.Duration) bool {
	n.quorumCheck = now + n.options.ElectionTimeout
	quorum := n.config().quorum(n.rules.Majority, &n.responded)
	n.responded.Reset(n.id)
	if quorum || !n.rules.StepDownWithoutQuorum {
		return true
	}
	n.env.Log("gets no answers from a quorum")
	n.env.Sometimes("a leader stepped down for lack of a quorum", true)
	n.becomeFollower(0)
	return false
}

// broadcast sends entries to all followers. With heartbeat, those that need none
// get an empty message.
func (n *Node) broadcast(heartbeat bool) {
	for _, p := range n.progress {
		if p != nil {
			n.sendTo(p, heartbeat)
		}
	}
}

// sendTo sends a follower the entries that it needs, as long as MaxInFlight
// allows, or a chunk of the snapshot. With heartbeat it sends at least one
// message, which may be empty.
func (n *Node) sendTo(p *progress, heartbeat bool) {
	if p.state == snapshotting {
		if heartbeat {
			n.sendSnapshot(p)
		}
		return
	}
	if p.nextIndex <= n.log.Base().Index || p.matchIndex < n.log.Base().Index && n.env.Buggify(snapshotAtOnce) {
		p.state, p.snapshot, p.offset = snapshotting, nil, 0
		n.sendSnapshot(p)
		return
	}
	if p.state == probing {
		if heartbeat || p.inFlight == 0 {
			n.sendEntries(p, p.nextIndex, 1)
			p.inFlight = 1
		}
		return
	}
	sent, limit := false, n.options.MaxEntries
	if n.env.Buggify(oneEntry) {
		limit = 1
	}
	for p.nextIndex <= n.log.LastIndex() && p.inFlight < n.options.MaxInFlight {
		p.nextIndex += n.sendEntries(p, p.nextIndex, limit)
		p.inFlight++
		sent = true
	}
	if heartbeat && !sent {
		n.sendEntries(p, max(p.matchIndex, n.log.Base().Index)+1, 0)
	}
}

// sendEntries sends at most limit entries, starting at index next, and returns
// how many. If the last message would be the same, it is sent again instead of a
// new one; a round belongs to one term, so Term need not be compared.
func (n *Node) sendEntries(p *progress, next uint64, limit int) uint64 {
	entries := n.log.After(next-1, limit)
	if m := n.latest; m == nil || m.PrevLogIndex != next-1 || len(m.Entries) != len(entries) ||
		m.LeaderCommit != n.commitIndex || m.Round != n.round {
		prevLogTerm, _ := n.log.Term(next - 1)
		n.latest = n.requests.New(AppendEntries{
			Term: n.currentTerm, PrevLogIndex: next - 1, PrevLogTerm: prevLogTerm,
			Entries: entries, LeaderCommit: n.commitIndex, Round: n.round,
		})
	}
	n.env.Send(p.id, n.latest)
	return uint64(len(entries))
}

// appendEntries implements the receiver of the AppendEntries RPC. The numbers are
// those of figure 2.
func (n *Node) appendEntries(from sim.NodeID, m *AppendEntries) {
	if m.Term < n.currentTerm { // 1.
		n.persistAndSend(from, &AppendEntriesReply{Term: n.currentTerm, PrevLogIndex: m.PrevLogIndex})
		return
	}
	n.followLeader(from, m.Term)
	reply := n.replies.Zero()
	reply.Term, reply.PrevLogIndex, reply.Round = n.currentTerm, m.PrevLogIndex, m.Round
	if !n.matchesAt(m.PrevLogIndex, m.PrevLogTerm) { // 2.
		reply.ConflictTerm, reply.ConflictIndex = n.conflictAt(m.PrevLogIndex)
		n.persistAndSend(from, reply)
		return
	}
	n.appendMissing(m) // 3. and 4.
	reply.Success, reply.MatchIndex = true, m.PrevLogIndex+uint64(len(m.Entries))
	// 5. Entries after MatchIndex may differ from the leader's, even if this
	// message has no entries.
	commitIndex := min(m.LeaderCommit, reply.MatchIndex)
	n.noteAppended(m)
	n.persist(n.rules.PersistEntries || len(m.Entries) == 0)
	n.env.Send(from, reply)
	if commitIndex > n.commitIndex {
		n.commitIndex = commitIndex
		n.apply()
	}
}

// matchesAt reports whether the log contains an entry with this index and term.
// The entries that a snapshot has replaced are committed, so they match.
func (n *Node) matchesAt(index, term uint64) bool {
	if index < n.log.Base().Index {
		return true
	}
	have, ok := n.log.Term(index)
	return ok && have == term
}

// conflictAt returns the term of the entry at prev and the first index of that
// term, so that the leader can skip the whole term (§5.3, end). If the log has no
// such entry, it returns 0 and the index after the last entry.
func (n *Node) conflictAt(prev uint64) (term, index uint64) {
	if prev > n.log.LastIndex() {
		return 0, n.log.LastIndex() + 1
	}
	term, _ = n.log.Term(prev)
	return term, n.log.FirstOfTerm(prev)
}

// appendMissing appends the entries that are not in the log, after deleting an
// entry that conflicts with them and all that follow it.
func (n *Node) appendMissing(m *AppendEntries) {
	if !n.rules.TruncateOnlyConflicts && m.PrevLogIndex >= n.log.Base().Index && m.PrevLogIndex < n.log.LastIndex() {
		n.truncate(m.PrevLogIndex + 1)
	}
	for i := range m.Entries {
		e := &m.Entries[i]
		if e.Index <= n.log.Base().Index {
			continue
		}
		if term, ok := n.log.Term(e.Index); ok {
			if term == e.Term {
				continue
			}
			n.truncate(e.Index)
		}
		n.append(*e)
	}
}

// truncate deletes the entry at index and all that follow it. On disk they are
// replaced by the next entry.
func (n *Node) truncate(index uint64) {
	if n.invariants != nil {
		n.invariants.onTruncated(n.id, n.role == leader, index)
	}
	n.env.Sometimes("a conflicting suffix was removed", true)
	n.log.Truncate(index - 1)
	n.dropConfigs(index)
}

func (n *Node) appendEntriesReply(from sim.NodeID, m *AppendEntriesReply) {
	n.observeTerm(m.Term)
	p := n.recordReply(from, m.Term, m.Round)
	if p == nil {
		return
	}
	if m.Success {
		n.recordMatch(p, m.MatchIndex)
	} else {
		n.backtrack(p, m)
	}
	n.serveReads()
}

// recordReply records that a follower has answered in this round, and returns its
// progress, or nil if this server does not lead the term.
func (n *Node) recordReply(from sim.NodeID, term, round uint64) *progress {
	if n.role != leader || term != n.currentTerm || int(from) >= len(n.progress) || n.progress[from] == nil {
		return nil
	}
	p := n.progress[from]
	n.responded.Add(from)
	p.round = max(p.round, round) // replies can be reordered
	n.renewLease()
	return p
}

// recordMatch records that a follower's log matches up to an index, commits what
// a quorum has, and sends the follower the next entries.
func (n *Node) recordMatch(p *progress, matchIndex uint64) {
	p.inFlight = max(p.inFlight-1, 0)
	increased := matchIndex > p.matchIndex
	if increased {
		p.matchIndex, p.stalled = matchIndex, false
	}
	p.nextIndex = max(p.nextIndex, p.matchIndex+1)
	if p.state == probing {
		p.state, p.nextIndex, p.inFlight = replicating, p.matchIndex+1, 0
	}
	if increased && matchIndex > n.commitIndex {
		n.advanceCommit()
	}
	if n.role != leader {
		return
	}
	n.sendTo(p, false)
	n.continueTransfer(p)
}

// backtrack decreases nextIndex after a follower has rejected an AppendEntries,
// by whole terms (§5.3, end).
func (n *Node) backtrack(p *progress, m *AppendEntriesReply) {
	switch {
	case p.state == snapshotting || m.PrevLogIndex <= p.matchIndex:
		return // an old reply
	case p.state == probing && m.PrevLogIndex != p.nextIndex-1:
		return
	}
	next := m.ConflictIndex
	if last := n.log.LastOfTerm(m.ConflictTerm); m.ConflictTerm != 0 && last != 0 {
		next = last + 1
	}
	p.state, p.inFlight = probing, 0
	p.nextIndex = max(min(next, m.PrevLogIndex), p.matchIndex+1)
	n.sendTo(p, false)
}

func (n *Node) installSnapshotReply(from sim.NodeID, m *InstallSnapshotReply) {
	n.observeTerm(m.Term)
	p := n.recordReply(from, m.Term, m.Round)
	if p == nil || p.state != snapshotting || p.snapshot == nil || m.LastIncludedIndex != p.snapshot.Index {
		return
	}
	if m.Installed {
		p.state, p.snapshot, p.offset = probing, nil, 0
		p.matchIndex = max(p.matchIndex, m.LastIncludedIndex)
		p.nextIndex, p.inFlight = p.matchIndex+1, 0
		n.sendTo(p, true)
	} else if m.Offset != p.offset {
		p.offset = m.Offset
		n.sendSnapshot(p)
	}
	n.serveReads()
}

// advanceCommit commits the entries that a quorum stores (§5.3, §5.4.2).
func (n *Node) advanceCommit() {
	index := n.config().reachedByQuorum(n.rules.Majority, n.matchIndexOf)
	if index <= n.commitIndex {
		return
	}
	term, _ := n.log.Term(index)
	commits := n.rules.MayCommit(term, n.currentTerm)
	n.noteCommit(index, term, commits)
	if !commits {
		return
	}
	n.commitIndex = index
	if n.invariants != nil {
		digest, _ := n.log.Digest(index)
		n.invariants.onCommitted(n.id, n.currentTerm, index, digest)
	}
	n.env.Point(entriesCommitted)
	n.apply()
	n.leaveJoint()
	if len(n.reads) > 0 && n.reads[len(n.reads)-1].round == 0 {
		n.flushLater() // the first commit of the term lets reads start
	}
}

// matchIndexOf returns the index up to which a server's log is known to match the
// leader's and to be durable.
func (n *Node) matchIndexOf(id sim.NodeID) uint64 {
	if id == n.id {
		return n.syncedIndex
	}
	return n.progress[id].matchIndex
}
