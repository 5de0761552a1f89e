package explore_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A greeter sends a letter to the next of three servers at 100 ms, and asks whether it should be lazy.
type greeter struct{}

func (greeter) Start(env sim.Env) {
	env.After(100*time.Millisecond, func() {
		env.Buggify("lazy")
		env.Send(env.ID()%3+1, letter{})
	})
}

func (greeter) Receive(sim.NodeID, sim.Message) {}

func greeters(setup runner.Setup) *runner.Scenario {
	return runner.New("greeters", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return greeter{} })
		}
		return setup
	})
}

// mustHold runs a hunt, and returns what it says that it has not tested.
func mustHold(t *testing.T, h explore.Hunt) (report *explore.Report, notTested string) {
	t.Helper()
	h.Config.Mixed = true
	report = run(t, h)
	if report.Verdict() != checkers.Holds {
		t.Fatalf("got %s: %s", report.Verdict(), report.Reason())
	}
	return report, strings.Join(report.Facts().NotTested(), "\n")
}

func usesOf(report *explore.Report, field evidence.Field) uint64 {
	var one evidence.Evidence
	one.CountUse(field, "", true)
	return report.Evidence.Count(one.Items[0].What)
}

func TestSearchesWithOneSeedRestAndLeaveServersDown(t *testing.T) {
	s := greeters(runner.Setup{Rest: time.Minute, RestDown: true, Core: 1})
	// Only the first run is that of the seed. An exhaustive search makes it twice, since it chooses a shorter span.
	for strategy, ofSeed := range map[string]uint64{"sweep": 1, "exhaustive": 2} {
		for seed := range uint64(12) {
			report, _ := mustHold(t, explore.Hunt{Scenario: s, Strategy: strategy, Depth: 1, From: seed})
			for _, field := range []evidence.Field{evidence.SetupRest, evidence.SetupRestDown, evidence.SetupCore} {
				if usesOf(report, field) < report.Runs-ofSeed {
					t.Errorf("%s from seed %d: %d of %d runs had %s", strategy, seed, usesOf(report, field), report.Runs, field)
				}
			}
		}
	}
}

func TestSweepTakesDeclaredAlternatives(t *testing.T) {
	for _, without := range [][]string{nil, {"buggify"}} {
		s := greeters(runner.Setup{Alternatives: []string{"lazy"}, Without: without})
		report, notTested := mustHold(t, explore.Hunt{Scenario: s, Strategy: "sweep"})
		excluded := without != nil
		if strings.Contains(notTested, `Env.Buggify "lazy"`) != excluded || (report.Injected["buggify"] == 0) != excluded {
			t.Errorf("without %v: injected %v, and not tested: %s", without, report.Injected, notTested)
		}
	}
}

func TestUndeclaredAlternativeThatIsNeverTrueIsNotTested(t *testing.T) {
	for profile, want := range map[string]bool{"mix": false, "crash": true} {
		_, notTested := mustHold(t, explore.Hunt{Scenario: greeters(runner.Setup{Faults: profile}), Seeds: 99})
		if strings.Contains(notTested, `Env.Buggify "lazy", which was true in no run`) != want {
			t.Errorf("with the profile %s, not tested: %s", profile, notTested)
		}
	}
}

func TestLongSweepWithActionsHoldsAndCarriesThemOut(t *testing.T) {
	nodes := greeters(runner.Setup{})
	s := runner.New("chatter", func(w *sim.World) runner.Setup {
		nodes.Build(w, nil, "")
		for i := range time.Duration(20) {
			w.At((i+1)*200*time.Millisecond, func() { w.Crash(1); w.Restart(1) }) // it greets again
		}
		return runner.Setup{Actions: map[string]func(*sim.Process){"backup": func(*sim.Process) {}}}
	})
	report, notTested := mustHold(t, explore.Hunt{Scenario: s, Strategy: "sweep", Depth: 100})
	if report.Runs < 100 || report.Injected["action"] < 100 || strings.Contains(notTested, "Setup.Actions") {
		t.Errorf("after %d runs with the faults %v, not tested: %s", report.Runs, report.Injected, notTested)
	}
}

func TestExhaustiveSearchKeepsToTheProfile(t *testing.T) {
	tests := []struct {
		profile string
		domains []string
		want    []string // the kinds of fault that occur
	}{
		{"network", nil, []string{"delay", "duplicate", "loss"}},
		{"crash", nil, []string{"point"}},
		{"calm", nil, nil},
		{"calm", []string{"crash"}, []string{"delay", "duplicate", "loss", "point"}},
	}
	for _, test := range tests {
		s := greeters(runner.Setup{Faults: test.profile})
		report, _ := mustHold(t, explore.Hunt{Scenario: s, Strategy: "exhaustive", Depth: 1, Domains: test.domains})
		var got []string
		for kind := range report.Injected {
			got = append(got, kind)
		}
		slices.Sort(got)
		if !slices.Equal(got, test.want) {
			t.Errorf("profile %s, domains %v: got %v, want %v", test.profile, test.domains, got, test.want)
		}
		if strings.Contains(report.Notes[0], "network loss") != (test.profile == "network") {
			t.Errorf("profile %s, domains %v: the note is %q", test.profile, test.domains, report.Notes[0])
		}
	}
}

