package raft

import "seedbed.example/sim"

// A ReadMode is how a leader confirms, before it answers a read, that it has not
// been deposed (dissertation 6.4).
type ReadMode uint8

// The ways to confirm a read.
const (
	ReadIndex ReadMode = iota // by a round of heartbeats that starts after the read arrived
	ReadLease                 // by a lease: no other leader can have been elected yet
	ReadLog                   // by an entry in the log, like a command
)

// rounds is how many rounds of heartbeats the leader remembers the start of.
const rounds = 64

// A read is a query that waits for a round of heartbeats.
type read struct {
	from      sim.NodeID
	query     []byte
	round     uint64 // that a quorum must answer; 0 until it has started
	readIndex uint64 // must be applied first
}

// A lease is a period in which no other leader can be elected, because a quorum
// has answered a heartbeat and does not vote for an election timeout
// (dissertation 6.4.1).
type lease struct {
	round     uint64  // the latest that a quorum has answered
	sent      Reading // when the round started, by the leader's clocks
	received  Reading // when the last answer of the quorum arrived
	forfeited bool    // a leadership transfer has been started in this term
}

// read answers a query from the state machine, after confirming that this server
// is the leader.
func (n *Node) read(from sim.NodeID, m *Read) {
	switch {
	case n.role != leader:
		n.redirect(from)
	case !n.rules.ConfirmLeadership && n.committedInTerm():
		n.note("answers the read from its own state")
		n.answer(from, m.Query)
	case n.options.Reads == ReadLog:
		n.clientEntry(from, Entry{Kind: queryEntry, Command: m.Query})
	case n.options.Reads == ReadLease && n.leaseHolds():
		n.note("finds its lease valid, and answers the read from its own state")
		n.answer(from, m.Query)
	default:
		n.noteConfirmation()
		n.reads = append(n.reads, read{from: from, query: m.Query})
		n.flushLater()
	}
}

func (n *Node) answer(from sim.NodeID, query []byte) {
	n.env.Send(from, n.answers.New(Reply{Status: OK, Result: n.machine.state.Query(query)}))
}

// committedInTerm reports whether the leader has committed an entry of its term.
// Before that it does not know which entries of earlier terms are committed (§8).
func (n *Node) committedInTerm() bool { return n.commitIndex >= n.noopIndex }

// startReadRound starts a round of heartbeats if reads wait for one, and reports
// whether it did.
func (n *Node) startReadRound() bool {
	n.noteEarlyReads()
	if n.rules.CommitBeforeReads && !n.committedInTerm() {
		return false
	}
	started := false
	for i := len(n.reads) - 1; i >= 0 && n.reads[i].round == 0; i-- {
		if !started {
			started = true
			n.nextRound()
		}
		n.reads[i].round, n.reads[i].readIndex = n.round, n.commitIndex
	}
	return started
}

// nextRound starts a round of heartbeats. The caller sends them.
func (n *Node) nextRound() {
	n.round++
	if n.options.Reads == ReadLease {
		n.sentAt[n.round%rounds] = n.readClocks()
	}
}

// answeredRound returns the latest round that a quorum has answered.
func (n *Node) answeredRound() uint64 {
	return n.config().reachedByQuorum(n.rules.Majority, func(id sim.NodeID) uint64 {
		if id == n.id {
			return n.round
		}
		return n.progress[id].round
	})
}

// serveReads answers the reads whose round a quorum has answered.
func (n *Node) serveReads() {
	if n.role != leader || len(n.reads) == 0 || n.reads[0].round == 0 {
		return
	}
	answered, served := n.answeredRound(), 0
	for _, r := range n.reads {
		if r.round == 0 || r.round > answered || r.readIndex > n.lastApplied {
			break
		}
		n.answer(r.from, r.query)
		served++
	}
	n.reads = append(n.reads[:0], n.reads[served:]...)
}

// renewLease extends the lease if a quorum has answered a later round.
func (n *Node) renewLease() {
	if n.options.Reads != ReadLease {
		return
	}
	answered := n.answeredRound()
	if answered > n.lease.round && n.round-answered < rounds {
		n.lease.round = answered
		n.lease.sent, n.lease.received = n.sentAt[answered%rounds], n.readClocks()
	}
}

// leaseHolds reports whether this server can answer reads at once: no other leader
// can have been elected, and it knows which entries are committed.
func (n *Node) leaseHolds() bool {
	return n.lease.round > 0 && !n.lease.forfeited && n.committedInTerm() &&
		n.rules.LeaseHolds(n.readClocks(), n.lease.sent, n.lease.received, n.options.ElectionTimeout)
}

func (n *Node) readClocks() Reading { return Reading{n.env.Now(), n.env.Elapsed()} }
