package stepshrinker_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// An election has two candidates, which keep asking one voter. The voter forgets its vote in a crash, unless it is durable.
type election struct {
	period  time.Duration
	durable bool
	without []string
}

type (
	ask  struct{}
	vote struct{}
)

const theVoter = 3

func (e election) scenario() *runner.Scenario {
	return runner.New("election", func(w *sim.World) runner.Setup {
		elected := make(map[sim.NodeID]bool)
		for i, name := range []string{"a", "b"} {
			period := e.period * time.Duration(2+i)
			w.AddNode(name, func() sim.Node { return &candidate{period: period, elected: elected} })
		}
		votedFor := new(sim.NodeID)
		w.AddNode("voter", func() sim.Node {
			if !e.durable {
				votedFor = new(sim.NodeID)
			}
			return &voter{votedFor: votedFor}
		})
		w.AfterEach(func() { w.Always("one is elected", len(elected) < 2) })
		return runner.Setup{Without: e.without}
	})
}

type candidate struct {
	env     sim.Env
	period  time.Duration
	elected map[sim.NodeID]bool
}

func (c *candidate) Start(env sim.Env) {
	c.env = env
	env.After(c.period, c.campaign)
}

func (c *candidate) campaign() {
	c.env.Send(theVoter, ask{})
	c.env.After(c.period, func() { c.campaign() })
}

func (c *candidate) Receive(sim.NodeID, sim.Message) { c.elected[c.env.ID()] = true }

type voter struct {
	env      sim.Env
	votedFor *sim.NodeID
}

func (v *voter) Start(env sim.Env) { v.env = env }

func (v *voter) Receive(from sim.NodeID, _ sim.Message) {
	if *v.votedFor == 0 {
		*v.votedFor = from
		v.env.Send(from, vote{})
	}
}

var flawedElection = election{period: 50 * time.Millisecond}

// fail returns a run in which the voter restarts late, and just before b asks.
func (e election) fail(t *testing.T) *runner.Result {
	crash := faults.Entry{At: 3120 * time.Millisecond, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{theVoter}}}
	r := run(t, e.scenario(), runner.Config{Mixed: true, Plan: faults.Plan{crash}})
	if r.Verdict != checkers.Violated {
		t.Fatalf("the plan %s", r.Verdict)
	}
	return r
}

func list(t *testing.T, s *runner.Scenario, failed *runner.Result) *runner.Result {
	t.Helper()
	if failed.Verdict != checkers.Violated {
		t.Fatalf("the plan %s. If it comes from a file, renew that as internal/search/explore/testdata/README.md says", failed.Verdict)
	}
	shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
	listed := failed.Listed()
	if listed == failed {
		t.Fatal("the failure has no list")
	}
	return listed
}

