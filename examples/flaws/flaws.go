// Package flaws lists small protocols with a published flaw and its fix. They give the search no hints, and are its
// benchmark.
package flaws

import (
	"seedbed.example/examples/flaws/asynccommit"
	"seedbed.example/examples/flaws/ballot"
	"seedbed.example/examples/flaws/chord"
	"seedbed.example/examples/flaws/craq"
	"seedbed.example/examples/flaws/hotstuff"
	"seedbed.example/examples/flaws/isr"
	"seedbed.example/examples/flaws/kube"
	"seedbed.example/examples/flaws/ledger"
	"seedbed.example/examples/flaws/lwt"
	"seedbed.example/examples/flaws/member"
	"seedbed.example/examples/flaws/oplog"
	"seedbed.example/examples/flaws/percolator"
	"seedbed.example/examples/flaws/readindex"
	"seedbed.example/examples/flaws/redlock"
	"seedbed.example/examples/flaws/rejoin"
	"seedbed.example/examples/flaws/snaplog"
	"seedbed.example/examples/flaws/tendermint"
	"seedbed.example/examples/flaws/threepc"
	"seedbed.example/examples/flaws/trip"
	"seedbed.example/examples/flaws/vr"
	"seedbed.example/examples/flaws/zab"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// All has the flaws in the order of README.md, which says how to add one.
var All = []Flaw{
	{"chord-join", chord.World},
	{"threepc-timeout", threepc.World},
	{"craq-collection", craq.World},
	{"kafka-kip101", isr.WatermarkWorld},
	{"kafka-kip279", isr.MissingEpochWorld},
	{"epaxos-one-ballot", ballot.World},
	{"raft-membership", member.World},
	{"vr-state-transfer", vr.TransferWorld},
	{"vr-recovery", vr.RecoveryWorld},
	{"redlock-late-write", redlock.World},
	{"bookkeeper-recovery-read", ledger.RecoveryReadWorld},
	{"bookkeeper-lost-fence", ledger.LostFenceWorld},
	{"kafka-kip497", rejoin.PendingWorld},
	{"kafka-kip903", rejoin.EmptyDiskWorld},
	{"mongodb-position-term", oplog.PositionWorld},
	{"mongodb-waiting-write", oplog.WaitingWriteWorld},
	{"cassandra-serial-read", lwt.World},
	{"tikv-collapsed-rollback", percolator.World},
	{"tikv-prewrite-retry", asynccommit.RetryWorld},
	{"tidb-undetermined-cleanup", asynccommit.CleanupWorld},
	{"saga-unlogged-abort", trip.UnloggedAbortWorld},
	{"seata-empty-rollback", trip.EmptyRollbackWorld},
	{"tendermint-stale-pol", with(tendermint.World, tendermint.Flaws{StalePOL: true})},
	{"tendermint-never-unlock", with(tendermint.World, tendermint.Flaws{NeverUnlock: true})},
	{"kube-stale-list", with(kube.World, kube.Flaws{StaleList: true})},
	{"kube-delete-by-name", with(kube.World, kube.Flaws{DeleteByName: true})},
	{"snaplog-stale-snapshot", with(snaplog.World, snaplog.Flaws{StaleSnapshot: true})},
	{"snaplog-torn-tail", with(snaplog.World, snaplog.Flaws{TornTail: true})},
	{"snaplog-unsynced-rename", with(snaplog.World, snaplog.Flaws{UnsyncedRename: true})},
	{"hotstuff-gap-commit", with(hotstuff.World, hotstuff.Flaws{GapCommit: true})},
	{"hotstuff-restart-round", with(hotstuff.World, hotstuff.Flaws{RestartRound: true})},
	{"zookeeper-epoch-first", with(zab.World, zab.Flaws{EpochFirst: true})},
	{"zookeeper-cache-hole", with(zab.World, zab.Flaws{CacheHole: true})},
	{"etcd-early-read", with(readindex.World, readindex.Flaws{EarlyRead: true})},
	{"etcd-reused-context", with(readindex.World, readindex.Flaws{ReusedContext: true})},
}

// with returns the world of a protocol that has a switch for each of its flaws. The fixed one has none of them.
func with[Switches any](world func(*sim.World, Switches) scenarios.Setup, flawed Switches) func(*sim.World, bool) scenarios.Setup {
	return func(w *sim.World, fixed bool) scenarios.Setup {
		var none Switches
		if fixed {
			return world(w, none)
		}
		return world(w, flawed)
	}
}

// A Flaw is a protocol that can be built with or without its fix.
type Flaw struct {
	Name  string
	World func(w *sim.World, fixed bool) scenarios.Setup
}

// Flawed builds the world in which some runs fail.
func (f Flaw) Flawed(w *sim.World) scenarios.Setup { return f.World(w, false) }

// Fixed builds the world in which no run may fail.
func (f Flaw) Fixed(w *sim.World) scenarios.Setup { return f.World(w, true) }
