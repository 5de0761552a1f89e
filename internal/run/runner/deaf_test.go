package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A beater sends heartbeats if it is the leader, and otherwise answers them. Nobody ever replaces the leader.
type beater struct {
	env       sim.Env
	followers []sim.NodeID // nil unless it is the leader
	heard     *time.Duration
}

func (b *beater) Start(env sim.Env) {
	b.env = env
	if b.followers != nil {
		b.beat()
	}
}

func (b *beater) beat() {
	for _, follower := range b.followers {
		b.env.Send(follower, "beat")
	}
	b.env.After(50*time.Millisecond, b.beat)
}

func (b *beater) Receive(from sim.NodeID, _ sim.Message) {
	if b.followers == nil {
		b.env.Send(from, "answer")
	} else {
		*b.heard = b.env.Elapsed()
	}
}

const theLeader = 4

// fixedLeader has five servers, and is done when its leader has got an answer after the faults.
func fixedLeader() *runner.Scenario {
	return runner.New("fixed leader", func(w *sim.World) runner.Setup {
		var heard time.Duration
		for i, name := range []string{"a", "b", "c", "d", "e"} {
			var followers []sim.NodeID
			if i+1 == theLeader {
				followers = []sim.NodeID{1, 2, 3, 5}
			}
			w.AddNode(name, func() sim.Node { return &beater{followers: followers, heard: &heard} })
		}
		return runner.Setup{
			Without: faults.KindsExcept("oneway"), Bound: 2 * time.Second,
			Done: func() bool { return heard > 5500*time.Millisecond },
		}
	})
}

func TestSomeRunsLeaveTheLeaderDeaf(t *testing.T) {
	deafens := func(e faults.Entry) bool {
		react, _ := e.Fault.(faults.React)
		return react.Then == "deafen"
	}
	aimed, stalled := 0, 0
	for seed := range uint64(300) {
		r := mustRun(t, fixedLeader(), runner.Config{Seed: seed, Mixed: true})
		if !slices.ContainsFunc(r.Plan, deafens) {
			continue
		}
		aimed++
		if r.Verdict == checkers.Violated {
			stalled++
		}
	}
	if aimed < 10 || stalled <= aimed/2 {
		t.Errorf("%d of 300 runs aim at the leader, and %d of them stall", aimed, stalled)
	}
}

func TestReportOfADeafServerAdvisesNoLargerCore(t *testing.T) {
	plan := faults.Plan{{Fault: faults.OneWay{From: []sim.NodeID{1, 2, 3, 5}, To: []sim.NodeID{theLeader}}}}
	r := mustRun(t, fixedLeader(), runner.Config{Seed: 1, Plan: plan, Record: true})
	got := record.Of(r.World).Sketches.Finding.Text
	if !strings.Contains(got, "d can still send, but hears no other server") || strings.Contains(got, "sets Setup.Core") {
		t.Errorf("the report is\n%s", got)
	}
}
