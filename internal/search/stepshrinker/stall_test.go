package stepshrinker_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A poller asks until it is answered, and its peer answers only the first question.
type poller struct {
	env      sim.Env
	answered bool
}

func (p *poller) Start(env sim.Env) {
	p.env = env
	if env.ID() == 1 {
		env.After(time.Second, p.poll)
	}
}

func (p *poller) poll() {
	if !p.answered {
		p.env.Send(2, ask{})
		p.env.After(100*time.Millisecond, p.poll)
	}
}

func (p *poller) Receive(from sim.NodeID, _ sim.Message) {
	if from == 1 && !p.answered {
		p.env.Send(from, vote{})
	}
	p.answered = true
}

func storyOf(t *testing.T, s *runner.Scenario, r *runner.Result) string {
	t.Helper()
	told, err := triage.Record(t.Context(), s, r)
	if err != nil {
		t.Fatal(err)
	}
	return explain.Run(told).Story()
}

func TestStallIsAListAndWhatRepeats(t *testing.T) {
	s := runner.New("pollers", func(w *sim.World) runner.Setup {
		a := w.AddNode("a", func() sim.Node { return new(poller) })
		w.AddNode("b", func() sim.Node { return new(poller) })
		return runner.Setup{Core: 2, Done: func() bool { return w.Node(a).(*poller).answered }}
	})
	plan, err := faults.ReadPlan(strings.NewReader(`[{"at":"0s","for":"4s","fault":"loss","rate":"100%","kinds":["vote"]}]`))
	if err != nil {
		t.Fatal(err)
	}
	story := storyOf(t, s, list(t, s, run(t, s, runner.Config{Plan: plan})))
	before, end, found := strings.Cut(story, "At the end:")
	if !found || !strings.Contains(before, "sends vote to a (") || strings.Count(end, "most recently: receives ask") != 1 || len(story) > 2000 {
		t.Errorf("got\n%s", story)
	}
}

func TestFailureWithoutAListSaysWhy(t *testing.T) {
	s := runner.New("busy", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) {
			for range 60_000 {
				p.Sleep(time.Microsecond)
			}
			p.Always("it never ends", false)
		})
		return runner.Setup{Faults: "calm"}
	})
	failed := run(t, s, runner.Config{})
	shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
	const want = "Steps that don't matter could not be removed from this run, because the run has more than 50,000 events."
	story := storyOf(t, s, failed)
	if !strings.Contains(story, want) {
		t.Errorf("want %q in\n%s", want, story)
	}
}

// The list of the election would be shorter if it could lose the first vote, or put off a timer.
func TestListHasOnlyTheEffectsOfItsPlan(t *testing.T) {
	s := flawedElection.scenario()
	told, err := triage.Record(t.Context(), s, list(t, s, flawedElection.fail(t)))
	if err != nil {
		t.Fatal(err)
	}
	account := conduct.Of(told.World).Account()
	if len(account.Mishaps)+len(account.Overdue) > 0 || account.Freedoms.Loss || account.Freedoms.Delay || account.Freedoms.Pause {
		t.Errorf("the plan has only a crash, but the list has %+v", account)
	}
}

func TestStoredStallsGetLists(t *testing.T) {
	stored := make(map[string]*runner.Scenario) // by the paths of their failures
	for _, flaw := range flaws.All {
		stored["../../../examples/flaws/testdata/"+flaw.Name] = runner.Unwrap(scenarios.New(flaw.Name, flaw.Flawed))
	}
	for _, s := range bundled.All() {
		for _, m := range s.Mistakes {
			stored["../../search/explore/testdata/repros/"+m.ID] = s
		}
	}
	var listed, unlisted []string
	for path, s := range stored {
		repro, err := store.OpenRepro(path + store.ReproSuffix)
		if err != nil {
			t.Fatal(err)
		}
		if repro.Violation.Checker != "liveness" || !slow.Enabled && !slices.Contains(variousBugs, repro.Mistake) {
			continue
		}
		failed := run(t, s, repro.Config())
		if failed.Verdict != checkers.Violated {
			t.Fatalf("%s holds", path)
		}
		shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
		if failed.Listed() != failed {
			listed = append(listed, path)
		} else {
			unlisted = append(unlisted, path)
		}
	}
	t.Logf("with a list: %q", listed)
	if len(listed) == 0 || len(listed) < 9*len(unlisted) {
		t.Errorf("%d have a list, and these have none: %q", len(listed), unlisted)
	}
}

// A sender that never tries again needs its question and the answer to arrive.
func TestLostQuestionIsMarkedAlthoughItNeedsAnAnswer(t *testing.T) {
	s := runner.New("once", func(w *sim.World) runner.Setup {
		answered := false
		w.Serve("a", func(p *sim.Process) {
			p.Send(2, ask{})
			_, _, err := p.Receive(sim.MaxTime)
			answered = err == nil
			p.Sleep(sim.MaxTime)
		})
		w.AddNode("b", func() sim.Node { return new(poller) })
		w.Serve("c", func(p *sim.Process) {
			p.Sleep(time.Second)
			p.Sleep(sim.MaxTime)
		})
		return runner.Setup{Core: 3, Done: func() bool { return answered }}
	})
	// The timer of c only keeps the list going until the answer is due.
	config := runner.Config{Mixed: true, Plan: faults.Plan{}}
	config.Steps = &steplist.List{Steps: []steplist.Step{{ID: 1, Do: steplist.Timer, Node: 3}}}
	told, err := triage.Record(t.Context(), s, run(t, s, config))
	if err != nil {
		t.Fatal(err)
	}
	story := explain.Run(told, triage.Neighbors(t.Context(), s, told)...).Needs.String()
	if !strings.Contains(story, "the network loses ask from") {
		t.Errorf("got\n%s", story)
	}
}
