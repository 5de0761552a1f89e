package replayer_test

import (
	"cmp"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// These tests are about files whose own run holds, and which must not simply pass.

// ticketing has a client that draws one of 1000 tickets for a purpose, and says what it thinks of that.
func ticketing(purpose string, judge func(p *sim.Process, ticket uint64)) *runner.Scenario {
	return runner.New("ticketing", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) { judge(p, p.Rand(purpose).Shrinkable().N(1000)) })
		return runner.Setup{Faults: "calm"}
	})
}

// savedTicket returns a failure that needs the ticket 1.
func savedTicket(t *testing.T) *store.Repro {
	s := ticketing("ticket", func(p *sim.Process, ticket uint64) { p.Always("good luck", ticket != 1) })
	one := choice.Override{Key: choice.Key{Domain: "rand", Subject: "client ticket"}, Value: 1}
	config := runner.Config{Plan: faults.Plan{}, Choices: choice.Calm(0).Mode(), Overrides: []choice.Override{one}}
	r, err := s.Run(t.Context(), config)
	if err != nil || r.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	return store.NewRepro(r)
}

func TestAnyViolationNearTheSavedRunFails(t *testing.T) {
	repro := savedTicket(t)
	repro.Overrides = nil
	reworded := ticketing("ticket", func(p *sim.Process, ticket uint64) { p.Always("something else", ticket == 0) })
	replay := renew(t, repro, reworded)
	if replay.Result.Verdict != checkers.Violated || replay.Renewal == "" {
		t.Errorf("got %s", replay.Conclusion())
	}

	replay, err := replayer.Renew(t.Context(), repro, replayer.Options{Scenario: reworded, Ignore: regexp.MustCompile("something else")})
	if err != nil || !replay.Passes() {
		t.Errorf("a known failure gives %+v, %v", replay, err)
	}
}

func TestOtherBugNearTheSavedRunIsNotCalledTheSavedOne(t *testing.T) {
	repro := savedTicket(t)
	repro.Overrides = nil
	for rare, want := range map[uint64]string{1000: "is fixed", 900: "still fails"} {
		s := ticketing("ticket", func(p *sim.Process, ticket uint64) {
			p.Always("good luck", ticket < rare)
			p.Never("another bug", ticket > 0 && ticket < 900)
		})
		replay := renew(t, repro, s)
		summary := replay.Summary(repro)
		if replay.Result.Verdict != checkers.Violated || !strings.HasPrefix(summary, want) {
			t.Errorf("the file %s, and its run %s; want that it %s", summary, replay.Result.Verdict, want)
		}
	}
}

func TestFaultThatNoRunInjectsLeavesTheFileUnknown(t *testing.T) {
	writing := func(writes bool) *runner.Scenario {
		return runner.New("writing", func(w *sim.World) runner.Setup {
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
			return runner.Setup{Faults: "calm"}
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
func listing(property string) (*runner.Scenario, *store.ListedRun) {
	s := runner.New("listing", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) {
			p.Sleep(time.Second)
			p.Always(property, p.Rand("ticket").N(1<<40) != 7)
			p.Sleep(sim.MaxTime)
		})
		return runner.Setup{Faults: "calm"}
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

	// The search near the file finds that failure too, but an exact replay makes no search.
	exact, err := replayer.Exact(t.Context(), repro, s, false)
	if err != nil || !exact.OnlyListFails() {
		t.Errorf("an exact replay gives %+v, %v", exact, err)
	}
}

func TestListThatFailsWithoutTheInjectedBugIsTheResult(t *testing.T) {
	s, list := listing("good luck")
	s.Mistakes = []mistake.Mistake{{ID: "listing.unlucky"}}
	build := s.Build
	s.Build = func(w *sim.World, values runner.Values, planted string) runner.Setup {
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
func punctual(setup runner.Setup, patient bool) *runner.Scenario {
	return runner.New("punctual", func(w *sim.World) runner.Setup {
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
		setup   runner.Setup
		patient bool
		want    string
	}{
		"a shorter delay":       {delay, runner.Setup{MaxDelay: 50 * time.Millisecond}, false, "which Setup.MaxDelay forbids"},
		"a fix within a limit":  {delay, runner.Setup{MaxDelay: 500 * time.Millisecond}, true, ""},
		"an excluded kind":      {cut, runner.Setup{Without: []string{"partition"}}, false, `Setup.Without has "partition"`},
		"an excluded effect":    {cut, runner.Setup{Without: []string{"loss"}}, false, `Setup.Without has "loss"`},
		"fewer servers down":    {crash, runner.Setup{MaxDown: 1}, false, "does not allow its plan entry 1"},
		"a reliable server":     {crashOfOne, runner.Setup{Reliable: []sim.NodeID{1, 2}}, false, "rules out its own run"},
		"another profile":       {cut, runner.Setup{Faults: "crash"}, false, `Setup.Faults is "crash"`},
		"a fix without a limit": {cut, runner.Setup{}, true, ""},
	} {
		repro := store.NewRepro(failing(t, punctual(runner.Setup{Faults: "mix"}, false), c.fault))
		c.setup.Faults = cmp.Or(c.setup.Faults, "mix")
		replay := renew(t, repro, punctual(c.setup, c.patient))
		if !strings.Contains(replay.Conclusion(), c.want) || replay.Fixed() != (c.want == "") || !replay.Passes() {
			t.Errorf("%s: got %s, want %s", name, replay.Conclusion(), c.want)
		}
	}
}

func TestTodaysBoundApplies(t *testing.T) {
	slow := func(bound, takes time.Duration) *runner.Scenario {
		return runner.New("slow", func(w *sim.World) runner.Setup {
			done := false
			w.Serve("server", func(p *sim.Process) {
				p.Sleep(takes)
				done = true
				p.Sleep(sim.MaxTime)
			})
			return runner.Setup{Faults: "calm", Span: time.Second, Bound: bound, Done: func() bool { return done }}
		})
	}
	repro := store.NewRepro(failing(t, slow(2*time.Second, time.Minute)))
	replay := renew(t, repro, slow(time.Hour, time.Minute))
	if !replay.Passes() || !strings.Contains(replay.Conclusion(), "fails only with the Bound") {
		t.Errorf("with a longer bound: %v, %s", replay.Result.Violations, replay.Conclusion())
	}
	if replay := renew(t, repro, slow(3*time.Second, time.Minute)); replay.Result.Verdict != checkers.Violated {
		t.Errorf("with a bound that is still too short: %s", replay.Conclusion())
	}
}

func TestFailureOfNodesIsFixedOnlyOnItsArchitecture(t *testing.T) {
	fixed := ticketing("ticket", func(p *sim.Process, _ uint64) { p.Sleep(time.Millisecond) })
	repro := savedTicket(t)
	if repro.Versions.Platform != runtime.GOOS+"/"+runtime.GOARCH {
		t.Errorf("the file has the platform %q", repro.Versions.Platform)
	}
	repro.Versions.Sources = "other code"
	for platform, want := range map[string]bool{"": true, "plan9/" + runtime.GOARCH: true, runtime.GOOS + "/s390x": false} {
		repro.Versions.Platform = platform
		replay := renew(t, repro, fixed)
		if !replay.Passes() || replay.Fixed() != want || strings.Contains(replay.Conclusion(), "s390x") == want {
			t.Errorf("saved on %q: %s", platform, replay.Conclusion())
		}
	}
}
