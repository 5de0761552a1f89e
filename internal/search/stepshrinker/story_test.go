//go:build long || slow

package stepshrinker_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// lateInSpan is after the operations of these tests, and before the faults end.
const lateInSpan = 4900 * time.Millisecond

// A latecomer refuses requests until it is ready, and fails on the first that it accepts.
type latecomer struct {
	env   sim.Env
	ready bool
}

func (l *latecomer) Start(env sim.Env) {
	l.env = env
	env.After(lateInSpan, func() { l.ready = true })
}

func (l *latecomer) Receive(from sim.NodeID, _ sim.Message) {
	l.env.Always("the request is handled", !l.ready)
	l.env.Send(from, vote{})
}

func failWithoutFaults(t *testing.T, s *runner.Scenario) *runner.Result {
	t.Helper()
	failed := run(t, s, runner.Config{Mixed: true, Plan: faults.Plan{}})
	if failed.Verdict != checkers.Violated {
		t.Fatalf("the run %s", failed.Verdict)
	}
	return failed
}

func TestOperationBeginsWhenItIsAccepted(t *testing.T) {
	s := runner.New("latecomer", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return &latecomer{} })
		retry := func(c *runner.Client) {
			c.Each(func(int) {
				for range 200 {
					c.Call(server, ask{}, time.Second)
					c.Sleep(50 * time.Millisecond)
				}
			})
		}
		return runner.Setup{Workload: runner.Workload{Clients: 1, Operations: 1, Client: retry}}
	})
	failed := failWithoutFaults(t, s)
	if failed.Counts.Events < 12 {
		t.Fatalf("in %d events the client has hardly retried", failed.Counts.Events)
	}
	steps := list(t, s, failed).Config.Steps.Steps
	if len(steps) != 3 {
		t.Errorf("got %+v, want the timer, the operation and its request", steps)
	}
}

func TestNotingTheTailKeepsTheRun(t *testing.T) {
	runWith := func(notesTail bool) *runner.Result {
		trial := &steplist.Trial{Extent: steplist.WholeRun, NotesTail: notesTail}
		return run(t, bundled.Raft(), runner.Config{Mixed: true, Plan: faults.Plan{}, Steps: &steplist.List{Trial: trial}})
	}
	plain, noted := runWith(false), runWith(true)
	tail := conduct.Of(noted.World).Taken()
	if plain.Hash != noted.Hash || len(tail) == 0 || !tail[0].InTail {
		t.Errorf("the hashes are %v and %v, and the tail has %d steps", plain.Hash, noted.Hash, len(tail))
	}
}

// On the way to this list, a run takes other steps than it was given, and those don't fail as a list.
func TestListIsPlayedBeforeItIsKept(t *testing.T) {
	config := runner.Config{
		Seed: 3, Mixed: true, Mistake: "raft.staleLeaderRead",
		Parameters: runner.Values{"nodes": "3", "tuning": "fixed"},
	}
	shrunk, err := shrinker.Shrink{Scenario: bundled.Raft()}.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	listed := shrunk.Result.Listed()
	if listed.Config.Steps == nil {
		t.Fatalf("there is no list, because %s", listed.Unlisted())
	}
	taken := conduct.Of(listed.World).Taken()
	if !slices.EqualFunc(listed.Config.Steps.Steps, taken, func(s steplist.Step, t steplist.Taken) bool { return s.ID == t.ID }) {
		t.Errorf("the list is %+v, and its run takes %+v", listed.Config.Steps.Steps, taken)
	}
}

func TestListHasALateStartBesideOtherCrashes(t *testing.T) {
	i := slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == "kafka-kip101" })
	s := runner.Unwrap(scenarios.New("kafka", flaws.All[i].Flawed))
	found, err := explore.Hunt{Scenario: s, Config: runner.Config{Mixed: true}, From: 7_000_009, Seeds: 1}.Run(t.Context())
	if err != nil || len(found.Failures) == 0 {
		t.Fatalf("the seed does not fail: %v", err)
	}
	shrunk, err := shrinker.Shrink{Scenario: s}.Run(t.Context(), found.Failures[0].Config())
	if err != nil {
		t.Fatal(err)
	}
	plan := shrunk.Result.Plan
	if len(plan) < 2 || plan[0].At != 0 {
		t.Fatalf("the plan has no late start beside another crash:\n%v", plan)
	}
	if shrunk.Result.Listed().Config.Steps == nil {
		t.Errorf("there is no list for\n%v", plan)
	}
}

func TestFailureWithACrashOfTheTestHasAList(t *testing.T) {
	s := runner.New("crashed", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return &latecomer{} })
		bystander := w.AddNode("bystander", func() sim.Node { return &latecomer{} })
		w.At(time.Second, func() { w.Crash(bystander) })
		w.Go("client", func(p *sim.Process) {
			p.Sleep(lateInSpan + time.Millisecond)
			p.Call(server, ask{}, time.Second)
		})
		return runner.Setup{Faults: "calm"}
	})
	list(t, s, failWithoutFaults(t, s)) // which fails the test if there is none
}
