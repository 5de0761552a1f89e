package raft

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"net/rpc"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"seedbed.example/sim/history"
)

var servers = []string{"raft1", "raft2", "raft3"}

// Main runs a server with the arguments of the process.
func Main() {
	var s settings
	flag.BoolVar(&s.repair, "repair", false, "complete a first start that was interrupted")
	flag.BoolVar(&s.restore, "restore", false, "apply the committed entries at the start")
	flag.BoolVar(&s.verify, "verify", false, "read with VerifyLeader")
	flag.BoolVar(&s.impatient, "impatient", false, "have short timeouts")
	flag.BoolVar(&s.monotonic, "monotonic", false, "allow no gaps in the log")
	flag.BoolVar(&s.tracked, "tracked", false, "keep a hash of all commands")
	flag.Func("limits", "settings of the library, as JSON", func(text string) error {
		return json.Unmarshal([]byte(text), &s.limits)
	})
	flag.Parse()
	serve(flag.Arg(0), s)
}

// arguments returns those with which Main has these settings.
func (s settings) arguments(name string) []string {
	limits, err := json.Marshal(s.limits)
	check(err)
	return []string{
		fmt.Sprint("-tracked=", s.tracked), "-limits=" + string(limits),
		fmt.Sprint("-repair=", s.repair), fmt.Sprint("-restore=", s.restore), fmt.Sprint("-verify=", s.verify),
		fmt.Sprint("-impatient=", s.impatient), fmt.Sprint("-monotonic=", s.monotonic), name,
	}
}

// syncName makes the name of a file in the root directory durable.
func syncName(path string) {
	_, err := os.Stat(path)
	check(err)
	root, err := os.Open("/")
	check(err)
	check(root.Sync())
	root.Close()
}

type settings struct {
	repair    bool // see cluster
	restore   bool // see cluster
	verify    bool // for a read, the leader asks the others whether it still leads; else reads go through the log
	impatient bool // elect a new leader sooner
	monotonic bool // see disk
	segment   int  // if it is not 0, the log store is raft-wal, with files of this size

	limits  *Limits // nil for the usual ones
	tracked bool    // the state machine keeps its [Progress]

	// These may be nil. They let a test watch what the server applies, sends and stores.
	log    witness
	wrap   func(name string, t *raft.NetworkTransport) raft.Transport
	stores func(name string, last *raft.Log, err error)
}

// serve is the main function of a server.
func serve(name string, with settings) {
	config := raft.DefaultConfig()
	if with.impatient {
		config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = 200*time.Millisecond, 200*time.Millisecond, 100*time.Millisecond
	}
	config.LocalID = raft.ServerID(name)
	config.LogLevel = "ERROR"
	config.ShutdownOnRemove = false // it may be added again
	config.RestoreCommittedLogs = with.restore
	limits := cmp.Or(with.limits, &usual)
	limits.apply(config)
	logs, err := openLogs(with.segment)
	check(err)
	disk := &disk{logStore: logs, monotonic: with.monotonic, stored: func(*raft.Log, error) {}}
	if with.stores != nil {
		disk.stored = func(last *raft.Log, err error) { with.stores(name, last, err) }
	}
	snapshots, err := raft.NewFileSnapshotStore("/", limits.Snapshots, io.Discard)
	check(err)
	address, err := net.ResolveTCPAddr("tcp", name+":7000")
	check(err)
	syncName("/raft.db")
	tcp, err := raft.NewTCPTransportWithConfig(":7000", address, &raft.NetworkTransportConfig{
		MaxPool: limits.MaxPool, MaxRPCsInFlight: limits.MaxRPCsInFlight, Timeout: limits.TransportTimeout,
		Logger: hclog.New(&hclog.LoggerOptions{Name: "raft-net", Output: io.Discard, Level: hclog.DefaultLevel}),
	})
	check(err)
	var transport raft.Transport = tcp
	if with.wrap != nil {
		transport = with.wrap(name, tcp)
	}

	var cluster raft.Configuration
	for _, s := range servers {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(s), Address: raft.ServerAddress(s + ":7000")})
	}
	last, err := disk.LastIndex()
	check(err)
	saved, err := snapshots.List()
	check(err)
	if with.repair && last == 0 && len(saved) == 0 {
		check(disk.SetUint64([]byte("CurrentTerm"), 0)) // so that it can be done again
	}
	err = raft.BootstrapCluster(config, disk, disk, snapshots, transport, cluster)
	if !errors.Is(err, raft.ErrCantBootstrap) { // it has been done before
		check(err)
	}
	state := &store{values: make(map[string]string), name: name, witness: with.log}
	if with.tracked {
		state.progress = new(Progress)
	}
	node, err := raft.NewRaft(config, state, disk, disk, snapshots, transport)
	check(err)

	s := &Server{node: node, store: state, verify: with.verify}
	go s.lead()
	check(rpc.Register(s))
	listener, err := net.Listen("tcp", ":1234")
	check(err)
	rpc.Accept(listener)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// A disk has the log and the term of a server. If monotonic is set, it allows no gaps between entries, like raft-wal.
type disk struct {
	logStore
	monotonic bool
	committed uint64 // the index that StoreLogs saves with the last entry
	stored    func(last *raft.Log, err error)
}

