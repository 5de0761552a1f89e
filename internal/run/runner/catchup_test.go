package runner_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A fed cluster has a leader a, which sends each follower the entry after the last one that it has acknowledged. So a
// follower that the leader can't hear gets only the first of three entries.
type fed struct {
	stuck     bool // c takes only the first entry, which is a bug
	snapshots bool // followers restore each entry as a snapshot
	halts     bool // the leader halts at each start after a second
}

func (f fed) world(w *sim.World) runner.Setup {
	log := runner.NewReplicas(w, "the log")
	w.Serve("a", func(p *sim.Process) {
		log.Restored("a", 3)
		acknowledged := make(map[sim.NodeID]uint64)
		for !f.halts || w.Now() < time.Second {
			from, m, err := p.Receive(20 * time.Millisecond)
			if err == nil {
				acknowledged[from] = m.(uint64)
				continue
			}
			for _, id := range w.Servers()[1:] {
				if acknowledged[id] < 3 {
					p.Send(id, acknowledged[id]+1)
				}
			}
		}
		file, err := storage.ReplaceFile(p.Disk(), "log", []byte("entries"))
		if err == nil {
			_, _ = storage.ReadAll(file)
		}
		p.Halt(fmt.Errorf("the disk has failed"))
	})
	for _, name := range []string{"b", "c"} {
		w.Serve(name, func(p *sim.Process) {
			position := uint64(0)
			for {
				from, m, err := p.Receive(time.Hour)
				if err != nil {
					continue
				}
				if m == position+1 && !(f.stuck && name == "c" && position == 1) {
					position++
					log.Applied(name, position, "")
				}
				if f.snapshots {
					log.Restored(name, position)
				}
				p.Send(from, position)
			}
		})
	}
	return runner.Setup{CatchUp: []*runner.Replicas{log}, Span: 2 * time.Second, Bound: 5 * time.Second}
}

