package bundled

import (
	"fmt"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/lock"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Lock returns the scenario of a key-value store whose workers hold a lock for each
// operation. A worker can be paused, or its message delayed, until the lock has expired.
func Lock() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "lock",
		Summary:  "a store protected by a lock service with leases and fencing tokens: linearizable although locks expire",
		Model:    "kv",
		Checkers: []string{"linearizability", "durability", "invariants", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(5, 3, 12)),
			runner.OneOf("tuning", "lease and timeouts: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: lock.Mistakes().Mistakes(),
		Build:    buildLock,
	})
}

// buildLock adds the lock server, the resource and the workers, in this order.
func buildLock(w *sim.World, values runner.Values, planted string) runner.Setup {
	draw := cluster.Tuning(w, values, "lock")
	options := lock.Options{
		Server: 1, Resource: 2, Rules: lock.Correct(),
		Lease:   []time.Duration{200, 50, 20}[draw.N(3)] * time.Millisecond,
		Timeout: []time.Duration{50, 10, 200}[draw.N(3)] * time.Millisecond,
	}
	cluster.Plant(w, lock.Mistakes(), planted, options.Rules)
	options.Invariants = lock.NewInvariants(options, violatesAbout(w))
	w.AddNode("lock server", func() sim.Node { return lock.NewServer(options) })
	w.AddNode("resource", func() sim.Node { return lock.NewResource(options) })
	var workers []sim.NodeID
	for i := range values.Int("nodes") - 2 {
		workers = append(workers, w.Serve(fmt.Sprintf("worker %d", i+1), lock.Worker(options)))
	}
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				return lock.NewClient(p, workers[w.Client(p.ID())%len(workers)], time.Second)
			},
			Keys: values.Int("keys"), Functions: []history.Function{history.Read, history.Read, history.Write, history.Append},
		},
		Kinds:  []string{"Acquire", "Granted", "Release", "Load", "Loaded", "Store", "Stored", "Refused"},
		Points: lock.Points(),
		Core:   values.Int("nodes"), // the lock server and the resource are needed, and each client needs its worker
		Check:  cluster.CheckStore(w, "kv"),
	}
}
