package primarybackup

import (
	"cmp"
	"slices"

	"seedbed.example/protocols/values"
	"seedbed.example/sim"
)

// A peer is what a primary knows about another replica. The primary also sends
// updates to replicas that are not in the view, so that they can catch up and
// join.
type peer struct {
	id       sim.NodeID
	sent     Position // the last entry that was sent; reset if the peer lacks entries
	match    uint64   // index up to which its log is the same as the primary's
	round    uint64   // the latest one that it has answered
	caughtUp bool     // at that round it had all acknowledged updates
	silent   int      // ping intervals since the last answer
}

// command handles a client's update.
func (n *Replica) command(from sim.NodeID, m *Command) {
	if n.role != primary {
		n.notPrimary(from)
		return
	}
	if output, ok := n.machine.answered(m.Session, m.Sequence); ok {
		n.env.Send(from, &Reply{Output: output})
		return
	}
	asked := n.waiting[m.Session].sequence == m.Sequence
	n.waiting[m.Session] = waiting{from, m.Sequence}
	if asked {
		return // it is in the log, and apply answers it
	}
	n.append(Entry{Session: m.Session, Sequence: m.Sequence, Command: values.AppendInput(nil, m.Input)})
	n.noteOrdered(m)
	n.persist() // before it is sent: a restarted primary must not order another entry at this index
	n.broadcast()
	n.advance()
}

// waiting is a client whose update is not acknowledged yet.
type waiting struct {
	client   sim.NodeID
	sequence uint64
}

// append appends an entry of the current view to the log.
func (n *Replica) append(e Entry) (index uint64) {
	e.Index, e.Term = n.log.LastIndex()+1, n.view.Number
	n.log.Append(e)
	return e.Index
}

// broadcast sends an Update to every replica, even if it has no new entries:
// the answer confirms the view.
func (n *Replica) broadcast() {
	for _, p := range n.peers {
		n.send(p, Position{})
	}
}

// send sends the next entries to a replica. If it has reported a mismatch, base
// is the position before its log: it cannot truncate further back.
func (n *Replica) send(p *peer, base Position) {
	limit := n.options.MaxEntries
	if n.env.Buggify(oneEntry) {
		limit = 1
	}
	part := n.missingPart(p.sent, base, limit)
	p.sent = part.last()
	n.round++
	n.env.Send(p.id, &Update{View: n.view.Number, Part: part, Commit: n.commit, Round: n.round})
}

// update handles an Update of the primary.
func (n *Replica) update(from sim.NodeID, m *Update) {
	if !n.rules.AcceptsView(m.View, n.view.Number) {
		return
	}
	if from == n.view.Primary {
		n.lastUpdate = n.env.Elapsed()
	}
	reply := &Updated{View: m.View, Round: m.Round, Commit: m.Commit}
	if n.appendPart(&m.Part) {
		reply.Match = m.last().Index
	} else {
		reply.Last, _ = n.log.EndOf(m.Prev)
		reply.Base = n.log.Base()
	}
	n.env.Send(from, reply)
	n.apply(min(m.Commit, reply.Match))
}

// updated handles the answer to an Update, and sends what the replica lacks. It
// ignores a mismatch that is older than the last answer.
func (n *Replica) updated(from sim.NodeID, m *Updated) {
	i := slices.IndexFunc(n.peers, func(p *peer) bool { return p.id == from })
	if n.role != primary || m.View != n.view.Number || i < 0 {
		return
	}
	p := n.peers[i]
	p.silent, p.match = 0, max(p.match, m.Match)
	if m.Round > p.round {
		p.round, p.caughtUp = m.Round, m.Match >= max(m.Commit, n.viewStart)
		lacks := m.Match == 0
		if lacks {
			p.sent = m.Last
		}
		if lacks || p.sent != n.log.Last() {
			n.send(p, m.Base)
		}
	}
	n.advance()
}

// advance commits the entries that enough backups have, acknowledges the view
// when that is safe, and answers reads.
func (n *Replica) advance() {
	index := n.reachedByEnough(n.rules.Enough, n.log.LastIndex(), func(p *peer) uint64 { return p.match })
	if index >= n.viewStart && index > n.commit {
		n.env.Point(committed)
		n.apply(index)
	}
	if !n.acknowledged && n.mayAcknowledge() {
		n.acknowledged = true
		n.env.Log("acknowledges view %d", n.view.Number)
		n.ping()
	}
	n.serveReads()
}

// reachedByEnough returns the greatest number that enough backups of the view
// have reached, according to of. The number of the primary itself is own.
func (n *Replica) reachedByEnough(enough func(Mode, int, int) bool, own uint64, of func(*peer) uint64) uint64 {
	numbers := []uint64{own}
	for _, p := range n.peers {
		if slices.Contains(n.view.Backups, p.id) {
			numbers = append(numbers, min(of(p), own))
		}
	}
	slices.SortFunc(numbers, func(a, b uint64) int { return cmp.Compare(b, a) })
	for answered, number := range numbers { // reached by that many backups
		if enough(n.options.Mode, len(n.view.Backups), answered) {
			return number
		}
	}
	return 0
}

// mayAcknowledge reports whether every replica that the view service may select
// as the next primary has all updates acknowledged in earlier views, or can
// gather them.
func (n *Replica) mayAcknowledge() bool {
	switch n.options.Mode {
	case Sync:
		return !slices.ContainsFunc(n.peers, func(p *peer) bool {
			return slices.Contains(n.view.Joined, p.id) && p.match < n.viewStart
		})
	case SemiSync:
		return n.commit >= n.viewStart
	default:
		return true
	}
}

// apply applies all entries up to index, and answers the clients that wait for
// them.
func (n *Replica) apply(index uint64) {
	if index <= n.commit {
		return
	}
	for n.commit < index {
		n.commit++
		e := n.log.At(n.commit)
		n.machine.apply(e)
		if w, ok := n.waiting[e.Session]; ok && w.sequence == e.Sequence {
			delete(n.waiting, e.Session)
			output, _ := n.machine.answered(e.Session, e.Sequence)
			if n.invariants != nil {
				n.invariants.onAcknowledged(n.view.Number, e.Index, e.Digest())
			}
			n.noteAcknowledged(e.Index)
			n.env.Send(w.client, &Reply{Output: output})
		}
	}
	digest, _ := n.log.Digest(n.commit)
	if n.invariants != nil {
		n.invariants.onApplied(n.id, n.commit, digest)
	}
	n.recordProgress()
	n.saveStateIfDue()
}
