package readindex

import (
	"slices"

	"seedbed.example/sim"
)

// A pendingRead waits until a quorum has answered a heartbeat with its context. That shows that no other leader had
// been elected when the read arrived, and so that index covers every write that was acknowledged by then.
type pendingRead struct {
	from    sim.NodeID
	id      uint64
	index   int
	context uint64
	acks    map[sim.NodeID]bool
}

// readOnly is the leader's queue of reads. It lasts for one term.
type readOnly struct {
	queue    []*pendingRead
	sequence uint64
}

func (r *readOnly) lastContext() uint64 {
	if len(r.queue) == 0 {
		return 0
	}
	return r.queue[len(r.queue)-1].context
}

// addRead handles a member's request for a read index. The member repeats one that is dropped.
func (n *Member) addRead(from sim.NodeID, id uint64) {
	// FLAW: until it commits an entry of its own, a leader may not know how far the last one got.
	// FIX: it gives out no index before that.
	if n.Log[n.Commit].Term != n.Term && !n.Flaws.EarlyRead {
		return
	}
	if slices.ContainsFunc(n.readOnly.queue, func(read *pendingRead) bool { return read.id == id }) {
		return
	}
	read := &pendingRead{from: from, id: id, index: n.Commit, acks: map[sim.NodeID]bool{n.env.ID(): true}}
	if n.Flaws.ReusedContext {
		// FLAW: if this request was answered before, a late answer to those heartbeats confirms it, and the reads ahead of it.
		read.context = id
	} else {
		n.readOnly.sequence++ // FIX
		read.context = n.readOnly.sequence
	}
	n.readOnly.queue = append(n.readOnly.queue, read)
	n.heartbeat()
}

// confirmReads counts an answer to a heartbeat. A quorum for one read also confirms all that arrived before it.
func (n *Member) confirmReads(from sim.NodeID, context uint64) {
	queue := n.readOnly.queue
	i := slices.IndexFunc(queue, func(read *pendingRead) bool { return read.context == context })
	if i < 0 {
		return
	}
	queue[i].acks[from] = true
	if len(queue[i].acks) < n.quorum() {
		return
	}
	n.readOnly.queue = queue[i+1:]
	for _, read := range queue[:i+1] {
		n.deliver(read.from, &Message{Type: MsgReadIndexResp, Term: n.Term, Index: read.index, Context: read.id})
	}
}
