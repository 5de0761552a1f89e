package ledger

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/checkers"
	v1 "seedbed.example/examples/ledger/testdata/v1"
	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// What each release and its clients receive.
var (
	oldMessages = []any{v1.Request{}, v1.Prepare{}, v1.PrepareOK{}, v1.Commit{}, v1.StartViewChange{}, v1.DoViewChange{},
		v1.StartView{}, v1.GetState{}, v1.NewState{}}
	messages = []any{Request{}, Reply{}, NotPrimary{}, Prepare{}, PrepareOK{}, Commit{}, StartViewChange{}, DoViewChange{},
		StartView{}, GetState{}, NewState{}}
)

// upgradeWorld is ledgerWorld with replicas that start as the first release.
func upgradeWorld(w *sim.World) scenarios.Setup {
	x := newWitness(w)
	g := &group{log: scenarios.NewReplicas(w, "the log")}
	for _, name := range []string{"a", "b", "c"} {
		old := sim.Version{New: func() sim.Node { return g.oldReplica(name, x) }, Messages: oldMessages}
		current := sim.Version{New: func() sim.Node { return g.replica(name, 10, x.applied) }, Messages: messages}
		g.ids = append(g.ids, w.AddVersions(name, old, current))
	}
	declare(w, g.ids)
	invariant.Durable(invariant.Of[*v1.Replica](w), "an old replica keeps an acknowledged entry", func(m v1.PrepareOK, _, kept *v1.Replica) bool {
		view, last := kept.Position()
		return view > m.View || view == m.View && last >= m.Op
	})
	return x.setup(g)
}

// oldReplica is like group.replica for the first release.
func (g *group) oldReplica(name string, x *witness) *v1.Replica {
	return &v1.Replica{Config: v1.Config{
		Members: g.ids, CheckpointEvery: 10,
		OnRestore: func(op uint64) { g.log.Restored(name, op) },
		OnApply: func(op uint64, r v1.Request, result v1.Result) {
			g.log.Applied(name, op, fmt.Sprint(r, result))
			x.log[op] = requestID{r.Client, r.Num}
		},
	}}
}

func TestUpgrade(t *testing.T) { simtest.Run(t, 50, worldWithoutRollback) }

func worldWithoutRollback(w *sim.World) scenarios.Setup {
	setup := upgradeWorld(w)
	setup.Without = []string{"rollback"}
	return setup
}

// The first release can't read what the second one has written to its disk.
func TestRollbackFails(t *testing.T) {
	scenario := scenarios.New("rollback", upgradeWorld)
	for seed := range uint64(100) {
		r, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != checkers.Violated {
			continue
		}
		if r.Injected["rollback"] == 0 || !strings.Contains(r.Violations[0].Message, "invalid character") {
			t.Fatalf("seed %d fails for another reason: %v", seed, r.Violations)
		}
		return
	}
	t.Fatal("all runs hold")
}