var (
	deafLeader    = faults.Entry{Fault: faults.OneWay{From: []sim.NodeID{3}, To: []sim.NodeID{1}}}
	crashedLeader = faults.Entry{At: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	damagedLeader = faults.Entry{At: time.Second, For: time.Second, Fault: faults.Unreadable{Node: 1, Rate: choice.Always}}
)

// A change adapts the setup of a fed cluster.
type change func(*sim.World, *runner.Setup)

// outcomes returns what the runs with several cores have found, and what they say that they have not tested.
func (f fed) outcomes(t *testing.T, adapt change, plan ...faults.Entry) (violations []string, notTested string) {
	t.Helper()
	scenario := runner.New("fed", func(w *sim.World) runner.Setup {
		setup := f.world(w)
		if adapt != nil {
			adapt(w, &setup)
		}
		return setup
	})
	for seed := range uint64(fedSeeds) {
		r, err := scenario.Run(t.Context(), runner.Config{Seed: seed, Plan: append(faults.Plan{}, plan...)})
		if err != nil || r.Verdict == checkers.Unknown {
			t.Fatalf("seed %d: got %+v, error %v", seed, r, err)
		}
		if r.Verdict == checkers.Violated {
			violations = append(violations, r.Violations[0].Kind+": "+r.Violations[0].Message)
			continue
		}
		shown := r.Evidence()
		if shown.Count(evidence.ExcusedReplicas) > 0 {
			notTested += strings.Join(judge.FactsOf(r).NotTested(), "\n") + "\n"
		}
	}
	return violations, notTested
}

const fedSeeds = 16

func withHeal(w *sim.World, s *runner.Setup) {
	calls := 0
	s.Heal = func([]sim.NodeID) {
		calls++
		w.Always("Heal is called once", calls == 1)
	}
}

// withOwnCut keeps the leader from hearing c, unless both are in the core.
func withOwnCut(w *sim.World, s *runner.Setup) {
	cut := w.Network().Impose(network.Condition{From: []int{3}, To: []int{1}, Cut: true})
	s.Heal = func(core []sim.NodeID) {
		if core[0] == 1 && core[len(core)-1] == 3 {
			w.Network().Remove(cut)
		}
	}
}

func TestReplicaIsNotBlamedForAFaultThatLasts(t *testing.T) {
	for name, test := range map[string]struct {
		adapt change
		plan  faults.Plan
		says  string
	}{
		"a cut and damage":          {plan: faults.Plan{deafLeader, damagedLeader}},
		"a crash and damage":        {plan: faults.Plan{deafLeader, crashedLeader, damagedLeader}},
		"a cut and Heal":            {withHeal, faults.Plan{deafLeader}, "outside the core that Setup.Heal gets"},
		"a cut, damage and Heal":    {adapt: withHeal, plan: faults.Plan{deafLeader, damagedLeader}},
		"a cut that Heal has left":  {adapt: withOwnCut, says: "while Setup.Heal leaves a fault on the links"},
		"a cut, damage and MayExit": {adapt: func(_ *sim.World, s *runner.Setup) { s.MayExit = []sim.NodeID{1} }, plan: faults.Plan{deafLeader, damagedLeader}},
	} {
		for _, snapshots := range []bool{false, true} {
			violations, notTested := fed{snapshots: snapshots}.outcomes(t, test.adapt, test.plan...)
			if len(violations) > 0 || !strings.Contains(notTested, test.says) {
				t.Errorf("%s, snapshots %v: got %q, and as not tested %q, want %q", name, snapshots, violations, notTested, test.says)
			}
		}
	}
}

func TestStuckReplicaIsFoundDespiteFaultsThatLast(t *testing.T) {
	damagedFollower := faults.Entry{For: time.Second, Fault: faults.BitRot{Node: 2, Rate: choice.Always}}
	for name, test := range map[string]struct {
		adapt change
		plan  faults.Plan
		least int // runs that find it; with Heal and RestDown, c must be in the core
	}{
		"a cut and damage":     {nil, faults.Plan{deafLeader, damagedLeader}, fedSeeds},
		"damage of a follower": {nil, faults.Plan{damagedFollower}, fedSeeds},
		"Heal":                 {withHeal, faults.Plan{deafLeader, damagedLeader}, fedSeeds},
		"a cut of the test":    {withOwnCut, nil, 1},
		"RestDown":             {func(_ *sim.World, s *runner.Setup) { s.RestDown = true }, faults.Plan{damagedLeader}, fedSeeds},
	} {
		violations, _ := fed{stuck: true}.outcomes(t, test.adapt, test.plan...)
		if len(violations) < test.least || !strings.Contains(violations[0], "c is at position 1 of the log") {
			t.Errorf("%s: got %q, want at least %d violations", name, violations, test.least)
		}
	}

	violations, _ := fed{stuck: true, snapshots: true}.outcomes(t, withHeal, deafLeader, damagedLeader)
	if len(violations) != fedSeeds || !strings.HasPrefix(violations[0], "a replica keeps restoring snapshots") {
		t.Errorf("a loop: got %q", violations)
	}
}

func TestReplicasNeedAsManyServersAsTheCore(t *testing.T) {
	failedSync := faults.Entry{For: time.Second, Fault: faults.SyncFailure{Node: 1, Rate: choice.Always}}
	needsAll := func(_ *sim.World, s *runner.Setup) { s.Core = 3 }
	violations, notTested := fed{halts: true}.outcomes(t, needsAll, deafLeader, damagedLeader)
	if len(violations) > 0 || !strings.Contains(notTested, "fewer work than Setup.Core") {
		t.Errorf("all servers are needed: got %q, and as not tested %q", violations, notTested)
	}

	violations, _ = fed{halts: true}.outcomes(t, needsAll, deafLeader, failedSync)
	if len(violations) != fedSeeds {
		t.Errorf("an error that has left no damage should excuse nobody: got %q", violations)
	}

	violations, _ = fed{halts: true}.outcomes(t, nil, deafLeader, damagedLeader)
	if len(violations) != fedSeeds {
		t.Errorf("a majority should be enough: got %q", violations)
	}
}
