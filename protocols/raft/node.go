package raft

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/internal/batch"
	"seedbed.example/protocols/replog"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Options configures a server. Zero fields have defaults.
type Options struct {
	Voters  []sim.NodeID // the initial configuration
	Machine func() StateMachine

	ElectionTimeout time.Duration // minimum; the maximum is twice that. Default 150 ms
	Heartbeat       time.Duration // interval. Default a third of the election timeout
	BatchDelay      time.Duration // how long a leader collects entries before it sends them. Default 500 µs
	MaxEntries      int           // in one AppendEntries. Default 64
	MaxInFlight     int           // unanswered AppendEntries to one follower. Default 8
	SnapshotEvery   int           // applied entries between snapshots. Default 1000
	ChunkSize       int           // bytes of a snapshot in one InstallSnapshot. Default 4096
	MaxSessions     int           // client sessions that servers keep. Default 1024
	Reads           ReadMode      // default ReadIndex

	Rules      *Rules      // default Correct()
	Invariants *Invariants // may be nil
}

func (o Options) withDefaults() Options {
	o.ElectionTimeout = cmp.Or(o.ElectionTimeout, 150*time.Millisecond)
	o.Heartbeat = cmp.Or(o.Heartbeat, o.ElectionTimeout/3)
	o.BatchDelay = cmp.Or(o.BatchDelay, 500*time.Microsecond)
	o.MaxEntries = cmp.Or(o.MaxEntries, 64)
	o.MaxInFlight = cmp.Or(o.MaxInFlight, 8)
	o.SnapshotEvery = cmp.Or(o.SnapshotEvery, 1000)
	o.ChunkSize = cmp.Or(o.ChunkSize, 4096)
	o.MaxSessions = cmp.Or(o.MaxSessions, 1024)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// A Node is one server. Its state is that of figure 2.
type Node struct {
	options    Options
	rules      *Rules
	invariants *Invariants
	env        sim.Env
	id         sim.NodeID
	heard      bool // env keeps what is logged
	jitter     *choice.Stream

	// Persistent state on all servers.
	currentTerm uint64
	votedFor    sim.NodeID // 0 if none
	log         *replog.Store
	syncedIndex uint64 // the log is durable up to here

	// Volatile state on all servers.
	role          role
	leader        sim.NodeID // of currentTerm; 0 if unknown
	commitIndex   uint64
	lastApplied   uint64
	machine       machine
	configs       []configAt    // of the log's entries, the latest last; the first is that of the snapshot
	lastContact   time.Duration // when a leader was last heard from
	timeout       time.Duration // the current election timeout
	incoming      incoming
	replies       batch.Of[AppendEntriesReply]
	answers       batch.Of[Reply]
	electionTimer sim.Timer

	// Volatile state on candidates.
	votes tally.Set // or pre-votes

	leaderState
}

// leaderState is the volatile state on leaders.
type leaderState struct {
	progress       []*progress // by server; nil for those that are not sent the log
	responded      tally.Set   // servers that have answered since the last quorum check
	quorumCheck    time.Duration
	latest         *AppendEntries // the last one sent
	requests       batch.Of[AppendEntries]
	heartbeatTimer sim.Timer
	flushTimer     sim.Timer
	flushing       bool             // flushTimer is set
	noopIndex      uint64           // of the entry with which the term began
	round          uint64           // number of the current round of heartbeats
	sentAt         *[rounds]Reading // only for ReadLease
	lease          lease
	waiting        map[uint64]sim.NodeID // clients, by the index of their entry
	reads          []read
	changeFrom     sim.NodeID // the client that requested the current membership change
	transferee     sim.NodeID // target of the current leadership transfer, or 0
	transferUntil  time.Duration
}

type role uint8

const (
	follower role = iota
	preCandidate
	candidate
	leader
)

func (r role) String() string {
	return [...]string{"follower", "pre-candidate", "candidate", "leader"}[r]
}

// New returns a server.
func New(options Options) *Node {
	options = options.withDefaults()
	return &Node{options: options, rules: options.Rules, invariants: options.Invariants}
}

// Start implements [sim.Node]. The server recovers its persistent state and
// starts as a follower.
func (n *Node) Start(env sim.Env) {
	narrate.Attach(env, n.sketch)
	n.env, n.id = env, env.ID()
	n.heard = !narrate.DiscardsLog(env)
	n.jitter = env.Rand("election timeout")
	n.electionTimer = env.NewTimer(n.onElectionTimeout)
	n.heartbeatTimer = env.NewTimer(n.onHeartbeat)
	n.flushTimer = env.NewTimer(n.flush)
	n.machine = machine{state: n.options.Machine(), sessions: make(map[uint64]*session), limit: n.options.MaxSessions}
	n.configs = []configAt{{0, Configuration{Voters: n.options.Voters}}}
	if err := n.recover(); err != nil {
		env.Halt(err)
	}
	n.lastContact = math.MinInt64 / 2
	if n.options.Reads == ReadLease {
		// Before a crash this server may have answered a heartbeat. The leader's
		// lease relies on it not to vote for an election timeout.
		n.lastContact, n.sentAt = env.Elapsed(), new([rounds]Reading)
	}
	n.resetElectionTimer()
}

// recover loads the snapshot and the log.
func (n *Node) recover() (err error) {
	if n.log, err = replog.Open(n.env.Disk(), encodeTerm(0, 0)); err != nil {
		return err
	}
	if n.currentTerm, n.votedFor, err = decodeTerm(n.log.Metadata()); err != nil {
		return fmt.Errorf("term and vote: %w", err)
	}
	if s := n.log.Snapshot(); s != nil {
		config, _, err := n.machine.decode(s.Data)
		if err != nil {
			return fmt.Errorf("snapshot: %w", err)
		}
		n.configs = []configAt{{s.Index, config}}
		n.commitIndex, n.lastApplied = s.Index, s.Index
	}
	for index := n.log.Base().Index + 1; index <= n.log.LastIndex(); index++ {
		e := n.log.At(index)
		if e.Kind == configEntry {
			n.useConfig(e)
		}
		if n.invariants != nil {
			n.invariants.onAppended(n.id, n.role == leader, e)
		}
	}
	n.syncedIndex = n.log.LastIndex()
	if torn := n.log.Torn(); torn > 0 {
		n.env.Sometimes("a torn write was cut off", true)
		n.env.Log("discards %d bytes of a torn write", torn)
	}
	if !n.heard {
		return nil
	}
	vote := "no vote"
	if n.votedFor != 0 {
		vote = "vote for " + narrate.Name(n.env, n.votedFor)
	}
	n.env.Log("recovers term %d, %s, log %v", n.currentTerm, vote, n.log)
	return nil
}

// Receive implements [sim.Node].
func (n *Node) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *AppendEntries:
		n.appendEntries(from, m)
	case *AppendEntriesReply:
		n.appendEntriesReply(from, m)
	case *Propose:
		n.clientEntry(from, Entry{Kind: commandEntry, Session: m.Session, Sequence: m.Sequence, Command: m.Command})
	case *OpenSession:
		n.clientEntry(from, Entry{Kind: openEntry})
	case *Read:
		n.read(from, m)
	case *RequestVote:
		n.requestVote(from, m)
	case *RequestVoteReply:
		n.requestVoteReply(from, m)
	case *PreVote:
		n.preVote(from, m)
	case *PreVoteReply:
		n.preVoteReply(from, m)
	case *InstallSnapshot:
		n.installSnapshot(from, m)
	case *InstallSnapshotReply:
		n.installSnapshotReply(from, m)
	case *TimeoutNow:
		n.timeoutNow(m)
	case *ChangeMembership:
		n.changeMembership(from, m)
	case *TransferLeadership:
		n.transferLeadership(from, m)
	}
}

