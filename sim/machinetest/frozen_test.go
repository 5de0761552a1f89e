//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim/choice"
)

// hiddenUntilAGap returns a poll that hides the things some time after a restart. Only a gap between two polls brings them
// back, which no run has unless it freezes the machine.
func hiddenUntilAGap(delay time.Duration) func(*poller) {
	const gap = 3 * time.Second
	return func(p *poller) {
		if p.world.Now()-p.lastPoll > gap {
			p.names, p.hidden = slices.Concat(p.hidden, p.names), nil
		}
		if p.after(delay) {
			p.names, p.hidden = nil, p.names
		}
	}
}

func TestFreezeRepairsNoLoss(t *testing.T) {
	for _, bound := range []time.Duration{0, 5 * time.Second, 10 * time.Minute} {
		s := pollerService(web.Service{}, hiddenUntilAGap(0), func(_ *poller, s *scenarios.Setup) { s.Bound = bound })
		r := mustRun(t, s, resting())
		mustEnd(t, r, "lost creation")
		if strings.Contains(fmt.Sprint(r.Violations), "Setup.Bound") {
			t.Errorf("bound %v: the report advises a longer one: %v", bound, r.Violations)
		}
	}
}

func TestLossThatAFreezeRepairsIsShrunk(t *testing.T) {
	s := pollerService(web.Service{}, hiddenUntilAGap(0), nil)
	shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1, Search: 100}.Run(t.Context(), resting())
	if err != nil {
		t.Fatal(err)
	}
	mustEnd(t, shrunk.Result, "lost creation")
	if shrunk.After.Operations > 2 {
		t.Errorf("got %v after %d runs, want at most two operations", shrunk.After, shrunk.Runs)
	}
}

// The check waits for ten times as long as the outage has lasted, and this service polls 200 times a second.
func TestPassAfterAFrozenBackoffIsConfirmed(t *testing.T) {
	recoversAfter := func(delay time.Duration) func(*poller) {
		return func(p *poller) {
			if p.after(0) {
				p.names, p.hidden = nil, p.names
			}
			if p.world.Now() > p.restarted+delay {
				p.names, p.hidden = slices.Concat(p.hidden, p.names), nil
			}
		}
	}
	for _, test := range []struct {
		poll               func(*poller)
		outage, want, says string
	}{
		{recoversAfter(3 * time.Minute), "40s", "holds", ""},
		{hiddenUntilAGap(0), "40s", "lost creation", ""},
		{hiddenUntilAGap(0), "6m", "unknown", "passes only after the machines were frozen"},
	} {
		busy := func(p *poller, s *scenarios.Setup) { p.interval, s.Rest = 5*time.Millisecond, -1 }
		plan := readPlan(t, fmt.Sprintf(`{"at":"2s","for":%q,"fault":"outage","node":1,"then":"crash"}`, test.outage))
		r := mustRun(t, pollerService(web.Service{}, test.poll, busy), runner.Config{Seed: 1, Plan: plan})
		mustEnd(t, r, test.want, test.says)
		if test.want == "holds" && (r.Skipped() > 0 || r.Simulated < 3*time.Minute) {
			t.Errorf("the run that holds has lasted %v, and skipped %v", r.Simulated, r.Skipped())
		}
	}
}

// sampled returns a run whose rest is repeated without freezing.
func sampled() runner.Config {
	config := resting()
	key := choice.Key{Domain: "rest", Subject: "without freezing"}
	config.Overrides = append(config.Overrides, choice.Override{Key: key, Value: 1})
	return config
}

func TestSampledRestShowsWhatAFreezeRepairs(t *testing.T) {
	mustEnd(t, mustRun(t, pollerService(web.Service{}, hiddenUntilAGap(10*time.Second), nil), sampled()), "lost creation", "has come to rest")

	allowsAMinute := func(p *poller, s *scenarios.Setup) {
		s.Workload = scenarios.Workload{}
		s.Check = checkOf(func() error {
			if len(p.hidden) > 0 && p.world.Now() > p.restarted+time.Minute {
				return errors.New("a job is overdue")
			}
			return nil
		})
	}
	mustEnd(t, mustRun(t, pollerService(web.Service{}, hiddenUntilAGap(0), allowsAMinute), sampled()), "a job is overdue")

	mustEnd(t, mustRun(t, pollerService(web.Service{}, func(*poller) {}, nil), sampled()), "holds")
	mustEnd(t, mustRun(t, lasting(50*time.Second, pollerService(web.Service{}, losesAll, nil)), sampled()), "holds")
}

func TestSampledRestWaitsForAFastPoller(t *testing.T) {
	leaks := func(interval time.Duration) *runner.Scenario {
		polls := 0
		poll := func(p *poller) {
			polls++
			p.world.Never("the pool is used up", time.Duration(polls)*interval > 10*time.Minute)
		}
		return pollerService(web.Service{}, poll, func(p *poller, _ *scenarios.Setup) { p.interval, polls = interval, 0 })
	}
	mustEnd(t, mustRun(t, leaks(100*time.Millisecond), sampled()), "the pool is used up")

	r := mustRun(t, leaks(25*time.Millisecond), sampled())
	mustEnd(t, r, "holds")
	contains(t, omissionsOf(r), "too busy to wait for all")
}
