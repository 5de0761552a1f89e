package ledger

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// Three operators add and remove voters, without waiting for each other.
func TestMembers(t *testing.T) { simtest.Run(t, 60, membersWorld) }

func membersWorld(w *sim.World) scenarios.Setup {
	x := newWitness(w)
	g := addGroup(w, x.applied, "a", "b", "c", "d", "e") // d and e are spares, since servers must be added first
	setup := x.setup(g)
	setup.Groups = func() [][]sim.NodeID { return voterSets(w, g.ids) }
	setup.Actions = map[string]func(*sim.Process){"change a voter": func(p *sim.Process) { changeVoter(w, p, g.ids) }}
	setup.Operators = 3
	return setup
}

// voterSets returns those that any replica knows of. Before the replicas start, the first three vote.
func voterSets(w *sim.World, hosts []sim.NodeID) (sets [][]sim.NodeID) {
	for _, id := range hosts {
		if r, ok := w.Node(id).(*Replica); ok {
			sets = append(sets, r.voterSets()...)
		}
	}
	if sets == nil {
		return [][]sim.NodeID{hosts[:3]}
	}
	return sets
}

// changeVoter asks the latest primary to add or remove a random host, and waits a while for its answer.
func changeVoter(w *sim.World, p *sim.Process, hosts []sim.NodeID) {
	var primary *Replica
	for _, id := range hosts {
		if r, ok := w.Node(id).(*Replica); ok && r.Leads() && (primary == nil || r.view > primary.view) {
			primary = r
		}
	}
	if primary == nil {
		return
	}
	host := hosts[p.Rand("host").N(uint64(len(hosts)))]
	voters := slices.DeleteFunc(slices.Clone(primary.Voters()), func(voter sim.NodeID) bool { return voter == host })
	if len(voters) == len(primary.Voters()) {
		voters = append(voters, host)
	}
	if len(voters) >= 3 {
		request := Request{fmt.Sprint("operator ", p.Rand("ID").N(1<<32)), 1, Wrap(Reconfigure{voters})}
		_, _ = p.Call(primary.primaryOf(primary.view), request, 500*time.Millisecond) // the checks judge either outcome
	}
}
