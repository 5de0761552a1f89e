// Package raft tests a key-value store on hashicorp/raft: three servers with their own logs,
// snapshots and TCP connections.
package raft

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"net"
	"net/rpc"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"seedbed.example/internal/dev/released"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

var servers = []string{"raft1", "raft2", "raft3"}

func TestCrashes(t *testing.T)   { run(t, world("crash")) }
func TestNetwork(t *testing.T)   { run(t, world("network")) }
func TestPauses(t *testing.T)    { run(t, world("clock")) }
func TestTransfers(t *testing.T) { run(t, transfers) }

// known matches the failures that have pages in docs/findings.
const known = verified + "|" + endlessTransfer

func run(t *testing.T, world simtest.World) {
	t.Helper()
	released.Run(t, 200, world, known)
}

// While the members change, the cluster can lose its leader for good: see docs/findings/hashicorp-raft-members.md. So this
// test ignores every run in which clients don't finish although all servers are up. The other tests report those.
func TestMembers(t *testing.T) {
	released.Run(t, 200, changing("network"), known+"|still had not finished(?s:.*)raft1: up\nraft2: up\nraft3: up")
}

var transfers = cluster{faults: "clock", repair: true, changes: "Transfer"}.world

func TestIgnoredSyncsAreNoticed(t *testing.T) { released.IgnoredSyncs(t, world("")) }

// Each has a page in docs/findings.
func TestKnownFailures(t *testing.T) {
	released.KnownFailures(t, released.StrictNames(world("crash")), "names*")
	released.KnownFailures(t, cluster{faults: "crash"}.world, "bootstrap*")
	released.KnownFailures(t, changing("network"), "members*")
	released.KnownFailures(t, cluster{faults: "crash", repair: true, restore: true}.world, "restore.repro.json")
	released.KnownFailures(t, transfers, "verify-leader*")
	released.KnownFailures(t, transfers, "endless-transfer*")
	released.KnownFailures(t, longLog, "restore-long-log*")
}

func world(faults string) simtest.World { return cluster{faults: faults, repair: true}.world }
func changing(faults string) simtest.World {
	return cluster{faults: faults, repair: true, changes: "Change"}.world
}

type cluster struct {
	faults  string
	repair  bool   // complete a first start that a crash has interrupted; else a server can be left without a configuration
	changes string // the method of Server that clients call now and then, to change the members or the leader
	restore bool   // a server that starts applies the entries that it knows to be committed
}

func (c cluster) world(w *sim.World) scenarios.Setup {
	other := func(setting, first, second string) bool { return sim.Choose(w, setting, first, second) == second }
	s := settings{
		repair: c.repair, restore: c.restore,
		verify: other("reads", "through the log", "VerifyLeader"), impatient: other("timeouts", "default", "short"), monotonic: other("log", "allows gaps", "monotonic"),
	}
	for _, name := range servers {
		w.Machine(name, func() { serve(name, s) })
	}
	distant := !s.impatient && other("regions", "one", "raft1 is 80ms away") // too far for short timeouts
	setup := scenarios.Setup{
		Workload:   scenarios.Workload{Store: func(p *sim.Process) scenarios.Store { return connect(p, c.changes) }, Keys: 2},
		Faults:     c.faults,
		Without:    []string{"syncfailure", "bitrot", "misdirect"}, // bbolt has the logs: see docs/findings/bbolt-failed-sync.md. Its pages have no checksums
		Interleave: 200 * time.Microsecond,
		Check:      released.Mark(scenarios.Linearizable(w, "kv"), verified, s.verify && (distant || c.changes != "")),
	}
	if distant {
		near, far := network.Exponential(200*time.Microsecond, 500*time.Microsecond), network.Constant(80*time.Millisecond)
		// Clients are in region 0, and near to all servers.
		check(w.Network().SetRegions([]int{1, 2, 2}, network.Regions{{near, near, near}, {near, near, far}, {near, far, near}}))
	}
	if c.changes == "Transfer" || other("load", "light", "heavy") { // a transfer is short, and operations must overlap it
		setup.Workload.Clients, setup.Workload.Operations, setup.Workload.Keys = 6, 300, 1
	}
	if c.changes == "Change" {
		setup.Core = len(servers) // any of them can be the only one left
	}
	return setup
}

