//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A poller is a service that lists names, and does something else ten times a second. Its state is that of the test.
type poller struct {
	world     *sim.World
	interval  time.Duration // of its polls
	names     []string
	hidden    []string      // names that it has, and does not list
	restarted time.Duration // when, or 0
	lastPoll  time.Duration
	done      bool // see after
}

// after reports once that so much time has passed since a restart.
func (p *poller) after(delay time.Duration) bool {
	due := !p.done && p.restarted > 0 && p.world.Now() > p.restarted+delay
	p.done = p.done || due
	return due
}

func pollerService(promise web.Service, poll func(*poller), change func(*poller, *scenarios.Setup)) *runner.Scenario {
	return runner.Unwrap(scenarios.New("poller", func(w *sim.World) scenarios.Setup {
		p := &poller{world: w, interval: 100 * time.Millisecond}
		w.Machine("api", func() {
			p.restarted, p.lastPoll = w.Now(), w.Now()
			go func() {
				for range time.Tick(p.interval) {
					poll(p)
					p.lastPoll = w.Now()
				}
			}()
			serveFunc(p.serve)
		})
		promise.Create, promise.List = putAndList.Create, putAndList.List
		setup := promise.Setup(w)
		if change != nil {
			change(p, &setup)
		}
		return setup
	}))
}

func (p *poller) serve(out http.ResponseWriter, r *http.Request) {
	name := r.URL.Path[1:]
	switch {
	case r.Method == "GET":
		fmt.Fprint(out, strings.Join(p.names, "\n"))
	case r.Method == "DELETE":
		p.names = slices.DeleteFunc(p.names, func(other string) bool { return other == name })
	case !slices.Contains(p.names, name):
		p.names = append(p.names, name)
	}
}

// resting returns a run with a crash that has a rest.
func resting() runner.Config {
	rests := choice.Override{Key: choice.Key{Domain: "rest", Subject: "after the clients"}, Value: 1}
	return runner.Config{Seed: 1, Plan: crashOf(1, 2500*time.Millisecond), Overrides: []choice.Override{rests}}
}

// thorough returns one that waits for all of its rest if it can't skip that.
func thorough() runner.Config {
	config := resting()
	config.Overrides[0].Value = 3
	return config
}

func omissionsOf(r *runner.Result) string {
	return strings.Join(r.Evidence().Omissions, "\n")
}

func retriesAfter(delay time.Duration) func(*poller) {
	return func(p *poller) {
		if p.after(delay) {
			p.names = append(p.names, p.names[1])
		}
	}
}

func checkOf(check func() error) func() (checkers.Verdict, []checkers.Violation) {
	return func() (checkers.Verdict, []checkers.Violation) {
		if err := check(); err != nil {
			return checkers.Violated, []checkers.Violation{{Checker: "own", Kind: err.Error(), Message: err.Error()}}
		}
		return checkers.Holds, nil
	}
}

func TestEachKindOfCheckSeesALateRetry(t *testing.T) {
	for _, delay := range []time.Duration{10 * time.Second, 5 * time.Minute} {
		asserts := func(p *poller) { p.world.Never("a retry", p.after(delay)) }
		checks := func(p *poller, s *scenarios.Setup) {
			s.Check = checkOf(func() error {
				if p.done {
					return errors.New("a retry")
				}
				return nil
			})
		}
		for want, s := range map[string]*runner.Scenario{
			"never: a retry":         pollerService(web.Service{}, asserts, nil),
			"own: a retry":           pollerService(web.Service{}, retriesAfter(delay), checks),
			"idempotence: duplicate": pollerService(web.Service{Idempotent: true}, retriesAfter(delay), nil),
		} {
			r := mustRun(t, s, resting())
			if r.Verdict != checkers.Violated || r.Violations[0].Checker+": "+r.Violations[0].Kind != want {
				t.Errorf("after %v: got %s %v %s, want %s", delay, r.Verdict, r.Violations, r.Reason, want)
			}
			// The run that counts has really waited, but not much longer than it had to.
			if r.Skipped() > 0 || r.Simulated > 2*delay+time.Minute {
				t.Errorf("%s after %v: the run has lasted %v, and skipped %v", want, delay, r.Simulated, r.Skipped())
			}
		}
	}
}

