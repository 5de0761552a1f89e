// Package readindex is a register on Raft in the style of etcd, and with its timeouts: ticks of 100 ms, elections after
// one or two seconds, pre-votes, and leaders that step down without a quorum. Any member serves linearizable reads, for
// which it asks the leader how much of the log it must apply first.
package readindex

import (
	"slices"
	"time"

	"seedbed.example/sim"
)

// Flaws has a switch for each flaw.
type Flaws struct {
	EarlyRead     bool // a new leader gives out its commit index before it has committed an entry (etcd-io/etcd#7331)
	ReusedContext bool // heartbeats name a read by the ID of its request, which is repeated (etcd-io/etcd#20418)
}

const (
	tickInterval  = 100 * time.Millisecond
	electionTicks = 10
)

// A MessageType says which fields of a Message count.
type MessageType int32

// These are the types of message between members.
const (
	MsgProp MessageType = iota
	MsgApp
	MsgAppResp
	MsgPreVote
	MsgPreVoteResp
	MsgVote
	MsgVoteResp
	MsgHeartbeat
	MsgHeartbeatResp
	MsgReadIndex
	MsgReadIndexResp
)

func (t MessageType) String() string {
	return [...]string{"MsgProp", "MsgApp", "MsgAppResp", "MsgPreVote", "MsgPreVoteResp", "MsgVote", "MsgVoteResp",
		"MsgHeartbeat", "MsgHeartbeatResp", "MsgReadIndex", "MsgReadIndexResp"}[t]
}

// A Message is the envelope of everything between members. Requests that are passed on to the leader have no term.
type Message struct {
	Type           MessageType
	Term           int
	Index, LogTerm int
	Commit         int
	Entries        []Entry
	Reject         bool
	Context        uint64
}

// An Entry of the log has no request if it begins a term.
type Entry struct {
	Term    int
	Request *Request
}

// State is what survives a crash.
type State struct {
	Term   int
	Vote   sim.NodeID
	Commit int
	Log    []Entry // from index 0, which is empty
}

// A Role is what a member does in its term.
type Role int

// These are the roles.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

func (r Role) String() string {
	return [...]string{"Follower", "PreCandidate", "Candidate", "Leader"}[r]
}

// progress is what a leader knows of a member.
type progress struct {
	match, next int
	active      bool // it has answered since the last check of the quorum
}

// A Member is one server of the cluster.
type Member struct {
	*State
	Peers []sim.NodeID
	Flaws Flaws

	env              sim.Env
	ticker           sim.Timer
	role             Role
	lead             sim.NodeID
	elapsed, timeout int // in ticks
	votes            map[sim.NodeID]bool
	progress         map[sim.NodeID]*progress
	readOnly         readOnly
	store
}

func (n *Member) quorum() int    { return len(n.Peers)/2 + 1 }
func (n *Member) lastIndex() int { return len(n.Log) - 1 }

// Start begins as a follower, and applies the committed entries again.
func (n *Member) Start(env sim.Env) {
	n.env = env
	n.become(Follower, n.Term)
	n.startStore()
	n.ticker = env.NewTimer(n.tick)
	n.ticker.Reset(tickInterval)
}

func (n *Member) become(role Role, term int) {
	if term > n.Term {
		n.Term, n.Vote = term, 0
	}
	n.role, n.lead = role, 0
	n.elapsed = 0
	n.timeout = electionTicks + int(n.env.Rand("election timeout").N(electionTicks))
	n.votes = map[sim.NodeID]bool{}
	n.readOnly = readOnly{}
}

func (n *Member) tick() {
	n.ticker.Reset(tickInterval)
	n.elapsed++
	if n.role == Leader && n.elapsed >= electionTicks {
		n.checkQuorum()
	}
	if n.role == Leader {
		n.heartbeat()
	} else if n.elapsed >= n.timeout {
		n.become(PreCandidate, n.Term)
		n.campaign(MsgPreVote, n.Term+1)
	}
}

func (n *Member) checkQuorum() {
	n.elapsed = 0
	active := 0
	for _, id := range n.Peers {
		if id == n.env.ID() || n.progress[id].active {
			active++
		}
		n.progress[id].active = false
	}
	if active < n.quorum() {
		n.become(Follower, n.Term)
	}
}

func (n *Member) eachOther(f func(sim.NodeID)) {
	for _, id := range n.Peers {
		if id != n.env.ID() {
			f(id)
		}
	}
}

func (n *Member) campaign(t MessageType, term int) {
	n.votes[n.env.ID()] = true
	m := &Message{Type: t, Term: term, Index: n.lastIndex(), LogTerm: n.Log[n.lastIndex()].Term}
	n.eachOther(func(id sim.NodeID) { n.env.Send(id, m) })
}

// Receive handles a request of a client or a message of a member.
func (n *Member) Receive(from sim.NodeID, message sim.Message) {
	switch m := message.(type) {
	case *Request:
		n.serve(from, m)
	case *Message:
		n.step(from, m)
	}
	n.apply()
}

