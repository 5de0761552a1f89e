package bundled

import (
	"fmt"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/replication/primarybackup"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// PrimaryBackup returns the scenario of a key-value store on a primary and its backups.
// The view service is a server too, and has faults like the others.
func PrimaryBackup() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "primarybackup",
		Summary:  "a key-value store on a primary and backups, with a view service: linearizable and durable in the default mode",
		Model:    "kv",
		Checkers: []string{"linearizability", "durability", "written", "convergence", "invariants", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(3, 1, 9)),
			runner.OneOf("mode", "replicas that must have an update before it is acknowledged: all, the primary and one backup, or only the primary", "sync", "semi-sync", "async"),
			runner.OneOf("reads", "replicas that answer reads: the primary after it has confirmed its view, or any replica, from its own state", "primary", "any"),
			linearizableParameter(),
			runner.Int("snapshot", "applied entries between two snapshots", 40, 1, 1_000_000),
			runner.OneOf("tuning", "timeouts and sizes of messages: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes:     primarybackup.Mistakes().Mistakes(),
		ExtraServers: 1,
		Build:        buildPrimaryBackup,
	})
}

// viewService is the address of the view service. The replicas follow it.
const viewService sim.NodeID = 1

// primaryBackup is the cluster of one run.
type primaryBackup struct {
	world      *sim.World
	values     runner.Values
	mode       primarybackup.Mode
	replicas   []sim.NodeID
	gone       sim.NodeID // the replica that has failed for good, or 0
	invariants *primarybackup.Invariants
}

func buildPrimaryBackup(w *sim.World, values runner.Values, planted string) runner.Setup {
	s := &primaryBackup{world: w, values: values, mode: map[string]primarybackup.Mode{
		"sync": primarybackup.Sync, "semi-sync": primarybackup.SemiSync, "async": primarybackup.Async,
	}[values["mode"]]}
	rules := primarybackup.Correct()
	cluster.Plant(w, primarybackup.Mistakes(), planted, rules)
	s.invariants = primarybackup.NewInvariants(s.mode, cluster.Violates(w))
	s.addServers(rules)
	functions := cluster.KeyValueFunctions
	if values["reads"] == "any" {
		functions = versionFunctions
	}
	timeouts, retries := cluster.ClientTimeouts(w, values)
	return runner.Setup{
		Workload: runner.Workload{
			Store: func(p *sim.Process) runner.Store {
				client := primarybackup.NewClient(p, s.replicas)
				client.Timeouts = timeouts
				return client
			},
			Keys: s.values.Int("keys"), Functions: functions, Retries: retries,
		},
		Kinds:        []string{"Ping", "CurrentView", "Update", "Updated", "Gather", "Gathered", "Reply"},
		Points:       primarybackup.Points(),
		Alternatives: primarybackup.Alternatives(),
		Core:         1 + len(s.replicas), // any of them may be the only one that has everything
		Check:        withLinearizability(w, values, "kv", s.check()),
		Done:         s.withPermanentFailure(),
	}
}

// withPermanentFailure returns a [runner.Setup.Done] that may crash one replica for
// good once all replicas have been settled for a second. The others must then settle
// without it. It fails alone: a view that begins during a failure is left only after
// the failed replica is up again.
func (s *primaryBackup) withPermanentFailure() (done func() bool) {
	draw := choice.NewStream(s.world.Choices(), "primarybackup", "who fails for good at the end")
	const rest = time.Second // more than DeadAfter
	drawn := len(s.replicas) == 1
	var busy time.Duration // the last time at which not all were settled
	return func() bool {
		if busy == 0 || !s.settled() {
			busy = s.world.Now()
			return false
		}
		if drawn || s.world.Now() < busy+rest {
			return drawn
		}
		drawn = true
		if who := draw.N(uint64(len(s.replicas) + 1)); who > 0 {
			s.gone = s.replicas[who-1]
			s.world.Crash(s.gone)
		}
		return s.settled()
	}
}

func (s *primaryBackup) addServers(rules *primarybackup.Rules) {
	for i := range s.values.Int("nodes") {
		s.replicas = append(s.replicas, viewService+sim.NodeID(i+1))
	}
	options := primarybackup.Options{
		ViewService: viewService, Replicas: s.replicas, Mode: s.mode, ReadsAny: s.values["reads"] == "any",
		SaveEvery: s.values.Int("snapshot"), Rules: rules, Invariants: s.invariants,
	}
	draw := cluster.Tuning(s.world, s.values, "primarybackup")
	options.MaxEntries = []int{64, 1, 2, 8}[draw.N(4)]
	options.PingInterval = []time.Duration{20, 10, 50}[draw.N(3)] * time.Millisecond
	options.DeadAfter = []time.Duration{5, 3, 10}[draw.N(3)] * options.PingInterval
	s.world.AddNode("view service", func() sim.Node { return primarybackup.NewViewService(options) })
	for _, id := range s.replicas {
		s.world.AddNode(fmt.Sprintf("node %v", id), func() sim.Node { return primarybackup.New(options) })
	}
}

// replica returns a replica, nil if it is down.
func (s *primaryBackup) replica(id sim.NodeID) *primarybackup.Replica {
	n, _ := s.world.Node(id).(*primarybackup.Replica)
	return n
}

// settled reports whether all replicas that have not failed for good are in the view
// and have applied the same updates, with none in flight.
func (s *primaryBackup) settled() bool {
	service, _ := s.world.Node(viewService).(*primarybackup.ViewService)
	if service == nil || !service.Settled() {
		return false
	}
	view, members := service.View(), len(s.replicas)
	if s.gone != 0 {
		members--
	}
	if 1+len(view.Backups) != members {
		return false
	}
	var applied uint64
	for i, id := range append([]sim.NodeID{view.Primary}, view.Backups...) {
		n := s.replica(id)
		if n == nil || !n.Settled() || n.View().Number != view.Number {
			return false
		}
		index, _ := n.Applied()
		if i == 0 {
			applied = index
		}
		if index != applied {
			return false
		}
	}
	return true
}

// check returns the check for the mode: that the store is linearizable and durable or, if
// it may lose updates or return stale reads, that each value read was written. In every
// mode the replicas must have converged.
func (s *primaryBackup) check() func() (checkers.Verdict, []checkers.Violation) {
	linearizable := cluster.CheckStore(s.world, "kv")
	return func() (checkers.Verdict, []checkers.Violation) {
		if !s.mode.Lossless() {
			s.world.Sometimes("an acknowledged update was lost", s.invariants.Losses().Lost > 0)
		}
		found := checkers.Converged(s.states())
		if s.mode.Lossless() && s.values["reads"] == "primary" {
			verdict, broken := linearizable()
			if found = append(broken, found...); verdict != checkers.Holds {
				return verdict, found
			}
		} else {
			found = append(checkers.Written(s.world.History()), found...)
		}
		return checkers.VerdictOf(found)
	}
}

// states returns the states of the replicas.
func (s *primaryBackup) states() (all []checkers.Replica) {
	for _, id := range s.replicas {
		if n := s.replica(id); n != nil {
			_, values := n.Applied()
			all = append(all, checkers.Replica{Name: s.world.Name(id), State: values})
		}
	}
	return all
}
