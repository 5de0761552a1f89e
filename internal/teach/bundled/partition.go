package bundled

import (
	"slices"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/partition"
	"seedbed.example/sim"
)

// Partition returns the scenario of a sharded key-value store. An operator removes and adds
// servers while clients use it.
func Partition() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "partition",
		Summary:  "a key-value store in shards that move between servers: linearizable, durable, and live after faults",
		Model:    "kv",
		Checkers: []string{"linearizability", "durability", "invariants", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(3, 2, 9)),
			runner.OneOf("assignment", "how keys are assigned to servers: in ranges that split, by consistent hashing, or by their hash modulo the number of servers", "ranges", "ring", "modulo"),
			runner.Size("resizes", "times that the operator adds or removes servers", 6, 0, 100),
			runner.Int("skew", "how many times as often as each other key the first one is used", 1, 1, 1000),
			runner.OneOf("tuning", "timeouts of servers and clients, and sizes of shards: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes:     partition.Mistakes().Mistakes(),
		ExtraServers: 1,
		Build:        buildPartition,
	})
}

func buildPartition(w *sim.World, values runner.Values, planted string) runner.Setup {
	draw := cluster.Tuning(w, values, "partition")
	options := partition.Options{
		Coordinator: 1, Rules: partition.Correct(), Invariants: partition.NewInvariants(cluster.Violates(w)),
		Retry:   []time.Duration{10, 5, 50}[draw.N(3)] * time.Millisecond,
		Small:   []int{10, 1}[draw.N(2)],
		Batch:   []int{50, 1}[draw.N(2)],
		Compact: []int{100, 1, 10}[draw.N(3)],
	}
	switch values["assignment"] {
	case "ring":
		options.Assignment = partition.Ring{Virtual: []int{4, 1, 16}[draw.N(3)]}
	case "ranges":
		options.Assignment, options.SplitOver = partition.Ranges{}, []int{1, 2, 10}[draw.N(3)]
	case "modulo":
		options.Assignment = partition.Modulo{Slots: []int{12, 4, 60}[draw.N(3)]}
	}
	cluster.Plant(w, partition.Mistakes(), planted, options.Rules)
	for i := range values.Int("nodes") {
		options.Servers = append(options.Servers, options.Coordinator+sim.NodeID(i+1))
	}
	w.AddNode("coordinator", func() sim.Node { return partition.NewCoordinator(options) })
	cluster.AddServers(w, options.Servers, func() sim.Node { return partition.NewServer(options) })
	w.At(0, func() { // when the clients have the numbers from 1
		w.Go("operator", func(p *sim.Process) { resize(p, options, values) })
	})
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				client := partition.NewClient(p, options)
				client.Timeouts = timeouts
				return client
			},
			Keys: values.Int("keys"), Functions: cluster.KeyValueFunctions, Retries: retries, Hot: values.Int("skew") - 1,
		},
		Kinds:        []string{"Give", "Given", "Copy", "Copied", "Split", "Changed"},
		Points:       partition.Points(),
		Alternatives: partition.Alternatives(),
		Core:         1 + len(options.Servers), // each shard is on one server only
		Check:        cluster.CheckStore(w, "kv"),
		Done: func() bool {
			c, up := w.Node(options.Coordinator).(*partition.Coordinator)
			return up && c.Settled()
		},
	}
}

// resize is the operator: at random times it removes a server, or adds it again.
func resize(p *sim.Process, options partition.Options, values runner.Values) {
	times, members := values.Int("resizes"), slices.Clone(options.Servers)
	who, when := p.Rand("operation"), p.Rand("time").Shrinkable()
	for i := range times {
		pace := values.Duration("span") / time.Duration(times)
		p.Sleep(max(0, time.Duration(i)*pace+when.Between(0, pace)-p.Elapsed()))
		drawn := who.N(uint64(len(options.Servers) + 1))
		if drawn == 0 {
			continue
		}
		id := options.Servers[drawn-1]
		if at := slices.Index(members, id); at < 0 {
			members = append(members, id)
		} else if len(members) > 1 {
			members = slices.Delete(members, at, at+1)
		}
		request := &partition.Resize{Number: uint64(i + 1), Servers: slices.Clone(members)}
		for answered := false; !answered; {
			_, err := p.Call(options.Coordinator, request, 100*time.Millisecond)
			answered = err == nil
		}
	}
}
