package stepshrinker_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A lateSyncer answers before it syncs, and notes after a restart that its record is gone.
type lateSyncer struct {
	env  sim.Env
	lost *bool
}

func (s *lateSyncer) Start(env sim.Env) {
	s.env = env
	if env.Elapsed() == 0 {
		return
	}
	_, err := env.Disk().Open("record")
	*s.lost = err != nil
}

func (s *lateSyncer) Receive(from sim.NodeID, _ sim.Message) {
	file, err := s.env.Disk().Create("record")
	if err != nil {
		return
	}
	_, err = file.Write([]byte("record"))
	if err != nil {
		return
	}
	s.env.Point("written")
	s.env.Send(from, vote{})
	s.env.Send(from, vote{})
	_ = file.Sync() // too late to matter
}

const theStore = 1

func lateSyncScenario() *runner.Scenario {
	return runner.New("late sync", func(w *sim.World) runner.Setup {
		var lost, acknowledged bool
		w.AddNode("store", func() sim.Node { return &lateSyncer{lost: &lost} })
		w.Go("client", func(p *sim.Process) {
			_, err := p.Call(theStore, ask{}, time.Second)
			acknowledged = err == nil
		})
		w.AfterEach(func() { w.Always("what was acknowledged is kept", !acknowledged || !lost) })
		return runner.Setup{}
	})
}

func aimedPlan(place faults.Place) faults.Plan {
	place.Node, place.Times, place.Lasts = theStore, 1, faults.Duration(time.Millisecond)
	return faults.Plan{{Fault: place}}
}

func TestObservingKeepsARunWithAnAimedCrash(t *testing.T) {
	for _, operation := range []string{"create", "write", "point", "message", "sync"} {
		for _, then := range []string{"crash", "kill"} {
			for _, after := range []bool{false, true} {
				for _, strike := range []bool{false, true} {
					plan := aimedPlan(faults.Place{Operation: operation, Then: then, After: after, Strike: strike})
					plain := run(t, lateSyncScenario(), runner.Config{Plan: plan})
					observed := run(t, lateSyncScenario(), runner.Config{Plan: plan, Steps: &steplist.List{Observe: true}})
					if observed.Hash != plain.Hash {
						t.Errorf("observing has changed the run of %+v", plan[0].Fault)
					}
				}
			}
		}
	}
}

func TestFailureWithAnAnswerBetweenAWriteAndItsCrashHasAList(t *testing.T) {
	s := lateSyncScenario()
	plan := aimedPlan(faults.Place{Operation: "sync", Then: "crash", Strike: true})
	failed := run(t, s, runner.Config{Plan: plan})
	if failed.Verdict != checkers.Violated {
		t.Fatalf("the plan %s", failed.Verdict)
	}
	listed := list(t, s, failed)
	isCrash := func(step steplist.Step) bool { return step.Do == steplist.Crash }
	if len(listed.Config.Plan) > 0 || !slices.ContainsFunc(listed.Config.Steps.Steps, isCrash) {
		t.Errorf("the crash is no step of %+v, with the plan %v", listed.Config.Steps.Steps, listed.Config.Plan)
	}
}
