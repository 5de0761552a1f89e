package raft37

import (
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"seedbed.example/integrations/etcdraft"
	"seedbed.example/protocols/wal"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// The points at which faults can crash or pause a server.
const (
	elected = "elected"
	written = "log written, before its sync"
	changed = "members changed"
)

// appendsPerTick is how many MsgApp the transport takes for one server. It drops the others, as one with a full queue
// does. Each that arrives out of order makes the leader send its entries again, so without a limit they can multiply.
const appendsPerTick = 16

// A server is a server of [Contract]. It makes the calls of a RawNode that the goroutine of a [raft.Node] makes for
// its program, so ticks and messages also arrive between Ready and Advance.
type server struct {
	*cluster
	env     sim.Env
	id      uint64
	raft    *raft.RawNode
	timeout etcdraft.ElectionTimeout
	appends map[uint64]int // sent to each server since the last tick

	writer, applier *thread
	advancing       bool // a Ready waits for its Advance

	log      *wal.Log
	unsynced bool
	storage  *storage
	state    state
	saved    uint64 // the index at which the state was saved
	compared bool   // the library's members were compared with those of other servers since they last changed

	proposals [][]byte                          // wait for a leader, as in Node.Propose
	writes    map[etcdraft.RequestID]sim.NodeID // who waits for an answer
	reads     map[string]read                   // by context, until the library allows them
	allowed   []read                            // until their index has been applied
}

type read struct {
	key    string
	client sim.NodeID
	index  uint64
}

// Start implements [sim.Node].
func (s *server) Start(env sim.Env) {
	s.env, s.id = env, uint64(env.ID())
	s.writes, s.reads = make(map[etcdraft.RequestID]sim.NodeID), make(map[string]read)
	s.appends = make(map[uint64]int)
	s.writer, s.applier = s.newThread("writes", s.slowWrite), s.newThread("applying", s.slowApply)
	s.load()
	settings, config := s.settings, s.config
	settings.ID, settings.Log, settings.Timeout = s.id, env.Log, env.Rand("election timeout").N
	settings.Configure(&config, s.storage, s.state.Index)
	node, err := raft.NewRawNode(&config)
	check(err)
	s.raft, s.timeout = node, settings.ElectionTimeout(node)
	if s.id == s.preferred {
		_ = s.raft.Campaign() // a learner does not
	}
	var ticker sim.Timer
	ticker = env.NewTimer(func() {
		clear(s.appends)
		s.timeout.Tick(s.raft.Tick)
		s.handOver()
		s.work()
		ticker.Reset(tick)
	})
	ticker.Reset(tick / time.Duration(s.id)) // otherwise all may begin their elections at the same time
	s.work()
}

// handOver ends the term of a leader that is no voter any more, after the faults. Without StepDownOnRemoval, the
// library leaves that to the program.
func (s *server) handOver() {
	if voters := s.state.Members.GetVoters(); s.calm && !isVoter(s.state.Members, s.id) && len(voters) > 0 &&
		s.raft.BasicStatus().RaftState == raft.StateLeader {
		s.raft.TransferLeader(voters[0])
	}
}

// Receive implements [sim.Node]. An error of the library says that it has dropped a message or proposal.
func (s *server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *etcdraft.Message:
		_ = s.raft.Step(proto.CloneOf(m.Body.(*pb.Message))) // it can arrive twice, and the library changes it
	case Call:
		s.env.Log("calls %v", m)
		m.do(s.raft)
	case *etcdraft.Request:
		if m.Input.F == history.Read {
			context := fmt.Sprint(m.Client, m.Number, s.id, from.Port())
			s.reads[context] = read{key: m.Input.Key, client: from}
			s.raft.ReadIndex([]byte(context))
		} else {
			s.writes[m.RequestID] = from
			s.proposals = append(s.proposals, m.Command())
		}
	}
	s.work()
}

// work follows each event. It gives the threads what the library has for them.
func (s *server) work() {
	s.timeout.Replace()
	if len(s.proposals) > 0 && s.raft.BasicStatus().Lead != raft.None {
		for _, command := range s.proposals {
			_ = s.raft.Propose(command)
		}
		s.proposals = nil
	}
	for !s.advancing && s.raft.HasReady() {
		rd := s.raft.Ready()
		s.observe(&rd)
		if s.loop == asynchronous {
			s.dispatch(rd.Messages)
		} else {
			s.advancing = true
			s.writer.add(func() { s.handle(rd) })
		}
	}
	s.answerReads()
	s.maintain()
	if !s.compared && !s.advancing && len(s.writer.jobs)+len(s.applier.jobs) == 0 {
		members := s.raft.Status().Config
		s.compared, s.oneVoter = true, s.oneVoter || len(members.Voters[0]) == 1
		s.agree(s.env.ID(), fact{membersAfter, s.state.Changed, 0}, members.String())
	}
}

