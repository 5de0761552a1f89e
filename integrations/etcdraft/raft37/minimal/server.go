// Package minimal is the smallest adapter for etcd's Raft: a replicated log without snapshots or changes of members. See
// docs/guides/library.md.
package minimal

import (
	"io"
	"log"
	"reflect"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"seedbed.example/protocols/wal"
	"seedbed.example/sim"
)

const (
	tick          = 10 * time.Millisecond
	electionTicks = 5
)

// A Command is what a client wants to have in the log.
type Command string

// A Server is a node that runs the library.
type Server struct {
	Voters []uint64
	Apply  func(index uint64, command string)

	env     sim.Env
	node    *raft.RawNode
	storage *raft.MemoryStorage
	wal     *wal.Log
	term    uint64 // for which timeout was drawn
	timeout int    // in ticks
}

// Start implements [sim.Node].
func (s *Server) Start(env sim.Env) {
	s.env = env
	s.recover()
	node, err := raft.NewRawNode(&raft.Config{
		ID: uint64(env.ID()), Storage: s.storage, ElectionTick: electionTicks, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	s.check(err)
	s.node = node
	s.work()
	s.env.After(tick, s.tick)
}

func (s *Server) tick() {
	s.node.Tick()
	s.work()
	s.env.After(tick, s.tick)
}

// Receive implements [sim.Node].
func (s *Server) Receive(_ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *pb.Message:
		_ = s.node.Step(proto.CloneOf(m)) // an error says that it was ignored
	case Command:
		_ = s.node.Propose([]byte(m)) // or that there is no leader
	}
	s.work()
}

// work does what the library asks for, in the order that its documentation demands.
func (s *Server) work() {
	for s.node.HasReady() {
		ready := s.node.Ready()
		s.save(ready)
		for _, m := range ready.Messages {
			s.env.Send(sim.NodeID(m.GetTo()), m)
		}
		for _, entry := range ready.CommittedEntries {
			s.Apply(entry.GetIndex(), string(entry.GetData()))
		}
		s.node.Advance(ready)
	}
	s.replaceTimeout()
}

// replaceTimeout overwrites the election timeout, which the library draws with crypto/rand and does not export.
func (s *Server) replaceTimeout() {
	term := s.node.BasicStatus().GetTerm()
	if s.timeout == 0 || term != s.term {
		s.term = term
		s.timeout = electionTicks + int(s.env.Rand("election timeout").N(electionTicks))
	}
	field := reflect.ValueOf(s.node).Elem().FieldByName("raft").Elem().FieldByName("randomizedElectionTimeout")
	*(*int)(field.Addr().UnsafePointer()) = s.timeout //seedbed:allow the address is only followed
}

// save writes a record with the new state and entries. A message has fields for both.
func (s *Server) save(ready raft.Ready) {
	if raft.IsEmptyHardState(ready.HardState) && len(ready.Entries) == 0 {
		return
	}
	state := s.node.BasicStatus().HardState
	record := &pb.Message{Term: state.Term, Vote: state.Vote, Commit: state.Commit, Entries: ready.Entries}
	data, err := proto.Marshal(record)
	s.check(err)
	s.wal.Append(data)
	s.check(s.wal.Write())
	s.check(s.wal.Sync())
	s.load(record)
}

// recover reads the records that have survived.
func (s *Server) recover() {
	s.storage = raft.NewMemoryStorage()
	first := &pb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &pb.ConfState{Voters: s.Voters}}
	s.check(s.storage.ApplySnapshot(&pb.Snapshot{Metadata: first}))
	file, records, err := wal.Open(s.env.Disk(), "raft")
	s.check(err)
	s.wal = file
	for _, data := range records {
		record := new(pb.Message)
		s.check(proto.Unmarshal(data, record))
		s.load(record)
	}
}

func (s *Server) load(record *pb.Message) {
	s.check(s.storage.SetHardState(&pb.HardState{Term: record.Term, Vote: record.Vote, Commit: record.Commit}))
	s.check(s.storage.Append(record.Entries))
}

// check ends the server, as a real one exits when its disk fails.
func (s *Server) check(err error) {
	if err != nil {
		s.env.Halt(err)
	}
}
