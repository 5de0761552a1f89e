//seedbed:allow the library's random election timeouts are replaced by those of the simulation

// Package raft37 is the adapter for go.etcd.io/raft/v3 from 3.7 on, whose messages are pointers.
// It also has [Contract], a world that uses all that this version allows.
package raft37

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"seedbed.example/integrations/etcdraft"
)

// Library implements [etcdraft.Library].
type Library struct{}

// Initial implements [etcdraft.Library].
func (Library) Initial(voters, learners []uint64) []byte {
	return record(nil, snapshot(1, 1, &pb.ConfState{Voters: voters, Learners: learners}, nil), nil)
}

func snapshot(index, term uint64, members *pb.ConfState, data []byte) *pb.Snapshot {
	return &pb.Snapshot{Data: data, Metadata: &pb.SnapshotMetadata{Index: &index, Term: &term, ConfState: members}}
}

// A node implements [etcdraft.Raft].
type node struct {
	*raft.RawNode
	storage *raft.MemoryStorage
	timeout etcdraft.ElectionTimeout
	members *pb.ConfState
	term    uint64
	leader  bool
	ready   raft.Ready
}

// Open implements [etcdraft.Library].
func (Library) Open(s etcdraft.Settings, records [][]byte) (etcdraft.Raft, []byte, uint64) {
	n := &node{storage: raft.NewMemoryStorage()}
	for _, r := range records {
		n.save(decode(r))
	}
	snapshot, err := n.storage.Snapshot()
	check(err)
	index := snapshot.GetMetadata().GetIndex()
	var config raft.Config
	s.Configure(&config, n.storage, index)
	n.RawNode, err = raft.NewRawNode(&config)
	check(err)
	n.timeout = s.ElectionTimeout(n.RawNode)
	return n, snapshot.GetData(), index
}

func (n *node) save(state *pb.HardState, snapshot *pb.Snapshot, entries []*pb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		check(n.storage.ApplySnapshot(snapshot))
		n.members = snapshot.GetMetadata().GetConfState()
	}
	if !raft.IsEmptyHardState(state) {
		check(n.storage.SetHardState(state))
		n.term = state.GetTerm()
	}
	check(n.storage.Append(entries))
}

func record(state *pb.HardState, snapshot *pb.Snapshot, entries []*pb.Entry) []byte {
	var r etcdraft.Record
	if !raft.IsEmptyHardState(state) {
		r.HardState = marshal(state)
	}
	if !raft.IsEmptySnap(snapshot) {
		r.Snapshot = marshal(snapshot)
	}
	for _, entry := range entries {
		r.Entries = append(r.Entries, marshal(entry))
	}
	return r.Encode()
}

// decode reads what record has returned.
func decode(r []byte) (*pb.HardState, *pb.Snapshot, []*pb.Entry) {
	saved := etcdraft.Decode(r)
	state, snapshot := new(pb.HardState), new(pb.Snapshot)
	check(proto.Unmarshal(saved.Snapshot, snapshot))
	check(proto.Unmarshal(saved.HardState, state))
	var entries []*pb.Entry
	for _, entry := range saved.Entries {
		e := new(pb.Entry)
		check(proto.Unmarshal(entry, e))
		entries = append(entries, e)
	}
	return state, snapshot, entries
}

func marshal(m proto.Message) []byte {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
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

// Step implements [etcdraft.Raft]. Messages can arrive twice, and the library changes them.
func (n *node) Step(body any) {
	_ = n.RawNode.Step(proto.CloneOf(body.(*pb.Message))) // an error says that the message was ignored
	n.timeout.Replace()
}

// Propose implements [etcdraft.Raft].
func (n *node) Propose(data []byte) { _ = n.RawNode.Propose(data) }

// ReportLostSnapshot implements [etcdraft.Raft].
func (n *node) ReportLostSnapshot(to uint64) { n.ReportSnapshot(to, raft.SnapshotFailure) }

// Change implements [etcdraft.Raft].
func (n *node) Change(c etcdraft.Change) {
	kind := pb.ConfChangeAddNode
	if c.Learner {
		kind = pb.ConfChangeAddLearnerNode
	}
	if c.Remove {
		kind = pb.ConfChangeRemoveNode
	}
	change := &pb.ConfChangeV2{Changes: []*pb.ConfChangeSingle{{Type: &kind, NodeId: &c.Server}}}
	if c.Joint {
		change.Transition = pb.ConfChangeTransitionJointImplicit.Enum()
	}
	_ = n.ProposeConfChange(change) // an error says that it was dropped
}

// State implements [etcdraft.Raft].
func (n *node) State() etcdraft.State {
	status := n.Status()
	last, err := n.storage.LastIndex()
	check(err)
	voters, learners := n.members.GetVoters(), n.members.GetLearners()
	return etcdraft.State{Role: status.RaftState.String(), Term: status.GetTerm(), Commit: status.GetCommit(), Last: last, Voters: voters, Learners: learners}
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
	out := etcdraft.Ready{Sync: rd.MustSync || !raft.IsEmptySnap(rd.Snapshot)}
	if n.leader {
		out.Role = fmt.Sprint("leader of term ", n.term)
	}
	if !raft.IsEmptyHardState(rd.HardState) || !raft.IsEmptySnap(rd.Snapshot) || len(rd.Entries) > 0 {
		out.Save = record(rd.HardState, rd.Snapshot, rd.Entries)
	}
	if !raft.IsEmptySnap(rd.Snapshot) {
		out.Snapshot, out.Index = rd.Snapshot.GetData(), rd.Snapshot.GetMetadata().GetIndex()
	}
	for _, m := range rd.Messages {
		out.Messages = append(out.Messages, etcdraft.Message{To: m.GetTo(), Kind: m.GetType().String(), Snapshot: m.GetType() == pb.MsgSnap, Body: m})
	}
	for _, entry := range rd.CommittedEntries {
		e := etcdraft.Entry{Index: entry.GetIndex(), Data: entry.GetData()}
		if entry.GetType() != pb.EntryNormal {
			e = etcdraft.Entry{Index: entry.GetIndex(), Change: func() { n.apply(entry) }}
		}
		out.Committed = append(out.Committed, e)
	}
	for _, read := range rd.ReadStates {
		out.Reads = append(out.Reads, etcdraft.Read{Index: read.Index, Context: string(read.RequestCtx)})
	}
	return out, true
}

// apply changes the members.
func (n *node) apply(entry *pb.Entry) { n.members = n.ApplyConfChange(changeIn(entry)) }

// Advance implements [etcdraft.Raft].
func (n *node) Advance() {
	n.RawNode.Advance(n.ready)
	n.timeout.Replace()
}

// Renew implements [etcdraft.Raft].
func (n *node) Renew(message any, index uint64, data []byte) {
	term, err := n.storage.Term(index)
	check(err)
	message.(*pb.Message).Snapshot = snapshot(index, term, n.members, data)
}

// Snapshot implements [etcdraft.Raft].
func (n *node) Snapshot(index uint64, data []byte) []byte {
	snapshot, err := n.storage.CreateSnapshot(index, n.members, data)
	check(err)
	check(n.storage.Compact(index))
	state, _, err := n.storage.InitialState()
	check(err)
	last, err := n.storage.LastIndex()
	check(err)
	var entries []*pb.Entry
	if last > index {
		entries, err = n.storage.Entries(index+1, last+1, 1<<60)
		check(err)
	}
	return record(state, snapshot, entries)
}
