package bundled

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/replication/quorum"
	"seedbed.example/sim"
)

// Quorum returns the scenario of registers on replicas without a leader.
func Quorum() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "quorum",
		Summary:  "registers on replicas without a leader (ABD): linearizable, durable and live if quorums overlap",
		Model:    "register",
		Checkers: []string{"linearizability", "durability", "written", "invariants", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(3, 1, 9)),
			runner.Int("r", "replicas in a read quorum, 0 for a majority. If r+w <= nodes, the only check is that each value read was written", 0, 0, 9),
			runner.Int("w", "replicas in a write quorum, 0 for a majority", 0, 0, 9),
			linearizableParameter(),
			runner.Size("compact", "obsolete records in a log before it is compacted", 20, 1, 1_000_000),
			runner.OneOf("tuning", "timeouts of replicas and clients: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: quorum.Mistakes().Mistakes(),
		Build:    buildQuorum,
	})
}

func buildQuorum(w *sim.World, values runner.Values, planted string) runner.Setup {
	rules, nodes := quorum.Correct(), cluster.ServerIDs(values)
	options := quorum.Options{
		Replicas: nodes, R: values.Int("r"), W: values.Int("w"), Compact: values.Int("compact"), Rules: rules,
	}
	check, overlap := cluster.CheckStore(w, "register"), options.Overlap()
	cluster.Plant(w, quorum.Mistakes(), planted, rules)
	if overlap {
		options.Invariants = quorum.NewInvariants(violatesAbout(w))
	} else {
		check = func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Written(w.History()))
		}
	}
	options.PhaseTimeout = []time.Duration{1000, 100}[cluster.Tuning(w, values, "quorum").N(2)] * time.Millisecond
	cluster.AddServers(w, nodes, func() sim.Node { return quorum.New(options) })
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				client := quorum.NewClient(p, nodes, rules)
				client.Timeouts = timeouts
				return client
			},
			Keys: values.Int("keys"), Failed: quorum.ErrNotDone, Retries: retries,
		},
		Kinds:        []string{"Get", "GetReply", "Put", "PutReply", "Found", "Propagated"},
		Points:       quorum.Points(),
		Alternatives: quorum.Alternatives(),
		Core:         options.MinReplicas(),
		Check:        withLinearizability(w, values, "register", check),
	}
}
