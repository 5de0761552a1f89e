package zab

import (
	"seedbed.example/examples/flaws/zab/election"
	"seedbed.example/examples/flaws/zab/txnlog"
	"seedbed.example/sim"
)

// A follower lasts for one session with the leader.
type follower struct {
	p       *Peer
	leader  sim.NodeID
	session Session
	seq     int
	silence int // in ticks
}

func (f *follower) send(packet *Packet) {
	packet.Session = f.session
	f.p.env.Send(f.leader, packet)
}

func (f *follower) connect() { f.send(&Packet{Type: FollowerInfo, Epoch: f.p.AcceptedEpoch}) }

func (f *follower) tick() {
	f.silence++
	if f.silence > syncLimit {
		f.p.look()
	} else if f.seq == 0 {
		f.connect()
	}
}

func (f *follower) receive(packet *Packet) {
	p := f.p
	if f.seq == 0 && packet.Type == LeaderInfo && packet.Session.Follower == f.session.Follower {
		f.session = packet.Session
	}
	if packet.Session != f.session || packet.Seq <= f.seq {
		return
	}
	if packet.Seq > f.seq+1 || packet.Epoch < p.AcceptedEpoch {
		p.look()
		return
	}
	f.seq++
	f.silence = 0
	switch packet.Type {
	case LeaderInfo:
		// Only the first leader who offers an epoch may count this server for it, so only that one gets a vote.
		ack := &Packet{Type: AckEpoch, Zxid: p.LastZxid()}
		if packet.Epoch > p.AcceptedEpoch {
			ack.Vote = &election.Vote{Candidate: p.Self()}
		}
		p.check(p.SetAccepted(packet.Epoch))
		f.send(ack)
		return
	case NewLeader:
		f.synchronize(packet)
	case Proposal:
		p.logProposal(packet.Txns[0])
	}
	p.apply(packet.Committed)
	if packet.Type != Commit {
		f.send(&Packet{Type: Ack, Zxid: p.LastZxid()})
	}
}

// synchronize replaces what follows packet.Zxid in the log by the leader's transactions.
func (f *follower) synchronize(packet *Packet) {
	p := f.p
	keep := txnlog.UpTo(p.Log, packet.Zxid)
	p.env.Always("no committed transaction is truncated", keep >= p.applied)
	if keep < len(p.Log) {
		p.check(p.Truncate(keep))
		p.cache = p.cache[:txnlog.UpTo(p.cache, packet.Zxid)]
	}
	if p.Flaws.EpochFirst {
		// FLAW: after a crash between these two, the epoch wins an election for a log that lacks committed transactions.
		p.check(p.SetCurrent(packet.Epoch))
		p.check(p.Append(packet.Txns...))
	} else {
		p.check(p.Append(packet.Txns...)) // FIX
		p.check(p.SetCurrent(packet.Epoch))
	}
	committed := txnlog.UpTo(packet.Txns, packet.Committed)
	// FLAW: committed transactions bypass the cache. If this server gets to lead, it passes the hole on.
	// FIX: they are cached like the others.
	if !p.Flaws.CacheHole {
		p.cache = append(p.cache, packet.Txns[:committed]...)
	}
	p.cache = append(p.cache, packet.Txns[committed:]...)
}