// persistAndSend sends a reply after making the persistent state durable
// (figure 2: "Updated on stable storage before responding to RPCs").
func (n *Node) persistAndSend(to sim.NodeID, m sim.Message) {
	n.persist(true)
	n.env.Send(to, m)
}

// setTerm starts a term in which this server has not voted.
func (n *Node) setTerm(term uint64) {
	n.currentTerm, n.votedFor = term, 0
	n.recordTerm()
}

// observeTerm makes this server a follower in the term of a message that it has
// received, if that is later than its own (§5.1).
func (n *Node) observeTerm(term uint64) {
	if term > n.currentTerm {
		n.setTerm(term)
		n.becomeFollower(0)
	}
}

// becomeFollower makes this server a follower of a leader in the current term,
// 0 if the leader is unknown.
func (n *Node) becomeFollower(of sim.NodeID) {
	was := n.role
	n.role, n.leader = follower, of
	if was == leader {
		n.env.Role("")
		n.stopLeading()
	}
	n.resetElectionTimer()
}

// followLeader accepts the sender of an AppendEntries or InstallSnapshot as
// leader. Its term is not earlier than the current one.
func (n *Node) followLeader(from sim.NodeID, term uint64) {
	if term > n.currentTerm {
		n.setTerm(term)
	}
	if n.role != follower || n.leader != from {
		n.becomeFollower(from)
	}
	n.lastContact = n.env.Elapsed()
	n.electionTimer.Reset(n.timeout)
}

// resetElectionTimer draws a new election timeout, between the minimum and twice
// that (§5.2). Each server adds its own offset, because if all draws were equal,
// as they are in a run without random choices, every election would be a split
// vote.
func (n *Node) resetElectionTimer() {
	minimum := n.options.ElectionTimeout
	n.timeout = minimum + (n.jitter.Between(0, minimum)+time.Duration(n.id-1)*minimum/16)%minimum
	n.electionTimer.Reset(n.timeout)
}

// apply applies the entries that have been committed (§5.3).
func (n *Node) apply() {
	for n.lastApplied < n.commitIndex {
		n.lastApplied++
		e := n.log.At(n.lastApplied)
		reply := n.machine.apply(e)
		if n.invariants != nil {
			n.invariants.onApplied(n.id, e.Index, e.Digest())
		}
		if from, ok := n.waiting[e.Index]; ok {
			delete(n.waiting, e.Index)
			n.env.Send(from, n.answers.New(reply))
		}
	}
	n.takeSnapshot()
}

// redirect answers a client with the ID of the leader.
func (n *Node) redirect(client sim.NodeID) {
	n.env.Send(client, n.answers.New(Reply{Status: NotLeader, Leader: n.leader}))
}

// Machine returns the state machine.
func (n *Node) Machine() StateMachine { return n.machine.state }

// Leads returns the current term, and whether the server is a leader.
func (n *Node) Leads() (term uint64, leads bool) { return n.currentTerm, n.role == leader }

// Status describes the server's state in one line.
func (n *Node) Status() string {
	who := n.role.String()
	if n.role == follower && n.leader != 0 {
		who += fmt.Sprintf(" of %v", n.leader)
	}
	return fmt.Sprintf("%s, term %d, log %v, commit %d, applied %d, configuration %v",
		who, n.currentTerm, n.log, n.commitIndex, n.lastApplied, n.config())
}