func TestRestCostsFewEvents(t *testing.T) {
	s := pollerService(web.Service{}, func(*poller) {}, nil)
	restless := pollerService(web.Service{}, func(*poller) {}, func(_ *poller, setup *scenarios.Setup) { setup.Rest = -1 })
	with, without := mustRun(t, s, resting()), mustRun(t, restless, resting())
	mustEnd(t, with, "holds", "1 run idled for 15m0s before the final check")
	if with.Simulated < 15*time.Minute || without.Simulated > time.Minute || with.Counts.Events > 2*without.Counts.Events {
		t.Errorf("%d events in %v with a rest, and %d in %v without", with.Counts.Events, with.Simulated,
			without.Counts.Events, without.Simulated)
	}
}

func TestMostRunsRest(t *testing.T) {
	s := pollerService(web.Service{}, func(*poller) {}, nil)
	var all evidence.Evidence
	for seed := range uint64(20) {
		all.Add(new(mustRun(t, s, runner.Config{Seed: seed, Mixed: true}).Evidence()))
	}
	rested := all.Count(evidence.Rested(15 * time.Minute))
	if rested < 10 || rested == 20 {
		t.Errorf("%d of 20 runs have rested: want most, but not all", rested)
	}
	contains(t, all.FaultSummary(), "crash ", "kill ")
}

func TestFailureThatNeedsSkippedTimeIsNone(t *testing.T) {
	keepsLease := func(p *poller) { p.world.Always("the lease is renewed", p.world.Now()-p.lastPoll < 10*time.Second) }
	mustEnd(t, mustRun(t, pollerService(web.Service{}, keepsLease, nil), resting()), "holds", string(evidence.SetupRest))
	mustEnd(t, mustRun(t, pollerService(web.Service{}, keepsLease, nil), thorough()), "holds", "1 run idled for")

	// Nor does it hide a real one that comes later.
	both := func(p *poller) {
		keepsLease(p)
		p.world.Never("a retry", p.after(5*time.Minute))
	}
	mustEnd(t, mustRun(t, pollerService(web.Service{}, both, nil), thorough()), "a retry")

	// This service needs 200 polls to be right again, which a wait that skips time does not give it.
	var lost []string
	polls := 0
	recovers := func(p *poller) {
		if p.after(0) {
			lost, p.names, polls = p.names, nil, 0
		}
		polls++
		if p.done && polls == 200 {
			p.names = append(p.names, lost...)
		}
	}
	mustEnd(t, mustRun(t, pollerService(web.Service{}, recovers, nil), resting()), "holds")
}

func TestLogAboutThingsIsNoDuplicate(t *testing.T) {
	logs := atMinute(func(p *poller) {
		for _, name := range p.names {
			p.names = append(p.names, "a reminder was sent for "+name)
		}
	})
	mustEnd(t, mustRun(t, pollerService(web.Service{Idempotent: true}, logs, nil), resting()), "holds")
}

// The service numbers its entries. A second one may be another state of a thing, or another charge for it.
func TestEntriesThatDifferInANumberAreCopies(t *testing.T) {
	for _, copied := range []int{1, 100} {
		numbers := func(p *poller) {
			if !p.after(time.Minute) {
				return
			}
			for i, name := range slices.Clone(p.names) {
				p.names[i] = "1 " + name
				if i > 0 && i <= copied {
					p.names = append(p.names, "2 "+name)
				}
			}
		}
		mustEnd(t, mustRun(t, pollerService(web.Service{Idempotent: true}, numbers, nil), resting()), "duplicate",
			"where one creation gives 1")
	}
}

func TestSecondLookSeesWhatAJobHasUndone(t *testing.T) {
	losesOne := func(p *poller) {
		if p.after(time.Minute) {
			p.names = slices.Delete(p.names, 5, 6)
		}
	}
	mustEnd(t, mustRun(t, pollerService(web.Service{}, losesOne, nil), resting()), "lost creation", "has come to rest")

	// Without the crash the same thing expires too, but a little later than the rest.
	expiresAtRandom := func(p *poller) {
		if p.after(14 * time.Minute) {
			p.names = slices.Delete(p.names, 5, 6)
		}
		if !p.done && p.world.Now() > 20*time.Minute {
			p.names = nil
		}
	}
	r := mustRun(t, pollerService(web.Service{}, expiresAtRandom, nil), resting())
	mustEnd(t, r, "unknown", "setup.Lifetime = ")

	var seen []string
	restores := func(p *poller) {
		if p.world.Now() < time.Second {
			seen = nil
		}
		seen = append(seen, p.names...)
		seen = slices.Compact(slices.Sorted(slices.Values(seen)))
		if p.after(time.Minute) {
			p.names = slices.Clone(seen)
		}
	}
	deletes := web.Service{Delete: web.Request("DELETE", "http://api/{name}", "")}
	mustEnd(t, mustRun(t, pollerService(deletes, restores, nil), resting()), "lost deletion", "has come to rest")
}

