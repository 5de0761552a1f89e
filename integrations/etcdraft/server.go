package etcdraft

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"seedbed.example/protocols/wal"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Server is a server of a replicated key-value store.
type Server struct {
	cluster *Cluster
	env     sim.Env
	raft    Raft
	log     *wal.Log
	store   Store
	applied uint64
	saved   uint64                   // the index of the last snapshot
	writes  map[RequestID]sim.NodeID // who waits for an answer
	reads   map[string]*read         // by context, until the library allows them
	allowed []*read                  // until their index has been applied
	role    string
	tick    sim.Timer
}

// A read is a request to read. Its client may wait for the answer at several ports.
type read struct {
	key    string
	answer []sim.NodeID
	index  uint64 // of an entry that must be applied first
}

// A Transfer asks the leader to let another server take over.
type Transfer struct{ To uint64 }

const tick = 10 * time.Millisecond

// Start implements [sim.Node].
func (s *Server) Start(env sim.Env) {
	s.env, s.writes, s.reads = env, make(map[RequestID]sim.NodeID), make(map[string]*read)
	c := s.cluster
	log, records, err := wal.Open(env.Disk(), "raft", c.library.Initial(c.voters, c.learners))
	s.check(err)
	settings := c.settings
	settings.ID = uint64(env.ID())
	settings.Log = env.Log
	settings.Timeout = env.Rand("election timeout").N
	s.log = log
	var snapshot []byte
	var index uint64
	s.raft, snapshot, index = c.library.Open(settings, records)
	s.restore(snapshot, index)
	s.tick = env.NewTimer(func() {
		s.raft.Tick()
		s.work()
		s.tick.Reset(tick)
	})
	s.tick.Reset(tick / time.Duration(settings.ID)) // otherwise all may begin their elections at the same time
	s.work()
}

func (s *Server) check(err error) {
	if err != nil {
		s.env.Halt(err)
	}
}

// Status describes the server in traces and reports.
func (s *Server) Status() string {
	state := s.raft.State()
	text := fmt.Sprintf("%s, term %d, commit %d, last index %d, voters %v", state.Role, state.Term, state.Commit, state.Last, state.Voters)
	if s.cluster.settings.CheckQuorum {
		text += ", checks quorum"
	}
	if slices.Contains(state.Learners, uint64(s.env.ID())) && !s.cluster.agree(state.Voters) {
		text += ", a learner that others count as a voter"
	}
	return text
}

// Receive implements [sim.Node].
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Message:
		s.raft.Step(m.Body)
	case Change:
		s.env.Log("proposes to %v", m)
		s.raft.Change(m)
	case Transfer:
		s.raft.TransferLeader(m.To)
	case *Request:
		if reader, ok := s.raft.(Reader); ok && m.Input.F == history.Read {
			reader.ReadIndex(s.read(from, m))
			break
		}
		s.writes[m.RequestID] = from
		s.raft.Propose(m.Command())
	}
	s.work()
}

// read notes a read until the library allows it, and returns its context. A client that tries again may use the same context.
func (s *Server) read(from sim.NodeID, m *Request) []byte {
	context := binary.AppendUvarint(binary.AppendUvarint(nil, m.Client), m.Number)
	if s.cluster.freshContexts {
		context = binary.AppendUvarint(binary.AppendUvarint(context, uint64(s.env.ID())), uint64(from.Port()))
	}
	r := s.reads[string(context)]
	if r == nil {
		r = &read{key: m.Input.Key}
		s.reads[string(context)] = r
	}
	r.answer = append(r.answer, from)
	return context
}

// work does what the library says, until there is nothing to do.
func (s *Server) work() {
	for {
		ready, ok := s.raft.Ready()
		if !ok {
			return
		}
		if ready.Role != s.role {
			s.role = ready.Role
			state := s.raft.State()
			s.env.Log("has commit index %d, last index %d, voters %v, learners %v", state.Commit, state.Last, state.Voters, state.Learners)
			s.env.Role("%s", s.role)
		}
		if ready.Save != nil {
			s.log.Append(ready.Save)
			s.check(s.log.Write())
		}
		if ready.Sync {
			s.check(s.log.Sync())
		}
		for i := range ready.Messages {
			s.send(&ready.Messages[i])
		}
		if ready.Snapshot != nil {
			s.restore(ready.Snapshot, ready.Index)
		}
		for _, entry := range ready.Committed {
			s.apply(entry)
		}
		for _, allowed := range ready.Reads {
			if r := s.reads[allowed.Context]; r != nil {
				delete(s.reads, allowed.Context)
				r.index = allowed.Index
				s.env.Log("may read %s at index %d", r.key, r.index)
				s.allowed = append(s.allowed, r)
			}
		}
		s.raft.Advance()
		s.answerReads()
		if every := s.cluster.snapshotEvery; every > 0 && s.applied >= s.saved+every {
			s.snapshot()
		}
	}
}

func (s *Server) send(m *Message) {
	if m.Snapshot {
		s.raft.Renew(m.Body, s.applied, s.encoded())
	}
	s.env.Send(sim.NodeID(m.To), m)
	if m.Snapshot {
		// Report every snapshot as lost after a while. The library ignores that if it was acknowledged.
		s.env.After(20*tick, func() {
			s.raft.ReportLostSnapshot(m.To)
			s.work()
		})
	}
}

// restore replaces the store by a snapshot.
func (s *Server) restore(snapshot []byte, index uint64) {
	s.store = NewStore()
	if len(snapshot) > 0 {
		s.check(json.Unmarshal(snapshot, &s.store))
	}
	s.applied, s.saved = index, index
}

func (s *Server) apply(entry Entry) {
	s.applied = entry.Index
	if entry.Change != nil {
		entry.Change()
		c, state := s.cluster, s.raft.State()
		s.env.Log("applies a change of members at index %d: voters %v, learners %v", entry.Index, state.Voters, state.Learners)
		c.removed = c.removed || !slices.Contains(slices.Concat(state.Voters, state.Learners), c.changing)
	}
	if len(entry.Data) == 0 {
		return
	}
	r, out := s.store.Apply(entry.Data)
	if from, waits := s.writes[r]; waits {
		delete(s.writes, r)
		s.env.Send(from, out)
	}
}

func (s *Server) answerReads() {
	s.allowed = slices.DeleteFunc(s.allowed, func(r *read) bool {
		if r.index > s.applied {
			return false
		}
		value, found := s.store.Values[r.key]
		for _, from := range r.answer {
			s.env.Send(from, history.Output{Value: value, Found: found})
		}
		return true
	})
}

// snapshot replaces the log by a snapshot of the store.
func (s *Server) snapshot() {
	record := s.raft.Snapshot(s.applied, s.encoded())
	s.check(s.log.Replace(func() { s.log.Append(record) }))
	s.saved = s.applied
}

func (s *Server) encoded() []byte {
	data, err := json.Marshal(s.store)
	s.check(err)
	return data
}
