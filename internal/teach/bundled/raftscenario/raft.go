// Package raftscenario is the bundled scenario of Raft. It is apart from the others so that examples/raft, the first
// thing that a newcomer runs, compiles only one protocol.
package raftscenario

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/invariant"
	"seedbed.example/protocols/raft"
	"seedbed.example/protocols/raft/kv"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// New returns the scenario of a replicated key-value store on Raft.
func New() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "raft",
		Summary:  "a replicated key-value store on Raft: linearizable, durable and live under every fault",
		Model:    "kv",
		Checkers: []string{"linearizability", "durability", "invariants", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(5, 1, 9)),
			runner.OneOf("reads", "how a leader confirms that it still leads before it answers a read", "index", "lease", "log"),
			runner.Size("snapshot", "applied entries between two snapshots", 40, 1, 1_000_000),
			runner.OneOf("tuning", "timeouts and sizes of batches, windows and chunks: drawn for each run, drawn with batches and windows of one, or fixed", "swarm", "small", "fixed"),
			runner.OneOf("membership", "replace servers and transfer leadership while clients are active", "no", "yes"),
			runner.OneOf("invariants", "check what each message promises, also after a power failure, with package invariant", "no", "yes"),
		),
		Mistakes: raft.Mistakes().Mistakes(),
		Build:    buildRaft,
	})
}

// raftCluster is the cluster of one run.
type raftCluster struct {
	world     *sim.World
	values    runner.Values
	nodes     []sim.NodeID
	recovered bool // the faults have ended
}

func buildRaft(w *sim.World, values runner.Values, planted string) runner.Setup {
	c := &raftCluster{world: w, values: values}
	w.DescribeWith(kv.Describe)
	rules := raft.Correct()
	script := surroundings.Of((*engine.World)(w)).Script
	if script != nil && script.NoCheckQuorum {
		rules.StepDownWithoutQuorum = false
	}
	cluster.Plant(w, raft.Mistakes(), planted, rules)
	c.addServers(rules, raft.NewInvariants(cluster.Violates(w)))
	if values["invariants"] == "yes" {
		c.declareInvariants()
	}
	timeouts, retries := cluster.ClientTimeouts(w, values)
	if values["membership"] == "yes" {
		w.Go("operator", c.operator)
	}
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				client := kv.NewClient(p, c.nodes)
				client.Timeouts = timeouts
				return client
			},
			Keys: values.Int("keys"), Functions: cluster.KeyValueFunctions, Failed: kv.ErrNotDone, Retries: retries,
		},
		Kinds:        []string{"AppendEntries", "AppendEntriesReply", "RequestVote", "RequestVoteReply", "PreVote", "PreVoteReply", "InstallSnapshot", "Reply"},
		Points:       raft.Points(),
		Alternatives: raft.Alternatives(),
		Core:         c.core(),
		MaxDrift:     raft.MaxClockDrift,
		Check:        cluster.CheckStore(w, "kv"),
		Heal:         func([]sim.NodeID) { c.recovered = true },
	}
}

func (c *raftCluster) declareInvariants() {
	raft.DeclarePromises(c.world)
	if c.values["reads"] != "lease" && c.values["membership"] == "no" {
		invariant.RoundTrip(c.world, c.core())
	}
}

// core returns how many servers are needed to make progress: a majority, or all if
// membership changes.
func (c *raftCluster) core() int {
	if c.values["membership"] == "yes" {
		return len(c.nodes)
	}
	return len(c.nodes)/2 + 1
}

func (c *raftCluster) addServers(rules *raft.Rules, invariants *raft.Invariants) {
	c.nodes = cluster.ServerIDs(c.values)
	options := raft.Options{
		Voters: c.nodes, Machine: kv.NewStore, SnapshotEvery: c.values.Int("snapshot"),
		Reads: map[string]raft.ReadMode{"index": raft.ReadIndex, "lease": raft.ReadLease, "log": raft.ReadLog}[c.values["reads"]],
		Rules: rules, Invariants: invariants,
	}
	c.tune(&options)
	cluster.AddServers(c.world, c.nodes, func() sim.Node { return raft.New(options) })
}

// tune draws the options of the servers: small batches and windows lead to other races
// than large ones.
func (c *raftCluster) tune(o *raft.Options) {
	draw := cluster.Tuning(c.world, c.values, "raft")
	o.MaxEntries = []int{64, 1, 2, 8}[draw.N(4)]
	o.MaxInFlight = []int{8, 1, 2}[draw.N(3)]
	o.BatchDelay = []time.Duration{500 * time.Microsecond, time.Microsecond, 5 * time.Millisecond}[draw.N(3)]
	o.ChunkSize = []int{256, 64, 4096}[draw.N(3)]
	o.ElectionTimeout = []time.Duration{150, 50, 20}[draw.N(3)] * time.Millisecond
	if c.values["tuning"] == "small" {
		o.MaxEntries, o.MaxInFlight = 1, 1
	}
}

// operator changes the membership and transfers leadership until the faults end.
func (c *raftCluster) operator(p *sim.Process) {
	draw := p.Rand("operations").Shrinkable()
	for !c.recovered {
		p.Sleep(draw.Between(100*time.Millisecond, time.Second))
		var m sim.Message = &raft.TransferLeadership{Target: c.nodes[draw.N(uint64(len(c.nodes)))]}
		if draw.N(3) > 0 {
			m = c.drawMembership(draw)
		}
		c.command(p, draw, m)
	}
}

// drawMembership draws at least a majority of the servers as voters, and some of the
// others as learners.
func (c *raftCluster) drawMembership(draw *choice.Stream) *raft.ChangeMembership {
	voters := slices.Clone(c.nodes)
	var learners []sim.NodeID
	for len(voters) > len(c.nodes)/2+1 && draw.N(2) == 1 {
		i := int(draw.N(uint64(len(voters))))
		if draw.N(2) == 1 {
			learners = append(learners, voters[i])
		}
		voters = slices.Delete(voters, i, i+1)
	}
	slices.Sort(learners)
	return &raft.ChangeMembership{Voters: voters, Learners: learners}
}

// command sends m to random servers until the leader answers.
func (c *raftCluster) command(p *sim.Process, draw *choice.Stream, m sim.Message) {
	for range c.nodes {
		answer, err := p.Call(c.nodes[draw.N(uint64(len(c.nodes)))], m, 200*time.Millisecond)
		if err == nil && answer.(*raft.Reply).Status != raft.NotLeader {
			return
		}
	}
}