func (n *Member) step(from sim.NodeID, m *Message) {
	asksVote := m.Type == MsgPreVote || m.Type == MsgVote
	futureTerm := m.Type == MsgPreVote || m.Type == MsgPreVoteResp && !m.Reject
	switch {
	case asksVote && n.lead != 0 && n.elapsed < electionTicks:
		return // the leader is alive
	case m.Term > n.Term && !futureTerm:
		n.become(Follower, m.Term)
	case m.Term != 0 && m.Term < n.Term:
		if asksVote || m.Type == MsgApp || m.Type == MsgHeartbeat {
			n.env.Send(from, &Message{Type: MsgPreVoteResp, Term: n.Term, Reject: true}) // tells it the term
		}
		return
	}
	switch m.Type {
	case MsgPreVote, MsgVote:
		n.onVoteRequest(from, m)
	case MsgPreVoteResp, MsgVoteResp:
		n.onVote(from, m)
	case MsgApp, MsgHeartbeat:
		n.follow(from, m)
	case MsgReadIndexResp:
		n.onReadIndex(m.Context, m.Index)
	default:
		if n.role == Leader {
			n.stepLeader(from, m)
		}
	}
}

func (n *Member) onVoteRequest(from sim.NodeID, m *Message) {
	lastTerm := n.Log[n.lastIndex()].Term
	upToDate := m.LogTerm > lastTerm || m.LogTerm == lastTerm && m.Index >= n.lastIndex()
	switch {
	case m.Type == MsgPreVote && upToDate && m.Term > n.Term:
		n.env.Send(from, &Message{Type: MsgPreVoteResp, Term: m.Term})
	case m.Type == MsgPreVote:
		n.env.Send(from, &Message{Type: MsgPreVoteResp, Term: n.Term, Reject: true})
	case upToDate && (n.Vote == 0 || n.Vote == from):
		n.Vote = from
		n.elapsed = 0
		n.env.Send(from, &Message{Type: MsgVoteResp, Term: n.Term})
	}
}

func (n *Member) onVote(from sim.NodeID, m *Message) {
	preVote := n.role == PreCandidate && m.Type == MsgPreVoteResp && m.Term == n.Term+1
	vote := n.role == Candidate && m.Type == MsgVoteResp
	if m.Reject || !preVote && !vote {
		return
	}
	n.votes[from] = true
	if len(n.votes) < n.quorum() {
		return
	}
	if preVote {
		n.become(Candidate, n.Term+1)
		n.Vote = n.env.ID()
		n.campaign(MsgVote, n.Term)
		return
	}
	n.become(Leader, n.Term)
	n.env.Log("leads term %d", n.Term)
	n.lead = n.env.ID()
	n.progress = map[sim.NodeID]*progress{}
	for _, id := range n.Peers {
		n.progress[id] = &progress{next: len(n.Log)}
	}
	n.replicate(nil)
}

// follow handles a message of the leader.
func (n *Member) follow(from sim.NodeID, m *Message) {
	n.role, n.lead = Follower, from
	n.elapsed = 0
	if m.Type == MsgHeartbeat {
		n.Commit = max(n.Commit, m.Commit)
		n.env.Send(from, &Message{Type: MsgHeartbeatResp, Term: n.Term, Context: m.Context})
		return
	}
	if m.Index > n.lastIndex() || n.Log[m.Index].Term != m.LogTerm {
		n.env.Send(from, &Message{Type: MsgAppResp, Term: n.Term, Index: n.Commit, Reject: true})
		return
	}
	for i, entry := range m.Entries {
		index := m.Index + 1 + i
		if index > n.lastIndex() || n.Log[index].Term != entry.Term {
			n.Log = append(n.Log[:index], entry)
		}
	}
	last := m.Index + len(m.Entries)
	n.Commit = max(n.Commit, min(m.Commit, last))
	n.env.Send(from, &Message{Type: MsgAppResp, Term: n.Term, Index: last})
}

func (n *Member) stepLeader(from sim.NodeID, m *Message) {
	peer := n.progress[from]
	switch m.Type {
	case MsgProp:
		n.replicate(m.Entries[0].Request)
	case MsgReadIndex:
		n.addRead(from, m.Context)
	case MsgHeartbeatResp:
		peer.active = true
		if peer.match < n.lastIndex() {
			n.sendAppend(from)
		}
		n.confirmReads(from, m.Context)
	case MsgAppResp:
		peer.active = true
		if m.Reject {
			peer.next = max(peer.match, m.Index) + 1
			n.sendAppend(from)
		} else {
			peer.match = max(peer.match, m.Index)
			n.advanceCommit()
		}
	}
}

func (n *Member) replicate(request *Request) {
	n.Log = append(n.Log, Entry{n.Term, request})
	n.progress[n.env.ID()].match = n.lastIndex()
	n.eachOther(n.sendAppend)
}

func (n *Member) sendAppend(to sim.NodeID) {
	previous := n.progress[to].next - 1
	n.progress[to].next = len(n.Log)
	n.env.Send(to, &Message{Type: MsgApp, Term: n.Term, Index: previous, LogTerm: n.Log[previous].Term,
		Entries: slices.Clone(n.Log[previous+1:]), Commit: n.Commit})
}

func (n *Member) advanceCommit() {
	var matches []int
	for _, id := range n.Peers {
		matches = append(matches, n.progress[id].match)
	}
	slices.Sort(matches)
	index := matches[len(matches)-n.quorum()]
	if index > n.Commit && n.Log[index].Term == n.Term {
		n.Commit = index
		n.eachOther(n.sendAppend)
	}
}

func (n *Member) heartbeat() {
	context := n.readOnly.lastContext()
	n.eachOther(func(id sim.NodeID) {
		commit := min(n.Commit, n.progress[id].match)
		n.env.Send(id, &Message{Type: MsgHeartbeat, Term: n.Term, Commit: commit, Context: context})
	})
}
