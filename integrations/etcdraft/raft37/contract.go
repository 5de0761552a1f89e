package raft37

import (
	"fmt"
	"math"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"seedbed.example/checkers"
	"seedbed.example/integrations/etcdraft"
	"seedbed.example/internal/dev/released"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
)

const (
	tick = 10 * time.Millisecond
	span = time.Second // of the faults, the slow threads and the operator's work
)

// The orders in which a server can do the work of a Ready.
const (
	advanceLast  = "Advance after applying"
	advanceEarly = "Advance before applying"
	asynchronous = "AsyncStorageWrites"
)

// A cluster is what the servers of a run of [Contract] have in common.
type cluster struct {
	world   *sim.World
	servers []sim.NodeID
	initial *pb.ConfState // the other servers begin with an empty disk, and wait to be added

	settings etcdraft.Settings
	config   raft.Config // the settings that older versions lack

	loop                  string
	preferred             uint64        // the server that campaigns as soon as it starts, or 0
	syncAlways            bool          // also where the library says that it is not needed
	slowWrite, slowApply  time.Duration // the longest delay of these threads
	snapshotEvery, retain uint64        // entries; no snapshots if the first is 0
	saveEvery             uint64        // entries, after which the state machine is saved; 0 if it is only in memory

	outages                  *choice.Stream // nil without frequent power failures
	outageWithin, outageEnds time.Duration

	calm     bool           // the faults have ended
	oneVoter bool           // a server has had a configuration with a single voter
	facts    map[fact]claim `seedbed:"-"` // what the checks remember, which is no state of a server
}

// Contract is a world whose servers use the library in all the ways that its documentation allows. Each run draws the
// settings, the members, how servers write and apply, and what an operator asks of them.
//
// It leaves out DisableConfChangeValidation, which requires that changes are serialized above the library, and reads
// by lease, which require bounds on clocks and which [etcdraft.World] tests.
func Contract(w *sim.World) scenarios.Setup {
	c := &cluster{world: w, facts: make(map[fact]claim)}
	c.drawSettings()
	c.drawProgram()
	c.addServers()
	w.Network().SetLatency(network.LogNormal(1500*time.Microsecond, 50))
	c.addOperators()
	workload := scenarios.Workload{Store: etcdraft.Connect(c.servers, true), Keys: 1, Clients: 4, Operations: 120}
	if sim.Choose(w, "mostly writes", false, true) {
		workload.Functions = []history.Function{
			history.Read, history.Write, history.Write, history.Write, history.Write,
		}
	}
	linearizable := scenarios.Linearizable(w, "kv")
	return scenarios.Setup{
		Workload: workload,
		Faults:   c.drawFaults(),
		Span:     span, Bound: 5 * time.Second, Interleave: 200 * time.Microsecond,
		Core:   len(c.servers), // any of them may be the only voter by then
		Kinds:  []string{"MsgApp", "MsgAppResp", "MsgHeartbeat", "MsgHeartbeatResp", "MsgVote", "MsgVoteResp"},
		Points: []string{elected, written, changed},
		Heal:   func([]sim.NodeID) { c.calm = true },
		Done:   c.caughtUp,
		Check: func() (checkers.Verdict, []checkers.Violation) {
			return released.Mark(linearizable, "there was a single voter", c.oneVoter)()
		},
	}
}

func (c *cluster) drawSettings() {
	w := c.world
	c.settings = etcdraft.Settings{
		ElectionTicks: sim.Choose(w, "ElectionTick", 4, 4, 2, 10),
		PreVote:       sim.Choose(w, "PreVote", false, true),
		CheckQuorum:   sim.Choose(w, "CheckQuorum", false, true),
		MaxSize:       sim.Choose[uint64](w, "MaxSizePerMsg", math.MaxUint64, 64, 0),
		MaxApply:      sim.Choose[uint64](w, "MaxCommittedSizePerReady", math.MaxUint64, 64, 1),
		MaxInflight:   sim.Choose(w, "MaxInflightMsgs", 256, 256, 2, 1),
	}
	c.config = raft.Config{
		MaxUncommittedEntriesSize: sim.Choose[uint64](w, "MaxUncommittedEntriesSize", 0, 0, 64, 1),
		DisableProposalForwarding: sim.Choose(w, "DisableProposalForwarding", false, false, false, true),
		StepDownOnRemoval:         sim.Choose(w, "StepDownOnRemoval", false, true),
	}
	if sim.Choose(w, "least MaxInflightBytes", false, false, true) {
		c.config.MaxInflightBytes = max(c.settings.MaxSize, 1)
	}
}

// drawProgram draws what the library leaves to the program that uses it.
func (c *cluster) drawProgram() {
	w := c.world
	c.loop = sim.Choose(w, "loop", advanceLast, advanceEarly, asynchronous)
	c.config.AsyncStorageWrites = c.loop == asynchronous
	c.preferred = sim.Choose[uint64](w, "server that campaigns when it starts", 0, 1)
	c.syncAlways = sim.Choose(w, "syncs", "always", "where required") == "always"
	c.slowWrite = chooseTicks(w, "ticks that a write may wait", 0, 2, 8, 30)
	c.slowApply = chooseTicks(w, "ticks that applying may wait", 0, 2, 8, 30)
	c.snapshotEvery = sim.Choose[uint64](w, "entries between snapshots", 0, 1, 5, 20)
	c.retain = sim.Choose[uint64](w, "entries retained before a snapshot", 0, 0, 1, 10)
	c.saveEvery = sim.Choose[uint64](w, "entries between saves of the state machine", 0, 0, 1, 10)
}

func chooseTicks(w *sim.World, setting string, first int, others ...int) time.Duration {
	return tick * time.Duration(sim.Choose(w, setting, first, others...))
}

func (c *cluster) addServers() {
	w := c.world
	voters := sim.Choose[uint64](w, "voters", 3, 3, 3, 1, 2, 4, 5)
	learners := sim.Choose[uint64](w, "learners", 0, 0, 1)
	c.initial = new(pb.ConfState)
	for id := uint64(1); id <= voters+learners+sim.Choose[uint64](w, "spare servers", 0, 0, 1, 2); id++ {
		if id <= voters {
			c.initial.Voters = append(c.initial.Voters, id)
		} else if id <= voters+learners {
			c.initial.Learners = append(c.initial.Learners, id)
		}
		node := w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &server{cluster: c} })
		c.servers = append(c.servers, node)
	}
}

// drawFaults returns a profile. Half of the runs have frequent power failures instead of its crashes.
func (c *cluster) drawFaults() string {
	c.outageWithin = chooseTicks(c.world, "most ticks from a point to a power failure", 0, 0, 3, 12)
	if c.outageWithin > 0 {
		c.outages = choice.NewStream(c.world.Choices(), "rand", "power failure")
		return "network"
	}
	return sim.Choose(c.world, "default faults", "rolling", "crash", "swarm", "chaos")
}

// pass marks a point for faults. With frequent power failures, all servers crash soon after one in n passes, and are
// back at once. That tests what they have made durable far more often than a profile does.
func (s *server) pass(point string, n uint64) {
	s.env.Point(point)
	now := s.world.Now()
	if s.outages != nil && now > s.outageEnds && now+s.outageWithin+tick < span && s.outages.N(n) == n-1 {
		at := now + s.outages.Between(1, s.outageWithin)
		outage := faults.Entry{At: at, For: tick / 2, Fault: faults.Crash{Nodes: s.servers}}
		s.outageEnds = outage.At + outage.For
		faults.Inject(s.world, s.servers, faults.Plan{outage})
	}
}