func TestOnlyTheStepsThatMatterStay(t *testing.T) {
	var got []string
	for _, s := range list(t, flawedElection.scenario(), flawedElection.fail(t)).Config.Steps.Steps {
		got = append(got, strings.TrimSpace(fmt.Sprint(s.Node, " ", s.Do, " ", s.Name)))
	}
	slices.Sort(got)
	want := []string{"1 deliver vote", "1 timer campaign", "2 deliver vote", "2 timer campaign",
		"3 crash", "3 deliver ask", "3 deliver ask", "3 restart"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestListHasNoFaultThatTheSetupLacks(t *testing.T) {
	e := flawedElection
	e.without = faults.KindsExcept("crash")
	recorded, err := triage.Record(t.Context(), e.scenario(), list(t, e.scenario(), e.fail(t)))
	if err != nil {
		t.Fatal(err)
	}
	w := recorded.World
	late := slices.ContainsFunc(conduct.Of(w).Taken(), func(s steplist.Taken) bool { return s.Late })
	if late || len(conduct.Of(w).Account().Mishaps) > 0 || len(conduct.Of(w).Taken()) > 12 {
		t.Errorf("steps %+v\nmishaps %+v", conduct.Of(w).Taken(), conduct.Of(w).Account().Mishaps)
	}
}

func TestSavedListSurvivesOtherTimersButNotTheFix(t *testing.T) {
	repro := store.NewRepro(list(t, flawedElection.scenario(), flawedElection.fail(t)))
	replay := func(e election, repro *store.Repro) *replayer.Replay {
		r, err := replayer.Exact(t.Context(), repro, e.scenario(), false)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}

	same := replay(flawedElection, repro)
	if !same.SameTrace || same.OnlyListFails() || same.Result.Listed().Hash != repro.Listed.TraceHash {
		t.Errorf("unchanged code: %+v", same)
	}

	faster := election{period: 45 * time.Millisecond}
	changed := replay(faster, repro)
	if !changed.SameViolation || !changed.OnlyListFails() {
		t.Fatalf("other timers: %+v", changed)
	}
	again, err := shrinker.Shrink{Scenario: faster.scenario()}.Run(t.Context(), changed.Result.Config)
	if err != nil || !replay(faster, store.NewRepro(again.Result)).SameTrace {
		t.Errorf("shrinking that again has lost it: %v", err)
	}

	fixed := replay(election{period: flawedElection.period, durable: true}, repro)
	if !fixed.Fixed() {
		t.Errorf("with the fix: %s %v", fixed.Result.Verdict, fixed.Result.Violations)
	}
}

func TestInterruptedShrinkKeepsThePlan(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	failed := flawedElection.fail(t)
	shrinker.Shrink{Scenario: flawedElection.scenario()}.List(ctx, failed)
	if store.NewRepro(failed).Listed != nil {
		t.Error("it has made runs after its context had ended")
	}
}

// These need, in turn: a crash within a handler, a fault of a disk, the last reads, a final check, and a lasting partition.
var variousBugs = []string{"quorum.ackBeforeSync", "lsm.logWithoutChecksums", "primarybackup.unaskedRead",
	"outbox.dualWrite", "transaction.neverAsks"}

func TestListsOfInjectedBugsPassWithoutThem(t *testing.T) {
	for _, s := range bundled.All() {
		for _, m := range s.Mistakes {
			if s.ID == "service" || !slow.Enabled && !slices.Contains(variousBugs, m.ID) {
				continue
			}
			t.Run(m.ID, func(t *testing.T) {
				repro, err := store.OpenRepro("../../search/explore/testdata/repros/" + m.ID + store.ReproSuffix)
				if err != nil {
					t.Fatal(err)
				}
				listed := list(t, s, run(t, s, repro.Config()))
				config := listed.Config
				config.Mistake, config.Parameters = "", listed.Values
				correct := run(t, s, config)
				if correct.Verdict != checkers.Holds {
					t.Errorf("%s %s%v", correct.Verdict, correct.Reason, correct.Violations)
				}
			})
		}
	}
}

func TestOverloadKeepsItsPlan(t *testing.T) {
	repro, err := store.OpenRepro("../../search/explore/testdata/repros/service.retryStorm" + store.ReproSuffix)
	if err != nil {
		t.Fatal(err)
	}
	s, _ := bundled.Find(repro.Scenario)
	failed := run(t, s, repro.Config())
	shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
	if store.NewRepro(failed).Listed != nil {
		t.Error("it has a list")
	}
}

func TestCrashOfAListIsTested(t *testing.T) {
	s := flawedElection.scenario()
	recorded, err := triage.Record(t.Context(), s, list(t, s, flawedElection.fail(t)))
	if err != nil {
		t.Fatal(err)
	}
	neighbors := triage.Neighbors(t.Context(), s, recorded)
	if len(neighbors) == 0 || !neighbors[0].Passes() || !strings.HasPrefix(neighbors[0].Without, "the crash of voter") {
		t.Errorf("got %+v", neighbors)
	}
}