// observe handles the parts of a Ready that need no disk.
func (s *server) observe(rd *raft.Ready) {
	for _, allowed := range rd.ReadStates {
		if r, waits := s.reads[string(allowed.RequestCtx)]; waits {
			delete(s.reads, string(allowed.RequestCtx))
			r.index = allowed.Index
			s.env.Log("may read %s at index %d", r.key, r.index)
			s.allowed = append(s.allowed, r)
		}
	}
	if rd.SoftState == nil {
		return
	}
	if rd.RaftState != raft.StateLeader {
		s.env.Role("")
		return
	}
	s.env.Role("leader of term %d", s.raft.BasicStatus().GetTerm())
	s.pass(elected, 1)
}

// handle does the work of a Ready without AsyncStorageWrites.
func (s *server) handle(rd raft.Ready) {
	s.write(rd.HardState, rd.Snapshot, rd.Entries, rd.MustSync)
	s.dispatch(rd.Messages)
	s.applyLater(rd.Snapshot, rd.CommittedEntries)
	advance := func() {
		s.raft.Advance(rd)
		s.advancing = false
	}
	if s.loop == advanceEarly || len(s.applier.jobs) == 0 {
		advance()
	} else {
		s.applier.add(advance)
	}
}

// dispatch passes messages to their receivers, which with AsyncStorageWrites can be this server or its threads.
func (s *server) dispatch(messages []*pb.Message) {
	for _, m := range messages {
		switch to := m.GetTo(); to {
		case raft.LocalAppendThread:
			s.writer.add(func() {
				hard := &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}
				s.write(hard, m.Snapshot, m.Entries, len(m.Responses) > 0)
				s.applyLater(m.Snapshot, nil)
				s.dispatch(m.Responses)
			})
		case raft.LocalApplyThread:
			s.applyLater(nil, m.Entries)
			s.applier.add(func() { s.dispatch(m.Responses) })
		case s.id:
			_ = s.raft.Step(m)
		default:
			s.send(m)
		}
	}
}

func (s *server) send(m *pb.Message) {
	if m.GetType() == pb.MsgApp {
		s.agree(s.env.ID(), fact{leaderOfTerm, m.GetTerm(), 0}, s.world.Name(s.env.ID()))
		if s.appends[m.GetTo()]++; s.appends[m.GetTo()] > appendsPerTick {
			return
		}
	}
	s.env.Send(sim.NodeID(m.GetTo()), &etcdraft.Message{To: m.GetTo(), Kind: m.GetType().String(), Body: m})
	if m.GetType() == pb.MsgSnap {
		// The transport has no acknowledgements, so it times out. The library ignores that if it has had an answer.
		s.env.After(10*tick, func() {
			s.raft.ReportSnapshot(m.GetTo(), raft.SnapshotFailure)
			s.work()
		})
	}
}

func (s *server) applyLater(snapshot *pb.Snapshot, entries []*pb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		s.applier.add(func() {
			s.state, s.compared = decodeState(snapshot.GetData()), false
			s.env.Log("applies the snapshot at index %d", s.state.Index)
		})
	}
	for _, entry := range entries {
		s.applier.add(func() { s.apply(entry) })
	}
}

func (s *server) apply(entry *pb.Entry) {
	s.env.Always("entries are applied in order, without gaps", entry.GetIndex() == s.state.Index+1)
	s.state.Index, s.state.Term = entry.GetIndex(), entry.GetTerm()
	s.agree(s.env.ID(), fact{appliedEntry, s.state.Index, 0}, string(entry.GetData()))
	if entry.GetType() != pb.EntryNormal {
		s.applyChange(changeIn(entry))
	} else if len(entry.GetData()) > 0 {
		id, out := s.state.Apply(entry.GetData())
		if client, waits := s.writes[id]; waits {
			delete(s.writes, id)
			s.env.Send(client, out)
		}
	}
}

func (s *server) applyChange(change *pb.ConfChangeV2) {
	if !s.state.accepts(change) {
		s.env.Log("rejects the change at index %d: %s", s.state.Index, describeChange(change))
		return
	}
	s.env.Log("applies the change at index %d: %s", s.state.Index, describeChange(change))
	s.state.change(change, s.raft.ApplyConfChange(change))
	s.compared, s.oneVoter = false, s.oneVoter || len(s.state.Members.GetVoters()) == 1
	s.pass(changed, 8)
}

func (s *server) answerReads() {
	s.allowed = slices.DeleteFunc(s.allowed, func(r read) bool {
		if r.index > s.state.Index {
			return false
		}
		value, found := s.state.Values[r.key]
		s.env.Send(r.client, history.Output{Value: value, Found: found})
		return true
	})
}

// Status describes the server in traces and reports.
func (s *server) Status() string {
	if s.raft == nil {
		return "starting"
	}
	status := s.raft.Status()
	last, _ := s.storage.LastIndex()
	text := fmt.Sprintf("%v, term %d, applied %d, commit %d, last index %d, %v",
		status.RaftState, status.GetTerm(), s.state.Index, status.GetCommit(), last, status.Config)
	for _, other := range s.running() {
		if !isVoter(s.state.Members, s.id) && isVoter(other.state.Members, s.id) {
			return text + ", no voter although others count it as one"
		}
	}
	return text
}
