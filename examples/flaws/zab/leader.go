package zab

import (
	"slices"

	"seedbed.example/examples/flaws/zab/election"
	"seedbed.example/examples/flaws/zab/txnlog"
	"seedbed.example/sim"
)

// A phase says how far a leader, or its session with one follower, has got. The leader moves on with a quorum.
type phase int

const (
	connecting    phase = iota // the epoch is not chosen or not offered yet
	offering                   // it is offered
	accepted                   // a follower has accepted it
	synchronizing              // the history is sent
	broadcasting               // and acknowledged
)

// A learner is what the leader knows of a follower.
type learner struct {
	id      sim.NodeID
	session Session
	seq     int
	phase   phase
	votes   bool        // it has accepted the epoch from no other leader
	last    txnlog.Zxid // the end of its log
	heard   int         // the tick of its last packet
}

// A leader lasts for at most one epoch.
type leader struct {
	p         *Peer
	phase     phase
	epoch     uint64 // while connecting, the highest that a follower has accepted
	committed txnlog.Zxid
	ticks     int
	learners  map[sim.NodeID]*learner
	clients   map[txnlog.Zxid]sim.NodeID
}

// those returns the learners that meet a condition.
func (l *leader) those(meets func(*learner) bool) (found []*learner) {
	for _, id := range l.p.Peers {
		f := l.learners[id]
		if f != nil && meets(f) {
			found = append(found, f)
		}
	}
	return found
}

func (l *leader) in(phase phase) []*learner {
	return l.those(func(f *learner) bool { return f.phase == phase })
}

// hasQuorum counts the leader too.
func (l *leader) hasQuorum(meets func(*learner) bool) bool {
	return len(l.those(meets))+1 >= l.p.quorum()
}

func (l *leader) send(f *learner, packet Packet) {
	f.seq++
	packet.Session, packet.Seq = f.session, f.seq
	packet.Epoch, packet.Committed = l.epoch, l.committed
	l.p.env.Send(f.id, &packet)
}

// broadcast sends a packet to the followers that were sent the history.
func (l *leader) broadcast(packet Packet) {
	for _, f := range l.those(func(f *learner) bool { return f.phase >= synchronizing }) {
		l.send(f, packet)
	}
}

func (l *leader) tick() {
	l.ticks++
	for _, f := range l.those(func(f *learner) bool { return l.ticks-f.heard > syncLimit }) {
		delete(l.learners, f.id)
	}
	if l.ticks > syncLimit && len(l.in(broadcasting))+1 < l.p.quorum() {
		l.p.look()
		return
	}
	l.broadcast(Packet{Type: Ping})
}

func (l *leader) receive(from sim.NodeID, packet *Packet) {
	f := l.learners[from]
	switch {
	case packet.Type == FollowerInfo && l.phase != connecting && packet.Epoch > l.epoch:
		l.p.look()
		return
	case packet.Type == FollowerInfo && (f == nil || f.session.Follower != packet.Session.Follower):
		f = &learner{id: from, session: Session{packet.Session.Follower, l.p.drawID()}}
		l.learners[from] = f
		l.epoch = max(l.epoch, packet.Epoch)
	case f == nil || packet.Session != f.session:
		return
	case packet.Type == AckEpoch && f.phase == offering:
		f.phase, f.last = accepted, packet.Zxid
		f.votes = packet.Vote != nil
		if f.votes && l.phase == offering && l.isBehind(packet.Vote.Candidate) {
			l.p.look()
			return
		}
	case packet.Type == Ack && f.phase == synchronizing:
		f.phase, f.last = broadcasting, packet.Zxid
	case packet.Type == Ack && f.phase == broadcasting:
		f.last = max(f.last, packet.Zxid)
	}
	f.heard = l.ticks
	l.establish()
	if l.phase == broadcasting {
		l.commit()
	}
}

func (l *leader) isBehind(other election.Candidate) bool {
	other.ID = l.p.env.ID()
	return other.Beats(l.p.Self())
}

// establish takes the leader and its followers through the phases, as far as it has quorums.
func (l *leader) establish() {
	p := l.p
	if l.phase == connecting && len(l.learners)+1 >= p.quorum() {
		l.phase = offering
		l.epoch = max(l.epoch, p.AcceptedEpoch) + 1
		p.check(p.SetAccepted(l.epoch))
	}
	if l.phase == connecting {
		return
	}
	for _, f := range l.in(connecting) {
		f.phase = offering
		l.send(f, Packet{Type: LeaderInfo})
	}
	if l.phase == offering && l.hasQuorum(func(f *learner) bool { return f.votes }) {
		l.phase = synchronizing
		p.check(p.SetCurrent(l.epoch))
	}
	if l.phase == offering {
		return
	}
	for _, f := range l.in(accepted) {
		f.phase = synchronizing
		common, txns := l.diff(f.last)
		l.send(f, Packet{Type: NewLeader, Zxid: common, Txns: slices.Clone(txns)})
	}
	if l.phase == synchronizing && len(l.in(broadcasting))+1 >= p.quorum() {
		l.phase = broadcasting
		p.env.Log("leads epoch %d", l.epoch)
	}
}

// diff returns the last transaction that a follower has in common with the leader, and those after it.
func (l *leader) diff(last txnlog.Zxid) (txnlog.Zxid, []txnlog.Txn) {
	if last == l.p.LastZxid() {
		return last, nil
	}
	for _, txns := range [][]txnlog.Txn{l.p.cache, l.p.Log} {
		n := txnlog.UpTo(txns, last)
		if n > 0 {
			return txns[n-1].Zxid, txns[n:]
		}
	}
	return 0, l.p.Log
}

func (l *leader) propose(client sim.NodeID, write *Write) {
	txn := txnlog.Txn{Zxid: max(l.p.LastZxid(), txnlog.Zxid(l.epoch<<32)) + 1, Data: write.Data}
	l.clients[txn.Zxid] = client
	l.p.logProposal(txn)
	l.broadcast(Packet{Type: Proposal, Txns: []txnlog.Txn{txn}})
}

// commit applies what a quorum has logged in this epoch, and tells the clients and the followers.
func (l *leader) commit() {
	before := l.committed
	for _, txn := range l.p.Log[txnlog.UpTo(l.p.Log, before):] {
		if !l.hasQuorum(func(f *learner) bool { return f.phase == broadcasting && f.last >= txn.Zxid }) {
			break
		}
		l.committed = txn.Zxid
		l.p.apply(txn.Zxid)
		if client, ok := l.clients[txn.Zxid]; ok {
			delete(l.clients, txn.Zxid)
			l.p.env.Send(client, &Written{OK: true})
		}
	}
	if l.committed > before {
		l.broadcast(Packet{Type: Commit})
	}
}
