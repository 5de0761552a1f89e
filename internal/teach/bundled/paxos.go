package bundled

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/network"
	"seedbed.example/protocols/paxos"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// Paxos returns the scenario of single-decree Paxos: one decree for each key, for which
// clients propose values.
func Paxos() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "paxos",
		Summary:  "single-decree Paxos, a decree for each key: one proposed value is chosen, and never changes",
		Model:    "consensus",
		Checkers: []string{"linearizability", "agreement", "invariants", "liveness"},
		Parameters: append(withDefaults(cluster.StoreParameters(runner.Nodes(5, 1, 9)), map[string]string{"operations": "60", "span": "2s"}),
			runner.OneOf("tuning", "timeouts and latencies: drawn for each run, drawn so that proposers duel, or fixed", "swarm", "duels", "fixed"),
			runner.OneOf("invariants", "check what each message promises, also after a power failure, with package invariant", "no", "yes"),
		),
		Mistakes: paxos.Mistakes().Mistakes(),
		Build:    buildPaxos,
	})
}

// paxosCluster is the cluster of one run.
type paxosCluster struct {
	*paxos.Invariants
	world     *sim.World
	nodes     []sim.NodeID
	far       network.Handle    // of the condition that puts the servers far apart
	slots     map[string]uint64 // numbers of the decrees, in the order in which they were decided
	decisions []checkers.Decision
}

func buildPaxos(w *sim.World, values runner.Values, planted string) runner.Setup {
	c := &paxosCluster{world: w, slots: make(map[string]uint64)}
	c.Invariants = paxos.NewInvariants(values.Int("nodes"), violatesAbout(w))
	rules := paxos.Correct()
	cluster.Plant(w, paxos.Mistakes(), planted, rules)
	c.addServers(values, rules)
	if values["invariants"] == "yes" {
		paxos.DeclarePromises(w)
	}
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				client := paxos.NewClient(p, c.nodes)
				client.Timeouts = timeouts
				return client
			},
			Keys: values.Int("keys"), Functions: consensusFunctions, Contend: true, Retries: retries,
		},
		Kinds:        []string{"Prepare", "Promise", "Accept", "Accepted", "Nack", "Chosen", "Reply"},
		Points:       paxos.Points(),
		Alternatives: paxos.Alternatives(),
		Check:        c.check,
		Heal:         func([]sim.NodeID) { w.Network().Remove(c.far) }, // clients time out sooner than such a cluster answers
	}
}

func (c *paxosCluster) addServers(values runner.Values, rules *paxos.Rules) {
	c.nodes = cluster.ServerIDs(values)
	options := paxos.Options{Servers: c.nodes, Rules: rules, Observer: c}
	c.tune(&options, values)
	cluster.AddServers(c.world, c.nodes, func() sim.Node { return paxos.New(options) })
}

// tune draws the options of the servers. Far apart, a ballot takes long enough for faults
// to occur in it. Dueling servers catch up so often that several always propose.
func (c *paxosCluster) tune(o *paxos.Options, values runner.Values) {
	draw := cluster.Tuning(c.world, values, "paxos")
	o.Retry = []time.Duration{20, 5, 50}[draw.N(3)] * time.Millisecond
	o.CatchUp = []time.Duration{100, 20, 1000}[draw.N(3)] * time.Millisecond
	if far := []time.Duration{0, 10, 60}[draw.N(3)] * time.Millisecond; far > 0 {
		latency := network.Exponential(time.Millisecond, far)
		c.far = c.world.Network().Impose(network.Condition{Latency: &latency})
	}
	if values["tuning"] == "duels" {
		o.Retry = []time.Duration{5, 20, 50}[draw.N(3)] * time.Millisecond
		o.CatchUp = []time.Duration{5, 20, 50}[draw.N(3)] * time.Millisecond
		for _, alternative := range paxos.Alternatives() {
			c.world.Buggify(alternative, choice.Rate(draw.N(3))*25*choice.Percent)
		}
	}
}

// Learned implements [paxos.Observer]. It records the decision for the check of
// agreement.
func (c *paxosCluster) Learned(node sim.NodeID, decree, value string) {
	c.Invariants.Learned(node, decree, value)
	slot, known := c.slots[decree]
	if !known {
		slot = uint64(len(c.slots) + 1)
		c.slots[decree] = slot
	}
	c.decisions = append(c.decisions, checkers.Decision{Who: c.world.Name(node), Slot: slot, Value: value})
}

// check checks that the history is linearizable, and that all servers have learned the
// same value for each decree, one that a client had proposed.
func (c *paxosCluster) check() (checkers.Verdict, []checkers.Violation) {
	verdict, found := runner.Linearizable(c.world, "consensus")()
	var proposed []string
	for _, op := range c.world.History().Operations() {
		if in := op.Input.(history.Input); in.F == history.Propose {
			proposed = append(proposed, in.Value)
		}
	}
	if disagree := checkers.Agreement(proposed, c.decisions); len(disagree) > 0 {
		return checkers.Violated, append(found, disagree...)
	}
	return verdict, found
}