// IsMonotonic implements [raft.MonotonicLogStore].
func (d *disk) IsMonotonic() bool { return d.monotonic }

// StageCommitIndex implements [raft.CommitTrackingLogStore].
func (d *disk) StageCommitIndex(index uint64) error {
	d.committed = index
	return nil
}

// StoreLogs implements [raft.LogStore].
func (d *disk) StoreLogs(entries []*raft.Log) error {
	n := len(entries) - 1
	last := *entries[n]
	last.Extensions = binary.BigEndian.AppendUint64(nil, d.committed)
	err := d.logStore.StoreLogs(append(entries[:n:n], &last))
	d.stored(&last, err)
	return err
}

// GetCommitIndex implements [raft.CommitTrackingLogStore].
func (d *disk) GetCommitIndex() (uint64, error) {
	last, err := d.LastIndex()
	if err != nil || last == 0 {
		return 0, err
	}
	var entry raft.Log
	err = d.GetLog(last, &entry)
	if err != nil || len(entry.Extensions) == 0 {
		return 0, err
	}
	return binary.BigEndian.Uint64(entry.Extensions), nil
}

// A store is the state machine.
type store struct {
	mu     sync.Mutex
	values map[string]string

	progress *Progress // nil if it is not kept
	name     string
	witness  witness // may be nil
}

// Apply implements [raft.FSM].
func (s *store) Apply(entry *raft.Log) any {
	var in history.Input
	check(json.Unmarshal(entry.Data, &in))
	s.track(entry, in)
	if in.F == history.Read {
		return s.read(in.Key)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values[in.Key] = in.Value
	return history.Output{}
}

func (s *store) read(key string) history.Output {
	s.mu.Lock()
	defer s.mu.Unlock()
	value, found := s.values[key]
	return history.Output{Value: value, Found: found}
}

// Snapshot implements [raft.FSM].
func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	values := maps.Clone(s.values)
	if s.progress != nil {
		values[progressKey] = fmt.Sprint(s.progress.Index, s.progress.Hash)
	}
	return snapshot(values), nil
}

// Restore implements [raft.FSM].
func (s *store) Restore(r io.ReadCloser) error {
	defer r.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values = nil
	if err := json.NewDecoder(r).Decode(&s.values); err != nil || s.progress == nil {
		return err
	}
	_, err := fmt.Sscan(s.values[progressKey], &s.progress.Index, &s.progress.Hash)
	if err == nil && s.witness != nil {
		s.witness.Restored(s.name, s.progress.Index)
	}
	return err
}

type snapshot map[string]string

// Persist implements [raft.FSMSnapshot].
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(s); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Release implements [raft.FSMSnapshot].
func (s snapshot) Release() {}

// A Server answers remote procedure calls.
type Server struct {
	node   *raft.Raft
	store  *store
	verify bool
	term   atomic.Uint64 // the leader has applied all entries of earlier terms in this one
}

// lead lets a new leader catch up before the first read comes.
func (s *Server) lead() {
	for range s.node.LeaderCh() {
		s.catchUp() // if it fails, a read tries again
	}
}

// catchUp waits until a leader has applied all entries of earlier terms.
func (s *Server) catchUp() error {
	term := s.node.CurrentTerm()
	err := s.node.Barrier(time.Second).Error()
	if err == nil && s.node.CurrentTerm() == term {
		s.term.Store(term)
	}
	return err
}

// Do reads or writes a key.
func (s *Server) Do(in history.Input, out *history.Output) error {
	if in.F == history.Read && s.verify {
		if s.node.State() == raft.Leader && s.node.CurrentTerm() != s.term.Load() {
			if err := s.catchUp(); err != nil {
				return err
			}
		}
		term := s.term.Load()
		if s.node.CurrentTerm() != term {
			return raft.ErrNotLeader
		}
		if err := s.node.VerifyLeader().Error(); err != nil {
			return err
		}
		if s.node.CurrentTerm() != term { // it was elected again meanwhile
			return raft.ErrNotLeader
		}
		*out = s.store.read(in.Key)
		return nil
	}
	data, err := json.Marshal(in)
	if err != nil {
		return err
	}
	applied := s.node.Apply(data, time.Second)
	if err := applied.Error(); err != nil {
		return err
	}
	*out = applied.Response().(history.Output)
	return nil
}

// Change removes a server, adds one or makes one a non-voter, or hands over the leadership.
func (s *Server) Change(n uint64, _ *struct{}) error {
	name := servers[n%uint64(len(servers))]
	id := raft.ServerID(name)
	switch n / uint64(len(servers)) % 4 {
	case 0:
		return s.node.LeadershipTransfer().Error()
	case 1:
		return s.node.RemoveServer(id, 0, time.Second).Error()
	case 2:
		return s.node.DemoteVoter(id, 0, time.Second).Error()
	default:
		return s.node.AddVoter(id, raft.ServerAddress(name+":7000"), 0, time.Second).Error()
	}
}

// Transfer hands over the leadership to a certain server.
func (s *Server) Transfer(n uint64, _ *struct{}) error {
	name := servers[n%uint64(len(servers))]
	if s.node.State() == raft.Leader {
		log.Print("hands over the leadership to ", name)
	}
	return s.node.LeadershipTransferToServer(raft.ServerID(name), raft.ServerAddress(name+":7000")).Error()
}