func crashOf(at time.Duration, nodes ...sim.NodeID) faults.Plan {
	return faults.Plan{{At: at, For: 10 * time.Millisecond, Fault: faults.Crash{Nodes: nodes}}}
}

func TestExhaustiveSearchAddsToAGivenPlan(t *testing.T) {
	// The plan begins after the span that the search would choose. A test may give faults that its profile must not draw.
	for _, setup := range []runner.Setup{{MaxDown: 1}, {Without: []string{"crash"}}} {
		h := explore.Hunt{Scenario: greeters(setup), Strategy: "exhaustive", Depth: 1}
		h.Config.Plan = crashOf(time.Second, 1)
		report, _ := mustHold(t, h)
		if report.Counts.Dropped == 0 || uint64(report.Injected["crash"]) != report.Runs {
			t.Errorf("%+v: %d runs lost %d messages, and had %v", setup, report.Runs, report.Counts.Dropped, report.Injected)
		}
	}
}

func TestExhaustiveSearchRefusesAPlanBeyondTheLimits(t *testing.T) {
	h := explore.Hunt{Scenario: greeters(runner.Setup{MaxDown: 1}), Strategy: "exhaustive", Depth: 1}
	h.Config.Plan = crashOf(time.Millisecond, 1, 2)
	_, err := h.Run(t.Context())
	if err == nil || !strings.Contains(err.Error(), "MaxDown") {
		t.Errorf("got %v, want an error that names MaxDown", err)
	}
}

func TestPCTWithAPlanDelaysOnlyIfItMay(t *testing.T) {
	for _, without := range [][]string{nil, {"delay"}} {
		h := explore.Hunt{Scenario: greeters(runner.Setup{Without: without}), Strategy: "pct", Seeds: 10}
		h.Config.Plan = faults.Plan{{Fault: faults.Loss{Rate: choice.Percent}}}
		report, _ := mustHold(t, h)
		if (report.Injected["delay"] > 0) != (without == nil) {
			t.Errorf("without %v: injected %v", without, report.Injected)
		}
	}
}

func TestAnyInputDrawsOnlyRequestedFaults(t *testing.T) {
	for _, with := range [][]string{nil, {"clockstep"}} {
		var unrequested atomic.Value
		h := explore.Hunt{Scenario: greeters(runner.Setup{With: with}), Strategy: "any", Seeds: 99}
		h.Observe = func(r *runner.Result) {
			for _, kind := range []string{"clockstep", "syncignored"} {
				if r.Injected[kind] > 0 && !slices.Contains(with, kind) {
					unrequested.Store(kind)
				}
			}
		}
		report, _ := mustHold(t, h)
		if unrequested.Load() != nil || with != nil && report.Injected["clockstep"] == 0 {
			t.Errorf("with %v: injected %v", with, report.Injected)
		}
	}
}

func TestStrategyThatReplacesTheProfileSaysSo(t *testing.T) {
	s := greeters(runner.Setup{Faults: "network"})
	for strategy, want := range map[string]bool{"random": true, "swarm": true, "any": true, "": false, "pct": false, "sweep": false} {
		_, notTested := mustHold(t, explore.Hunt{Scenario: s, Strategy: strategy, Seeds: 99})
		if strings.Contains(notTested, "Setup.Faults, since") != want {
			t.Errorf("strategy %q, not tested: %s", strategy, notTested)
		}
	}

	h := explore.Hunt{Scenario: s, Strategy: "swarm", Seeds: 5}
	h.Config.Parameters = map[string]string{"faults": "crash"}
	report, _ := mustHold(t, h)
	if !strings.Contains(strings.Join(report.Notes, "\n"), "The strategy has no effect") {
		t.Errorf("the notes are %q", report.Notes)
	}
}

func TestResumedHuntKnowsWhatEarlierRunsHaveUsed(t *testing.T) {
	dir := t.TempDir()
	s := greeters(runner.Setup{Rest: time.Minute, Points: []string{"misspelled"}})
	for range 2 { // the second session has no run left to make
		h := explore.Hunt{Scenario: s, Seeds: 20}
		session, err := explore.OpenSession(dir, &h)
		if err != nil {
			t.Fatal(err)
		}
		report, err := session.Run(t.Context(), h)
		if err != nil {
			t.Fatal(err)
		}
		notTested := strings.Join(report.Facts().NotTested(), "\n")
		if !strings.Contains(notTested, "Setup.Points, since") || strings.Contains(notTested, "Setup.Rest,") {
			t.Errorf("after %d new runs, not tested: %s", report.Runs, notTested)
		}
	}
}

func TestLongSearchThatCompletesNoActionIsUnknown(t *testing.T) {
	setup := runner.Setup{Faults: "calm", Actions: map[string]func(*sim.Process){"backup": func(*sim.Process) {}}}
	report := run(t, explore.Hunt{Scenario: greeters(setup), Seeds: 100})
	if report.Verdict() != checkers.Unknown || !strings.Contains(report.Reason(), "backup") {
		t.Errorf("got %s: %s", report.Verdict(), report.Reason())
	}
}
