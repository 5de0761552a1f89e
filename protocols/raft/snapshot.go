package raft

import (
	"fmt"

	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
)

// takeSnapshot replaces the applied entries by a snapshot, if there are
// SnapshotEvery of them (§7).
func (n *Node) takeSnapshot() {
	applied := n.lastApplied - n.log.Base().Index
	if applied == 0 || applied < uint64(n.options.SnapshotEvery) && !n.env.Buggify(earlySnapshot) {
		return
	}
	s := n.log.SnapshotAt(n.lastApplied, n.machine.encode(n.configUpTo(n.lastApplied), n.rules.SnapshotSessions))
	n.noteSnapshot(s.Position)
	n.saveSnapshot(s)
}

// saveSnapshot makes a snapshot durable, and then discards the entries that it
// replaces. This also makes pending entries durable.
func (n *Node) saveSnapshot(s *replog.Snapshot) {
	n.haltOn(n.log.Save(s))
	n.env.Point(snapshotSaved)
	n.haltOn(n.log.Compact())
	n.syncedIndex = n.log.LastIndex()
}

// sendSnapshot sends a follower the next chunk of a snapshot. As long as none has
// arrived, that is the latest snapshot.
func (n *Node) sendSnapshot(p *progress) {
	if p.snapshot == nil || p.snapshot.Index < n.log.Snapshot().Index && p.offset == 0 {
		p.snapshot, p.offset = n.log.Snapshot(), 0
	}
	s := p.snapshot
	end := min(p.offset+n.options.ChunkSize, len(s.Data))
	n.env.Send(p.id, &InstallSnapshot{
		Term: n.currentTerm, LastIncludedIndex: s.Index, LastIncludedTerm: s.Term,
		Offset: p.offset, Data: s.Data[p.offset:end:end], Done: end == len(s.Data), Round: n.round,
	})
}

// incoming is a snapshot of which some chunks have arrived.
type incoming struct {
	lastIncludedIndex, lastIncludedTerm uint64
	data                                []byte
}

// installSnapshot implements the receiver of the InstallSnapshot RPC (figure 13).
func (n *Node) installSnapshot(from sim.NodeID, m *InstallSnapshot) {
	if m.Term < n.currentTerm {
		n.persistAndSend(from, &InstallSnapshotReply{Term: n.currentTerm})
		return
	}
	n.followLeader(from, m.Term)
	reply := &InstallSnapshotReply{Term: n.currentTerm, LastIncludedIndex: m.LastIncludedIndex, Round: m.Round}
	if m.LastIncludedIndex <= n.commitIndex {
		reply.Installed = true // the log has these entries already
		n.persistAndSend(from, reply)
		return
	}
	in := &n.incoming
	if in.lastIncludedIndex != m.LastIncludedIndex || in.lastIncludedTerm != m.LastIncludedTerm || m.Offset == 0 {
		*in = incoming{lastIncludedIndex: m.LastIncludedIndex, lastIncludedTerm: m.LastIncludedTerm}
	}
	if m.Offset == len(in.data) {
		in.data = append(in.data, m.Data...)
		if m.Done {
			n.install(&replog.Snapshot{Position: Position{Term: m.LastIncludedTerm, Index: m.LastIncludedIndex}, Data: in.data})
			*in = incoming{}
			reply.Installed = true
		}
	}
	reply.Offset = len(in.data)
	n.persistAndSend(from, reply)
}

// install replaces the state machine and the log by a complete snapshot. If the
// log has the snapshot's last entry, the entries that follow it are kept (§7).
func (n *Node) install(s *replog.Snapshot) {
	config, digest, err := n.machine.decode(s.Data)
	if err != nil {
		n.env.Halt(fmt.Errorf("snapshot from the leader: %w", err))
	}
	s.Digest = digest
	n.env.Point(snapshotArrived)
	// The term must be durable before the snapshot. Otherwise, after a crash
	// between the two, this server could follow a leader of an earlier term that
	// lacks committed entries.
	n.persist(true)
	later := []configAt(nil)
	if n.log.Has(s.Position) {
		later = configsAfter(n.configs, s.Index)
	}
	n.configs = append([]configAt{{s.Index, config}}, later...)
	n.saveSnapshot(s)
	n.commitIndex = max(n.commitIndex, s.Index)
	n.lastApplied = s.Index
	n.env.Sometimes("a snapshot was installed", true)
	n.env.Log("installs a snapshot up to entry %v", s.Position)
	if n.invariants != nil {
		n.invariants.onApplied(n.id, s.Index, digest)
	}
}

func configsAfter(configs []configAt, index uint64) []configAt {
	for i, c := range configs {
		if c.index > index {
			return configs[i:]
		}
	}
	return nil
}