// verified ends the message of a violation in runs in which VerifyLeader is known to allow stale reads: see
// docs/findings/hashicorp-raft-verify-leader.md.
const verified = "reads use VerifyLeader"

type settings struct {
	repair    bool // see cluster
	restore   bool // see cluster
	verify    bool // for a read, the leader asks the others whether it still leads; else reads go through the log
	impatient bool // elect a new leader sooner
	monotonic bool // see disk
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
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = time.Second, 20, 10
	bolt, err := raftboltdb.NewBoltStore("/raft.db")
	check(err)
	disk := &disk{BoltStore: bolt, monotonic: with.monotonic}
	snapshots, err := raft.NewFileSnapshotStore("/", 2, io.Discard)
	check(err)
	address, err := net.ResolveTCPAddr("tcp", name+":7000")
	check(err)
	released.SyncName("/raft.db")
	transport, err := raft.NewTCPTransport(":7000", address, 3, time.Second, io.Discard)
	check(err)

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
	state := &store{values: make(map[string]string)}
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
	*raftboltdb.BoltStore
	monotonic bool
	committed uint64 // the index that StoreLogs saves with the last entry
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
	return d.BoltStore.StoreLogs(append(entries[:n:n], &last))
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
}

// Apply implements [raft.FSM].
func (s *store) Apply(entry *raft.Log) any {
	var in history.Input
	check(json.Unmarshal(entry.Data, &in))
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
	return snapshot(maps.Clone(s.values)), nil
}

// Restore implements [raft.FSM].
func (s *store) Restore(r io.ReadCloser) error {
	defer r.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values = nil
	return json.NewDecoder(r).Decode(&s.values)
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

// A client calls the servers.
type client struct {
	*sim.Process
	first  *choice.Stream // the server that is asked first
	change *choice.Stream // a change before the next operation; nil if there are none
	method string         // that makes the change
	since  time.Duration  // of the first answer in a row that a transfer is in progress; 0 after another answer
}

func connect(p *sim.Process, changes string) scenarios.Store {
	c := &client{Process: p, first: p.Rand("server"), method: "Server." + changes}
	if changes != "" {
		c.change = p.Rand("change")
	}
	return c
}

// Do implements [scenarios.Store].
func (c *client) Do(in history.Input) (out history.Output, err error) {
	first, change := int(c.first.N(uint64(len(servers)))), uint64(0)
	if c.change != nil {
		change = c.change.N(100)
	}
	c.Run(func() {
		for i := range servers {
			name := servers[(first+i)%len(servers)]
			if 0 < change && change <= 12 {
				call(name, c.method, change, new(struct{})) // may fail
			}
			if err = call(name, "Server.Do", in, &out); !errors.Is(err, errNotLeader) {
				return
			}
		}
	})
	if err == nil || err.Error() != raft.ErrLeadershipTransferInProgress.Error() {
		c.since = 0
		return out, err
	}
	c.since = cmp.Or(c.since, c.Elapsed())
	c.Never(endlessTransfer, c.Elapsed()-c.since > 10*time.Second)
	return out, err
}

// See docs/findings/hashicorp-raft-endless-transfer.md.
const endlessTransfer = "a leadership transfer is in progress for ten seconds"

// errNotLeader says that another server may be the leader, and that this one has done nothing.
var errNotLeader = errors.New("not the leader")

// connections are those of a client's machine, by the name of the server.
var connections = make(map[string]*connection)

type connection struct {
	net.Conn
	*rpc.Client
}

func call(name, method string, in, out any) (err error) {
	c := connections[name]
	if c == nil {
		c = new(connection)
		if c.Conn, err = net.DialTimeout("tcp", name+":1234", time.Second); err != nil {
			return errNotLeader
		}
		c.Client = rpc.NewClient(c.Conn)
		connections[name] = c
	}
	c.SetDeadline(time.Now().Add(2 * time.Second))
	err = c.Call(method, in, out)
	c.SetDeadline(time.Time{}) // the client goes on reading
	var answered rpc.ServerError
	if err != nil && !errors.As(err, &answered) {
		c.Client.Close()
		delete(connections, name)
	}
	if err != nil && err.Error() == raft.ErrNotLeader.Error() {
		return errNotLeader
	}
	return err
}
