package raft

import (
	"fmt"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"seedbed.example/internal/dev/released"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// TestLimits draws the settings of the library up to their limits, makes maintenance calls beside the operations, and
// checks the replicas as well as the history.
func TestLimits(t *testing.T) { released.Run(t, 200, atLimits, known, knownAtLimits) }

func TestLimitsOfPrograms(t *testing.T) {
	released.Run(t, 50, programsAtLimits, known, knownOfPrograms)
}

func TestLimitsOnWAL(t *testing.T) {
	released.Run(t, 100, onWAL, known, knownAtLimits, "segment is sealed") // see integrations/raft/findings/raft-wal-sealed.md
}

// knownAtLimits matches the failures of these worlds that have pages in integrations/raft/findings: those that the evidence names,
// two leaders in a term, and the panic that a stale log can cause.
const knownAtLimits = "^known: |each term differs at position|panicked: log not found"

// knownOfPrograms is wider, because a binary gives no evidence. If both followers loop slowly, only the clients notice.
const knownOfPrograms = "differs at position|after it has restored|after fault injection stopped and the clients finished|" +
	"panicked: log not found|still had not finished(?s:.*)raft1: up\nraft2: up\nraft3: up"

func atLimits(w *sim.World) scenarios.Setup {
	seen := &evidence{world: w}
	seen.endAtKnownCauses()
	return limitsWorld(w, seen)
}

// limitsWorld has machines, which report what they apply and in which terms they lead.
func limitsWorld(w *sim.World, seen *evidence) scenarios.Setup {
	return watched(w, seen, drawSettings(w))
}

// onWAL is the same world with raft-wal as the log store, and the faults that matter to one.
func onWAL(w *sim.World) scenarios.Setup {
	s := drawSettings(w)
	s.monotonic, s.segment = true, sim.Choose(w, "size of a segment", 64<<10, 4<<10, 512)
	seen := &evidence{world: w}
	seen.endAtKnownCauses()
	setup := watched(w, seen, s)
	setup.Faults, setup.With, setup.MaxDown = sim.Choose(w, "faults of the log store", "crash", "recovery"), nil, 0
	setup.Without = bboltCannotSurvive
	return setup
}

func watched(w *sim.World, seen *evidence, s settings) scenarios.Setup {
	log, leaders := scenarios.NewReplicas(w, "the log"), scenarios.NewReplicas(w, "the leader of each term")
	s.log, s.stores = log, seen.stores
	s.wrap = func(name string, t *raft.NetworkTransport) raft.Transport {
		return watchedTransport{t, name, leaders, seen}
	}
	for _, name := range servers {
		w.Machine(name, func() { serve(name, s) })
	}
	return drawSetup(w, s, log)
}

// programsAtLimits has binaries, which are asked how far they are.
func programsAtLimits(w *sim.World) scenarios.Setup {
	log := scenarios.NewReplicas(w, "the log")
	log.Ask = func(p *sim.Process, replica string) (position uint64, value string, err error) {
		var progress Progress
		p.Run(func() { err = call(replica, "Server.Progress", struct{}{}, &progress) })
		return progress.Index, fmt.Sprintf("hash %08x", progress.Hash), err
	}
	s := drawSettings(w)
	for _, name := range servers {
		w.Program(name, sim.Command{Package: "./server", Args: s.arguments(name)})
	}
	return drawSetup(w, s, log)
}

func drawSetup(w *sim.World, s settings, log *scenarios.Replicas) scenarios.Setup {
	// Clients are in region 0, and near to all servers.
	near := network.Exponential(200*time.Microsecond, 500*time.Microsecond)
	if sim.Choose(w, "raft1 is 30ms away", false, true, true) {
		far := network.Constant(30 * time.Millisecond)
		check(w.Network().SetRegions([]int{1, 2, 2}, network.Regions{{near, near, near}, {near, near, far}, {near, far, near}}))
	}
	changes := sim.Choose(w, "calls beside the operations", "", "Maintain", "Maintain", "Maintain", "Maintain", "Transfer")
	setup := scenarios.Setup{
		Workload: scenarios.Workload{
			Store:   func(p *sim.Process) scenarios.Store { return connect(p, changes) },
			Clients: 6, Operations: sim.Choose(w, "operations", 60, 150), Keys: 2,
		},
		Span:       4 * time.Second,
		Interleave: 200 * time.Microsecond,
		Check:      released.Mark(scenarios.Linearizable(w, "kv"), verified, s.verify),
		CatchUp:    []*scenarios.Replicas{log},
		Core:       len(servers), // a client asks a random server first, and would often wait for one that stays paused
		Bound:      15 * time.Second,
	}
	drawFaults(w, &setup)
	return setup
}

func drawSettings(w *sim.World) settings {
	const ms = time.Millisecond
	return settings{
		repair: true, impatient: true, tracked: true,
		verify:    sim.Choose(w, "reads use VerifyLeader", false, false, false, true),
		monotonic: sim.Choose(w, "monotonic log", false, false, false, true),
		limits: &Limits{
			TrailingLogs:      sim.Choose[uint64](w, "TrailingLogs", 10, 0, 1, 3),
			SnapshotThreshold: sim.Choose[uint64](w, "SnapshotThreshold", 20, 1, 4),
			SnapshotInterval:  sim.Choose(w, "SnapshotInterval", time.Second, time.Second, 300*ms, 100*ms, 100*ms, 5*ms),
			Snapshots:         sim.Choose(w, "snapshots that are kept", 2, 1),
			CommitTimeout:     sim.Choose(w, "CommitTimeout", 50*ms, 50*ms, 10*ms),
			MaxAppendEntries:  sim.Choose(w, "MaxAppendEntries", 64, 1, 4, 1024),
			MaxRPCsInFlight:   sim.Choose(w, "MaxRPCsInFlight", 2, 2, 2, 2, 2, 2, 1, 3, 130),
			MaxPool:           sim.Choose(w, "MaxPool", 3, 1),
			TransportTimeout:  sim.Choose(w, "timeout of the transport", time.Second, 200*ms, 5*time.Second),
			NoPreVote:         sim.Choose(w, "PreVoteDisabled", false, true),
			BatchApply:        sim.Choose(w, "BatchApplyCh", false, true),
			LongLease:         sim.Choose(w, "the lease is as long as the heartbeat timeout", false, true),
		},
	}
}

// bbolt has the logs, or the metadata of raft-wal: see integrations/stores/findings/bbolt-failed-sync.md. Its pages have no checksums.
var bboltCannotSurvive = []string{"syncfailure", "bitrot", "misdirect"}

// drawFaults gives most runs only one family of faults. Others would hide what gets stuck, since a new leader or a
// restart repairs it.
func drawFaults(w *sim.World, setup *scenarios.Setup) {
	setup.Without = bboltCannotSurvive
	setup.Faults = sim.Choose(w, "faults",
		"swarm", "swarm", "rolling", "rolling", "rolling", "goroutines", "goroutines", "failed writes")
	switch setup.Faults {
	case "goroutines":
		setup.Faults, setup.With, setup.Without = "clock", []string{"preempt"}, faults.KindsExcept("preempt")
	case "failed writes":
		setup.Faults, setup.With, setup.Without = "disk", []string{"writeerror"}, faults.KindsExcept("writeerror")
		setup.MaxDown = 1 // one disk is bad
	}
}