func TestTestThatDoesNotWaitSaysSo(t *testing.T) {
	noRest := func(_ *poller, s *scenarios.Setup) { s.Rest = -1 }
	r := mustRun(t, pollerService(web.Service{Idempotent: true}, retriesAfter(time.Minute), noRest), resting())
	mustEnd(t, r, "holds")
	contains(t, omissionsOf(r), "since Setup.Rest is negative")

	// The retry of a day later is seen in haste, but a million polls are too many to confirm it.
	longRest := func(_ *poller, s *scenarios.Setup) { s.Rest = 48 * time.Hour }
	r = mustRun(t, pollerService(web.Service{Idempotent: true}, retriesAfter(24*time.Hour), longRest), resting())
	mustEnd(t, r, "unknown", "too busy to wait that long", "must take effect once", "set Setup.Rest")
}

func forgetsAtRestart(p *poller) {
	if p.after(0) {
		p.names = nil
	}
}

func TestShrinkOfAServiceKeepsInProportion(t *testing.T) {
	s := pollerService(web.Service{}, forgetsAtRestart, nil)
	found := mustRun(t, s, resting())
	var events uint64
	how := shrinker.Shrink{Scenario: s, Workers: 1, Search: 100}
	how.Progress = func(smaller *shrinker.Shrunk) { events = max(events, smaller.Result.Counts.Events) }
	shrunk, err := how.From(t.Context(), found)
	if err != nil {
		t.Fatal(err)
	}
	mustEnd(t, shrunk.Result, "lost creation")
	if shrunk.Runs > 80 || shrunk.After.Operations > 2 || shrunk.Result.Skipped() > 0 {
		t.Errorf("%v after %d runs, with %v skipped", shrunk.After, shrunk.Runs, shrunk.Result.Skipped())
	}
	// Waiting for the bound and for two more hours would take a poll for each tenth of a second.
	if events > 2*found.Counts.Events {
		t.Errorf("a candidate has had %d events, and the run that was found %d", events, found.Counts.Events)
	}
}

// After one restart the service needs many polls to recover, and after two it never does. In haste both look the same.
func TestShrinkGoesBackToTheLastRealFailure(t *testing.T) {
	var lost []string
	var restarts, polls int
	var handled time.Duration
	poll := func(p *poller) {
		if p.restarted == 0 {
			lost, restarts, handled = nil, 0, 0
		}
		if p.restarted > handled {
			lost, p.names = append(lost, p.names...), nil
			restarts, polls, handled = restarts+1, 0, p.restarted
		}
		polls++
		if restarts == 1 && polls == 250 {
			p.names = append(p.names, lost...)
		}
	}
	config := resting()
	config.Plan = slices.Concat(crashOf(1, 2*time.Second), crashOf(1, 3*time.Second), crashOf(1, 4*time.Second))
	shrunk, err := shrinker.Shrink{Scenario: pollerService(web.Service{}, poll, nil), Workers: 1, Search: 100}.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	mustEnd(t, shrunk.Result, "lost creation")
	if shrunk.Abandoned != nil || len(shrunk.Result.Plan) != 2 {
		t.Errorf("got %v, %v: want two crashes", shrunk.Result.Plan, shrunk.Abandoned)
	}
}

// Here each latency is needed, so no run is without thousands of choices.
func TestUnfinishedShrinkHasASmallFile(t *testing.T) {
	s := runner.Unwrap(scenarios.New("chatty", func(w *sim.World) scenarios.Setup {
		w.Machine("api", func() { serveFunc(func(http.ResponseWriter, *http.Request) {}) })
		w.Go("client", func(p *sim.Process) {
			client := web.Client(p, time.Second)
			p.Sleep(time.Millisecond)
			for range 600 {
				client.Get("http://api/")
			}
			p.Never("it is slow", p.Elapsed() > 500*time.Millisecond)
		})
		return scenarios.Setup{}
	}))
	for _, runs := range []int{5, 12} {
		shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1, Runs: runs}.Run(t.Context(), runner.Config{Seed: 1, Plan: faults.Plan{}})
		if err != nil {
			t.Fatal(err)
		}
		overrides := len(shrunk.Result.Config.Overrides)
		if overrides > 400 {
			t.Errorf("after %d runs the file would have %d overrides", runs, overrides)
		}
	}
}
