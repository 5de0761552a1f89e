package replayer_test

import (
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/steplist"
	"seedbed.example/internal/pipeline/replayer"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// These tests are about passing replays that must not be called fixed.

// ticketing has a client that draws one of 1000 tickets for a purpose, and says what it thinks of that.
func ticketing(purpose string, judge func(p *sim.Process, ticket uint64)) *scenarios.Scenario {
	return scenarios.New("ticketing", func(w *sim.World) scenarios.Setup {
		w.Go("client", func(p *sim.Process) { judge(p, p.Rand(purpose).Shrinkable().N(1000)) })
		return scenarios.Setup{Faults: "calm"}
	})
}

// savedTicket returns a failure that needs the ticket 1.
func savedTicket(t *testing.T) *store.Repro {
	s := ticketing("ticket", func(p *sim.Process, ticket uint64) { p.Always("good luck", ticket != 1) })
	one := choice.Override{Key: choice.Key{Domain: "rand", Subject: "client ticket"}, Value: 1}
	config := scenarios.Config{Plan: faults.Plan{}, Choices: choice.Calm(0).Mode(), Overrides: []choice.Override{one}}
	r, err := s.Run(t.Context(), config)
	if err != nil || r.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	return store.NewRepro(r).WithSearch(&store.Search{Runs: 10, Failures: 5})
}

func TestRunsWithAnotherViolationShowNoFix(t *testing.T) {
	// The runs with another seed near the saved one end before they could have its failure.
	repro := savedTicket(t)
	repro.Overrides = nil
	hiding := ticketing("ticket", func(p *sim.Process, ticket uint64) { p.Always("something else", ticket == 0) })
	got := renew(t, repro, hiding).Conclusion()
	if !strings.Contains(got, "had another violation or no verdict") {
		t.Errorf("got %s", got)
	}
}

func TestStaleFileStaysUnknownIfMostRunsNearItFailOtherwise(t *testing.T) {
	// The choice of the file has another name now, and only the saved run itself holds.
	runs := new(atomic.Int64)
	hiding := ticketing("lot", func(p *sim.Process, _ uint64) {
		p.Always("something else", runs.Add(1) == 1) //seedbed:allow no choice would tell these runs apart
	})
	replay := renew(t, savedTicket(t), hiding)
	if replay.Result.Verdict != checkers.Unknown {
		t.Errorf("got %s", replay.Conclusion())
	}
}

func TestFaultThatNoRunInjectsLeavesTheFileUnknown(t *testing.T) {
	writing := func(writes bool) *scenarios.Scenario {
		return scenarios.New("writing", func(w *sim.World) scenarios.Setup {
			w.Serve("server", func(p *sim.Process) {
				if writes {
					p.Sleep(time.Second)
					file, err := p.Disk().Create("data")
					if err == nil {
						_, err = file.WriteAt([]byte("x"), 0)
					}
					p.Always("the disk has room", err == nil)
				}
				p.Sleep(sim.MaxTime)
			})
			return scenarios.Setup{Faults: "calm"}
		})
	}
	repro := store.NewRepro(failing(t, writing(true), faults.Entry{Fault: faults.DiskFull{Node: 1}}))
	replay := renew(t, repro, writing(false))
	if replay.Result.Verdict != checkers.Unknown {
		t.Errorf("got %s", replay.Conclusion())
	}
}

func TestRunNearTheSavedOneThatFailsOnlyOnceIsUnknown(t *testing.T) {
	runs := new(atomic.Int64)
	flaky := ticketing("ticket", func(p *sim.Process, _ uint64) {
		p.Always("good luck", runs.Add(1) != 20) //seedbed:allow the test needs such a mistake
	})
	replay := renew(t, savedTicket(t), flaky)
	if replay.Result.Verdict != checkers.Unknown || !strings.Contains(replay.Conclusion(), "held when it was repeated") {
		t.Errorf("got %s", replay.Conclusion())
	}
}

// listing has a server that fails if it draws 7, which only its list makes it do.
func listing(property string) (*scenarios.Scenario, *store.ListedRun) {
	s := scenarios.New("listing", func(w *sim.World) scenarios.Setup {
		w.Serve("server", func(p *sim.Process) {
			p.Sleep(time.Second)
			p.Always(property, p.Rand("ticket").N(1<<40) != 7)
			p.Sleep(sim.MaxTime)
		})
		return scenarios.Setup{Faults: "calm"}
	})
	draws := []steplist.Draw{{Domain: "rand", Subject: "server ticket", Value: 7}}
	return s, &store.ListedRun{List: []steplist.Step{{ID: 1, Do: steplist.Timer, Node: 1, Draws: draws}}}
}

func TestListWithAnotherViolationIsNoFix(t *testing.T) {
	s, list := listing("something else")
	repro := savedTicket(t)
	repro.Overrides, repro.Listed = nil, list
	replay := renew(t, repro, s)
	if !replay.OnlyListFails() {
		t.Errorf("got %s", replay.Conclusion())
	}
}

func TestListThatFailsWithoutTheInjectedBugIsTheResult(t *testing.T) {
	s, list := listing("good luck")
	s.Mistakes = []mistake.Mistake{{ID: "listing.unlucky"}}
	build := s.Build
	s.Build = func(w *sim.World, values scenarios.Values, planted string) scenarios.Setup {
		w.At(2*time.Second, func() { w.Always("good luck", planted == "") })
		return build(w, values, planted)
	}
	repro := savedTicket(t)
	repro.Overrides, repro.Listed, repro.Mistake = nil, list, "listing.unlucky"

	replay, err := replayer.WithoutMistake(t.Context(), repro, replayer.Options{Scenario: s})
	if err != nil || !replay.OnlyListFails() {
		t.Errorf("got %+v, %v", replay, err)
	}
}

// punctual has a receiver that wants a message within 100 ms, unless it is patient.
func punctual(setup scenarios.Setup, patient bool) *scenarios.Scenario {
	return scenarios.New("punctual", func(w *sim.World) scenarios.Setup {
		w.Serve("sender", func(p *sim.Process) {
			p.Sleep(time.Second)
			p.Send(2, hello{})
			p.Sleep(sim.MaxTime)
		})
		w.Serve("receiver", func(p *sim.Process) {
			_, _, err := p.Receive(1100 * time.Millisecond)
			p.Always("it is in time", err == nil || patient)
			p.Sleep(sim.MaxTime)
		})
		w.AddNode("bystander", func() sim.Node { return new(inbox) })
		return setup
	})
}

func TestFailureThatANewLimitRulesOutIsNotFixed(t *testing.T) {
	delay := faults.Entry{Fault: faults.Delay{Rate: choice.Always, By: faults.Duration(900 * time.Millisecond)}}
	cut := faults.Entry{Fault: faults.Isolate{Node: 1}}
	crashOfOne := faults.Entry{At: time.Millisecond, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	crash := faults.Entry{At: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1, 3}}}
	for name, c := range map[string]struct {
		fault   faults.Entry
		setup   scenarios.Setup
		patient bool
		want    string
	}{
		"a shorter delay":       {delay, scenarios.Setup{MaxDelay: 50 * time.Millisecond}, false, "ruled out: "},
		"a fix within a limit":  {delay, scenarios.Setup{MaxDelay: 500 * time.Millisecond}, true, "fixed: "},
		"an excluded effect":    {cut, scenarios.Setup{Without: []string{"partition"}}, true, `ruled out: Setup.Without has "partition"`},
		"fewer servers down":    {crash, scenarios.Setup{MaxDown: 1}, false, "ruled out: today's Setup does not allow its plan entry 1"},
		"a reliable server":     {crashOfOne, scenarios.Setup{Reliable: []sim.NodeID{1, 2}}, false, "ruled out: "},
		"a fix without a limit": {cut, scenarios.Setup{}, true, "fixed: "},
	} {
		repro := store.NewRepro(failing(t, punctual(scenarios.Setup{}, false), c.fault))
		c.setup.Faults = "calm"
		replay := renew(t, repro, punctual(c.setup, c.patient))
		if !strings.HasPrefix(replay.Conclusion(), c.want) || replay.Fixed() != (c.want == "fixed: ") || !replay.Passes() {
			t.Errorf("%s: got %s, want %s", name, replay.Conclusion(), c.want)
		}
	}

	repro := store.NewRepro(failing(t, punctual(scenarios.Setup{}, false), cut))
	replay := renew(t, repro, punctual(scenarios.Setup{Without: []string{"loss"}}, false))
	if !replay.SameViolation || !strings.Contains(replay.Caveat, `Setup.Without has "loss"`) {
		t.Errorf("a run that still fails has the caveat %q", replay.Caveat)
	}
}

func TestFailureOfNodesIsFixedOnlyOnItsArchitecture(t *testing.T) {
	fixed := ticketing("ticket", func(p *sim.Process, _ uint64) { p.Sleep(time.Millisecond) })
	repro := savedTicket(t)
	if repro.Versions.Platform != runtime.GOOS+"/"+runtime.GOARCH {
		t.Errorf("the file has the platform %q", repro.Versions.Platform)
	}
	repro.Versions.Sources = "other code"
	for platform, want := range map[string]string{
		"": "fixed", "plan9/" + runtime.GOARCH: "fixed", runtime.GOOS + "/s390x": "not reproduced",
	} {
		repro.Versions.Platform = platform
		got := renew(t, repro, fixed).Conclusion()
		if !strings.HasPrefix(got, want) {
			t.Errorf("saved on %q: got %s, want %s", platform, got, want)
		}
	}
}
