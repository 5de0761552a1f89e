//seedbed:allow the library's random election timeouts are replaced by those of the simulation

// Package raft36 is the adapter for go.etcd.io/raft/v3 up to 3.6.
package raft36

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"seedbed.example/integrations/etcdraft"
)

// Library implements [etcdraft.Library].
type Library struct{}

// Initial implements [etcdraft.Library].
func (Library) Initial(voters, learners []uint64) []byte {
	snapshot := pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: members(voters, learners)}}
	return record(pb.HardState{}, snapshot, nil)
}

// A node implements [etcdraft.Raft].
type node struct {
	*raft.RawNode
	storage *raft.MemoryStorage
	timeout etcdraft.ElectionTimeout
	members pb.ConfState
	term    uint64
	leader  bool
	ready   raft.Ready
}

// Open implements [etcdraft.Library].
func (Library) Open(s etcdraft.Settings, records [][]byte) (etcdraft.Raft, []byte, uint64) {
	n := &node{storage: raft.NewMemoryStorage()}
	for _, r := range records {
		saved := etcdraft.Decode(r)
		var snapshot pb.Snapshot
		var state pb.HardState
		entries := make([]pb.Entry, len(saved.Entries))
		check(snapshot.Unmarshal(saved.Snapshot))
		check(state.Unmarshal(saved.HardState))
		for i, entry := range saved.Entries {
			check(entries[i].Unmarshal(entry))
		}
		n.save(state, snapshot, entries)
	}
	snapshot, err := n.storage.Snapshot()
	check(err)
	var config raft.Config
	s.Configure(&config, n.storage, snapshot.Metadata.Index)
	n.RawNode, err = newRawNode(&config)
	check(err)
	n.timeout = s.ElectionTimeout(n.RawNode)
	return n, snapshot.Data, snapshot.Metadata.Index
}

func (n *node) save(state pb.HardState, snapshot pb.Snapshot, entries []pb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		check(n.storage.ApplySnapshot(snapshot))
		n.members = snapshot.Metadata.ConfState
	}
	if !raft.IsEmptyHardState(state) {
		check(n.storage.SetHardState(state))
		n.term = state.Term
	}
	check(n.storage.Append(entries))
}

func record(state pb.HardState, snapshot pb.Snapshot, entries []pb.Entry) []byte {
	r := etcdraft.Record{HardState: marshal(&state)}
	if !raft.IsEmptySnap(snapshot) {
		r.Snapshot = marshal(&snapshot)
	}
	for i := range entries {
		r.Entries = append(r.Entries, marshal(&entries[i]))
	}
	return r.Encode()
}

func marshal(m interface{ Marshal() ([]byte, error) }) []byte {
	b, err := m.Marshal()
	check(err)
	return b
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// Tick implements [etcdraft.Raft].
func (n *node) Tick() {
	n.timeout.Tick(n.RawNode.Tick)
}

// Step implements [etcdraft.Raft]. Messages can arrive twice, and the library changes their entries.
func (n *node) Step(body any) {
	m := *body.(*pb.Message)
	m.Entries = slices.Clone(m.Entries)
	_ = n.RawNode.Step(m) // an error says that the message was ignored
	n.timeout.Replace()
}

// Propose implements [etcdraft.Raft].
func (n *node) Propose(data []byte) { _ = n.RawNode.Propose(data) }

// ReportLostSnapshot implements [etcdraft.Raft].
func (n *node) ReportLostSnapshot(to uint64) { n.ReportSnapshot(to, raft.SnapshotFailure) }

// State implements [etcdraft.Raft].
func (n *node) State() etcdraft.State {
	status := n.Status()
	last, err := n.storage.LastIndex()
	check(err)
	voters, learners := votersAndLearners(&n.members)
	return etcdraft.State{Role: status.RaftState.String(), Term: status.Term, Commit: status.Commit, Last: last, Voters: voters, Learners: learners}
}

// Ready implements [etcdraft.Raft].
func (n *node) Ready() (etcdraft.Ready, bool) {
	if !n.HasReady() {
		return etcdraft.Ready{}, false
	}
	rd := n.RawNode.Ready()
	n.ready = rd
	n.save(rd.HardState, rd.Snapshot, rd.Entries)
	if rd.SoftState != nil {
		n.leader = rd.RaftState == raft.StateLeader
	}
	out := etcdraft.Ready{Sync: mustSync(&n.ready) || !raft.IsEmptySnap(rd.Snapshot)}
	if n.leader {
		out.Role = fmt.Sprint("leader of term ", n.term)
	}
	if !raft.IsEmptyHardState(rd.HardState) || !raft.IsEmptySnap(rd.Snapshot) || len(rd.Entries) > 0 {
		out.Save = record(rd.HardState, rd.Snapshot, rd.Entries)
	}
	if !raft.IsEmptySnap(rd.Snapshot) {
		out.Snapshot, out.Index = rd.Snapshot.Data, rd.Snapshot.Metadata.Index
	}
	for i := range rd.Messages {
		m := &rd.Messages[i]
		out.Messages = append(out.Messages, etcdraft.Message{To: m.To, Kind: m.Type.String(), Snapshot: m.Type == pb.MsgSnap, Body: m})
	}
	slices.SortStableFunc(out.Messages, func(a, b etcdraft.Message) int { return int(a.To) - int(b.To) }) // some versions walk a map
	for _, entry := range rd.CommittedEntries {
		e := etcdraft.Entry{Index: entry.Index, Data: entry.Data}
		if entry.Type != pb.EntryNormal {
			e = etcdraft.Entry{Index: entry.Index, Change: func() { n.apply(entry) }}
		}
		out.Committed = append(out.Committed, e)
	}
	out.Reads = reads(&n.ready)
	return out, true
}

// Advance implements [etcdraft.Raft].
func (n *node) Advance() {
	n.RawNode.Advance(n.ready)
	n.timeout.Replace()
}

// Renew implements [etcdraft.Raft].
func (n *node) Renew(message any, index uint64, data []byte) {
	term, err := n.storage.Term(index)
	check(err)
	snapshot := pb.Snapshot{Data: data, Metadata: pb.SnapshotMetadata{Index: index, Term: term, ConfState: n.members}}
	setSnapshot(message.(*pb.Message), snapshot)
}

// Snapshot implements [etcdraft.Raft].
func (n *node) Snapshot(index uint64, data []byte) []byte {
	snapshot, err := n.storage.CreateSnapshot(index, &n.members, data)
	check(err)
	check(n.storage.Compact(index))
	state, _, err := n.storage.InitialState()
	check(err)
	last, err := n.storage.LastIndex()
	check(err)
	var entries []pb.Entry
	if last > index {
		entries, err = n.storage.Entries(index+1, last+1, 1<<60)
		check(err)
	}
	return record(state, snapshot, entries)
}
