package raft37

import (
	"errors"
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"seedbed.example/integrations/etcdraft"
	"seedbed.example/protocols/wal"
)

// A storage is the [raft.Storage] of a server of [Contract]. Members and snapshots come from the state machine.
type storage struct {
	*raft.MemoryStorage
	state *state
	base  uint64 // the index of the snapshot with which the log on the disk begins
}

// InitialState implements [raft.Storage]. The library applies no change again that is at or before Config.Applied.
func (s *storage) InitialState() (*pb.HardState, *pb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, proto.CloneOf(s.state.Members), err
}

// Snapshot implements [raft.Storage]. It returns the newest one, since an older one may lack the receiver as a member.
func (s *storage) Snapshot() (*pb.Snapshot, error) {
	if s.state.Index > s.base {
		return s.state.snapshot(), nil
	}
	return s.MemoryStorage.Snapshot()
}

func (s *storage) add(hard *pb.HardState, snapshot *pb.Snapshot, entries []*pb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		check(s.ApplySnapshot(snapshot))
		s.base = snapshot.GetMetadata().GetIndex()
	}
	if !raft.IsEmptyHardState(hard) {
		check(s.SetHardState(hard))
	}
	check(s.Append(entries))
}

// load reads the log and the state machine from the disk.
func (s *server) load() {
	var initial [][]byte
	if isMember(s.initial, s.id) {
		first := state{Store: etcdraft.NewStore(), Index: 1, Term: 1, Members: s.initial, Changed: 1}
		hard := &pb.HardState{Term: &first.Term, Commit: &first.Index}
		initial = append(initial, record(hard, first.snapshot(), nil))
	}
	log, records, err := wal.Open(s.env.Disk(), "raft", initial...)
	s.haltAfter(err)
	s.log, s.storage = log, &storage{MemoryStorage: raft.NewMemoryStorage(), state: &s.state}
	for _, r := range records {
		s.storage.add(decode(r))
	}
	saved, err := wal.Load(s.env.Disk(), "state")
	s.haltAfter(err)
	if s.state = decodeState(saved); s.state.Index < s.storage.base {
		snapshot, err := s.storage.MemoryStorage.Snapshot()
		check(err)
		s.state = decodeState(snapshot.GetData())
	}
	s.saved = s.state.Index
}

// write adds to the log, atomically if it must be durable. Otherwise only a snapshot is synced.
func (s *server) write(hard *pb.HardState, snapshot *pb.Snapshot, entries []*pb.Entry, durable bool) {
	for _, e := range entries {
		s.agree(s.env.ID(), fact{entryInLog, e.GetIndex(), e.GetTerm()}, string(e.GetData()))
	}
	s.storage.add(hard, snapshot, entries)
	if durable = durable || s.syncAlways; !durable && !raft.IsEmptySnap(snapshot) {
		s.log.Append(record(nil, snapshot, nil))
		s.haltAfter(s.log.Sync())
		snapshot = nil
	}
	if !raft.IsEmptyHardState(hard) || !raft.IsEmptySnap(snapshot) || len(entries) > 0 {
		s.log.Append(record(hard, snapshot, entries))
		s.haltAfter(s.log.Write())
		s.unsynced = true
		s.pass(written, 100)
	}
	if durable && s.unsynced {
		s.haltAfter(s.log.Sync())
		s.unsynced = false
	}
}

// maintain saves the state machine and compacts the log, if it is time for that.
func (s *server) maintain() {
	index := s.state.Index
	if s.saveEvery > 0 && index >= s.saved+s.saveEvery {
		s.haltAfter(wal.Save(s.env.Disk(), "state", s.state.encode()))
		s.saved = index
	}
	// Only what the library knows to be applied may be compacted.
	if s.snapshotEvery == 0 || index < s.storage.base+s.snapshotEvery || index > s.raft.BasicStatus().Applied {
		return
	}
	snapshot, err := s.storage.CreateSnapshot(index, s.state.Members, s.state.encode())
	check(err)
	if err := s.storage.Compact(index - min(index, s.retain)); !errors.Is(err, raft.ErrCompacted) {
		check(err)
	}
	var entries []*pb.Entry
	if last, _ := s.storage.LastIndex(); last > index {
		entries, err = s.storage.Entries(index+1, last+1, math.MaxUint64)
		check(err)
	}
	hard, _, err := s.storage.InitialState()
	check(err)
	s.haltAfter(s.log.Replace(func() { s.log.Append(record(hard, snapshot, entries)) }))
	s.storage.base, s.unsynced = index, false
}

func (s *server) haltAfter(err error) {
	if err != nil {
		s.env.Halt(err)
	}
}
