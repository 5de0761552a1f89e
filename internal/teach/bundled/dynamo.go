package bundled

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/replication/dynamo"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Dynamo returns the scenario of a store that is always writable.
func Dynamo() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "dynamo",
		Summary:  "an eventually consistent store (Dynamo): no acknowledged write is lost, what is deleted stays deleted, and replicas converge",
		Checkers: []string{"siblings", "convergence", "invariants", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(5, 1, 9)),
			runner.Size("n", "nodes that store a key", 3, 1, 9),
			runner.Size("r", "nodes that must answer a read", 2, 1, 9),
			runner.Size("w", "nodes that must store a write", 2, 1, 9),
			runner.OneOf("quorums", "sloppy: any nodes can answer. strict: only those that store the key; if r+w > n, every read sees all acknowledged writes", "sloppy", "strict"),
			runner.OneOf("conflicts", "concurrent writes: all are kept as siblings, or the last writer wins", "siblings", "lww"),
			runner.OneOf("tuning", "timeouts, intervals and log compaction: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: dynamo.Mistakes().Mistakes(),
		Build:    buildDynamo,
	})
}

// dynamoCluster is the cluster of one run.
type dynamoCluster struct {
	world   *sim.World
	options dynamo.Options
	keys    []string
	busy    int           // clients that still write
	settled time.Duration // when the replicas were the same, or should have been
}

func buildDynamo(w *sim.World, values runner.Values, planted string) runner.Setup {
	draw, rules := cluster.Tuning(w, values, "dynamo"), dynamo.Correct()
	cluster.Plant(w, dynamo.Mistakes(), planted, rules)
	c := &dynamoCluster{world: w, busy: values.Int("clients")}
	c.options = dynamo.Options{
		Nodes: cluster.ServerIDs(values), N: values.Int("n"), R: values.Int("r"), W: values.Int("w"),
		Strict: values["quorums"] == "strict", LastWriterWins: values["conflicts"] == "lww",
		Patience: []time.Duration{10, 2, 50}[draw.N(3)] * time.Millisecond,
		Exchange: []time.Duration{50, 20, 200}[draw.N(3)] * time.Millisecond,
		Compact:  []int{100, 5}[draw.N(2)],
		Rules:    rules, Invariants: dynamo.NewInvariants(violatesAbout(w)),
	}
	for i := range values.Int("keys") {
		c.keys = append(c.keys, fmt.Sprintf("key%d", i+1))
	}
	cluster.AddServers(w, c.options.Nodes, func() sim.Node { return dynamo.New(c.options) })
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload: runner.Workload{Client: func(p *runner.Client) {
			client := dynamo.NewClient(p.Process, c.options)
			client.Timeouts = timeouts
			c.client(p, client, retries)
		}, Keys: len(c.keys)},
		Kinds:        []string{"Fetch", "Fetched", "Store", "Stored", "Handoff", "HandoffDone", "Offer", "Want"},
		Points:       dynamo.Points(),
		Alternatives: dynamo.Alternatives(),
		Core:         len(c.options.Nodes), // all must converge
		Check:        c.check,
	}
}

// client reads, writes and deletes keys. Some time after the faults have ended, it reads each
// key until it gets an answer.
func (c *dynamoCluster) client(p *runner.Client, client *dynamo.Client, retries int) {
	p.Each(func(i int) {
		if server := surroundings.Of((*engine.World)(c.world)).Script.Server(p.Number); server != 0 {
			client.Prefer(sim.NodeID(server))
		}
		draw := p.Rand("operation").Shrinkable()
		in := history.Input{Key: c.keys[draw.N(uint64(len(c.keys)))]}
		in.F = []history.Function{history.Read, history.Write, history.Write, history.Read, history.Delete}[draw.N(5)]
		for try := range 1 + retries {
			if in.F == history.Write {
				in.Value = strings.TrimSuffix(fmt.Sprintf("%d.%d.%d", p.Number, i+1, try), ".0")
			}
			if c.ask(p, client, in) {
				return
			}
		}
	})
	c.busy--
	c.awaitConvergence(p)
	for _, key := range c.keys {
		for !c.ask(p, client, history.Input{Key: key}) {
			p.Sleep(10 * time.Millisecond)
		}
	}
}

// ask carries out an operation and reports whether it was answered.
func (c *dynamoCluster) ask(p *runner.Client, client *dynamo.Client, in history.Input) bool {
	op := p.Invoke(in)
	out, err := client.Do(in)
	if err != nil {
		op.Unknown()
		return false
	}
	op.OK(out)
	return true
}

// awaitConvergence waits until the faults have ended, all clients have finished their writes, and
// delayed messages have arrived. Then the replicas have ten seconds to become the same.
func (c *dynamoCluster) awaitConvergence(p *runner.Client) {
	const pause, delayed, limit = 50 * time.Millisecond, 1100 * time.Millisecond, 10 * time.Second
	p.AwaitHeal()
	for c.busy > 0 {
		p.Sleep(pause)
	}
	p.Sleep(delayed)
	for end := p.Elapsed() + limit; len(c.differences()) > 0 && p.Elapsed() < end; {
		p.Sleep(pause)
	}
	if c.settled == 0 {
		c.settled = c.world.Now()
	}
}

// differences returns a violation for each home node whose values of a key differ from those of the
// first one.
func (c *dynamoCluster) differences() (found []checkers.Violation) {
	for _, key := range c.keys {
		var replicas []checkers.Replica
		for _, id := range c.options.Homes(key) {
			r := checkers.Replica{Name: c.world.Name(id)}
			if node, up := c.world.Node(id).(*dynamo.Node); up {
				if values := node.Values(key); len(values) > 0 {
					r.State = map[string]string{key: strings.Join(values, " ")}
				}
			}
			replicas = append(replicas, r)
		}
		found = append(found, checkers.Converged(replicas)...)
	}
	return found
}

// check judges the reads: those after the replicas have converged, or all if quorums overlap.
func (c *dynamoCluster) check() (checkers.Verdict, []checkers.Violation) {
	since := c.settled
	if c.options.Overlap() {
		since = 0
	}
	found := checkers.Siblings(c.world.History(), since, c.options.LastWriterWins)
	return checkers.VerdictOf(append(found, c.differences()...))
}
