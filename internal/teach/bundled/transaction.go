package bundled

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Transaction returns the scenario of transactions that read and append to lists in several shards.
func Transaction() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "transaction",
		Summary:  "transactions over shards, with two-phase commit and locks: atomic, durable and strict serializable",
		Model:    "transactions",
		Checkers: []string{"isolation", "effects", "invariants", "liveness"},
		Parameters: append(withDefaults(cluster.StoreParameters(runner.Nodes(6, 2, 12)), map[string]string{"operations": "100", "span": "2s"}),
			runner.OneOf("commit", "commit protocol: two-phase commit, or Paxos Commit", "2pc", "paxos"),
			runner.Int("coordinators", "servers that coordinate transactions. The others are shards, at least one", 3, 1, 5),
			runner.Int("shards", "shards that have the lists, and that a transaction can touch; 0 for all", 0, 0, 10),
			runner.OneOf("isolation", "isolation level of the transactions", "strict-serializable", "snapshot-isolation", "read-committed"),
			runner.OneOf("tuning", "timeouts and log compaction: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: transaction.Mistakes().Mistakes(),
		Build:    buildTransaction,
	})
}

// transactionCluster is the cluster of one run.
type transactionCluster struct {
	world *sim.World
	transaction.Options
}

func buildTransaction(w *sim.World, values runner.Values, planted string) runner.Setup {
	ids, draw := cluster.ServerIDs(values), cluster.Tuning(w, values, "transaction")
	coordinators := min(values.Int("coordinators"), len(ids)-1)
	c := &transactionCluster{w, transaction.Options{
		Coordinators: ids[:coordinators], Shards: ids[coordinators:], Rules: transaction.Correct(), Paxos: values["commit"] == "paxos",
		Timeout:  []time.Duration{500, 100, 2000}[draw.N(3)] * time.Millisecond,
		Retry:    []time.Duration{50, 10, 200}[draw.N(3)] * time.Millisecond,
		Compact:  []int{100, 10}[draw.N(2)],
		Observer: transaction.NewInvariants(violatesAbout(w)),
	}}
	level, _ := isolation.Find(values["isolation"])
	if level == isolation.SnapshotIsolation && coordinators == 1 {
		level = isolation.StrongSnapshotIsolation // the coordinator knows of all transactions that have returned
	}
	c.Rules.Isolate(values["isolation"])
	cluster.Plant(w, transaction.Mistakes(), planted, c.Rules)
	if n := values.Int("shards"); n > 0 {
		c.Shards = c.Shards[:min(n, len(c.Shards))] // the others have no lists
	}
	for i := range c.Coordinators {
		w.AddNode(fmt.Sprintf("coordinator %d", i+1), func() sim.Node { return transaction.NewCoordinator(c.Options) })
	}
	for i := range ids[coordinators:] {
		w.AddNode(fmt.Sprintf("shard %d", i+1), func() sim.Node { return transaction.NewShard(c.Options) })
	}
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				client := transaction.NewClient(p, c.Coordinators)
				client.Timeouts = timeouts
				return client
			},
			Keys: values.Int("keys"), Functions: []history.Function{history.Txn}, Failed: transaction.ErrAborted, Retries: 3 + retries,
			ListLength: listLength(values.Int("operations")),
		},
		Kinds:        transaction.Kinds(),
		Points:       transaction.Points(),
		Alternatives: transaction.Alternatives(),
		Core:         len(ids), // each shard has lists that no other has, and only the coordinator of a transaction knows its outcome
		Check:        func() (checkers.Verdict, []checkers.Violation) { return c.check(level) },
		Done:         c.idle,
	}
}

// listLength returns the limit of the lists in a run. The keys of short runs stay the same throughout, as
// their repro files expect.
func listLength(operations int) int {
	if operations <= 2000 {
		return 0
	}
	return 200
}

// idle reports whether all transactions have ended, and so whether all locks are free.
func (c *transactionCluster) idle() bool {
	return !slices.ContainsFunc(c.world.Servers(), func(id sim.NodeID) bool {
		server, up := c.world.Node(id).(interface{ Idle() bool })
		return !up || !server.Idle()
	})
}

// check checks the isolation level, and that the shards have exactly the elements of the transactions that are committed.
func (c *transactionCluster) check(level isolation.Level) (checkers.Verdict, []checkers.Violation) {
	var committed, undecided []string
	for _, op := range c.world.History().Operations() {
		if op.Outcome == history.Failed {
			continue
		}
		for _, step := range op.Input.(history.Input).Steps() {
			switch {
			case step.F != history.Append:
			case op.Outcome == history.OK:
				committed = append(committed, step.Value+" in "+step.Key)
			default:
				undecided = append(undecided, step.Value+" in "+step.Key)
			}
		}
	}
	effects := make([]checkers.Effect, 0, len(committed)+len(undecided))
	for _, id := range c.Shards {
		lists := c.world.Node(id).(*transaction.Shard).Lists()
		for _, key := range slices.Sorted(maps.Keys(lists)) {
			for _, element := range lists[key] {
				effects = append(effects, checkers.Effect{Intent: element + " in " + key, Where: c.world.Name(id)})
			}
		}
	}
	verdict, found := isolation.Check(c.world.History(), level)()
	if wrong := checkers.Effects(committed, undecided, effects); len(wrong) > 0 {
		return checkers.Violated, append(wrong, found...)
	}
	return verdict, found
}
