package runner_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/sim"
)

// addSlowStarter adds a server that answers from some time after the beginning of the world on.
func addSlowStarter(w *sim.World, after time.Duration) (id sim.NodeID, ping func(p *sim.Process) error) {
	id = w.Serve("server", func(p *sim.Process) {
		for {
			from, _, _ := p.Receive(sim.MaxTime)
			if w.Now() >= after {
				p.Send(from, "pong")
			}
		}
	})
	return id, func(p *sim.Process) error {
		_, err := p.Call(id, "ping", 100*time.Millisecond)
		return err
	}
}

func TestFaultsAndOperationsWaitUntilTheServiceIsReady(t *testing.T) {
	var sent []time.Duration
	s := runner.New("ready", func(w *sim.World) runner.Setup {
		sent = nil
		_, ping := addSlowStarter(w, 7*time.Second)
		return runner.Setup{Start: runner.Start{Ready: ping}, Workload: runner.Workload{Clients: 1, Operations: 10, Client: func(c *runner.Client) {
			c.Each(func(int) { sent = append(sent, w.Now()) })
			c.AwaitHeal()
			w.Always("the fault phase has its whole length", w.Now() >= 13*time.Second)
		}}}
	})
	plan := faults.Plan{{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	r := mustRun(t, s, runner.Config{Plan: plan, Record: true})
	if r.Verdict != checkers.Holds || len(r.NotInjected()) > 0 {
		t.Fatalf("got %v, %v", r.Violations, r.NotInjected())
	}
	if len(sent) != 10 || slices.Min(sent) < 8*time.Second || slices.Max(sent) < 10*time.Second {
		t.Errorf("the operations are at %v, want them spread from 8s to 13s", sent)
	}
	if endings := life.Of(r.World, 1).Endings(); len(endings) != 1 || endings[0].At != 9*time.Second {
		t.Errorf("the endings are %+v, want a crash at 9s", endings)
	}
	if text := explain.Named(r, r.Plan); text != "at 9s, for 1s: crash server" || explain.UnplannedFaults(r) != nil {
		t.Errorf("the report has %q, and %q without a plan", text, explain.UnplannedFaults(r))
	}
}

func TestTimeOfAScriptDoesNotCountForReadiness(t *testing.T) {
	s := runner.New("long script", func(w *sim.World) runner.Setup {
		_, ping := addSlowStarter(w, 0)
		return runner.Setup{Start: runner.Start{Script: func(s *sim.Script) { s.Wait(time.Minute) }, Ready: ping}}
	})
	r := mustRun(t, s, runner.Config{Seed: 1})
	if r.Verdict != checkers.Holds {
		t.Errorf("got %v, %v", r.Verdict, r.Violations)
	}
}

func TestServiceThatNeverGetsReady(t *testing.T) {
	s := runner.New("never", func(w *sim.World) runner.Setup {
		addSlowStarter(w, 0)
		return runner.Setup{Start: runner.Start{Ready: func(*sim.Process) error { return errors.New("no schema") }}}
	})
	r := mustRun(t, s, runner.Config{Seed: 1})
	if r.Verdict != checkers.Violated || !strings.Contains(r.Violations[0].Message, "not ready 30s after its start: no schema") {
		t.Errorf("got %v, %v", r.Verdict, r.Violations)
	}
	if len(life.Of(r.World, 1).Endings()) > 0 {
		t.Errorf("there were faults: %+v", life.Of(r.World, 1).Endings())
	}
}

func TestActionsDoNotOverlapAndAreShrunk(t *testing.T) {
	s := runner.New("operator", func(w *sim.World) runner.Setup {
		_, ping := addSlowStarter(w, time.Second)
		busy, backedUp := false, false
		act := func(p *sim.Process) {
			w.Never("two actions at once", busy)
			busy = true
			p.Sleep(time.Second)
			busy = false
		}
		return runner.Setup{Start: runner.Start{Ready: ping}, Actions: map[string]func(*sim.Process){
			"backup":  func(p *sim.Process) { act(p); backedUp = true },
			"restore": func(p *sim.Process) { act(p); w.Never("a restore of a backup", backedUp) },
		}}
	})
	for seed := range uint64(50) {
		r := mustRun(t, s, runner.Config{Seed: seed})
		if r.Verdict == checkers.Holds {
			continue
		}
		shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1}.From(t.Context(), r)
		if err != nil || r.Violations[0].Kind != "a restore of a backup" {
			t.Fatalf("got %v, %v", r.Violations, err)
		}
		var got []faults.Fault
		for _, e := range shrunk.Result.Plan {
			got = append(got, e.Fault)
		}
		if want := []faults.Fault{faults.Action{Name: "backup"}, faults.Action{Name: "restore"}}; !slices.Equal(got, want) {
			t.Errorf("shrunk to %v, want %v", got, want)
		}
		return
	}
	t.Fatal("no run has restored a backup")
}

func TestActionThatNeverEndsViolatesLiveness(t *testing.T) {
	s := runner.New("operator", func(w *sim.World) runner.Setup {
		addSlowStarter(w, 0)
		return runner.Setup{Actions: map[string]func(*sim.Process){"drain": func(p *sim.Process) { p.Sleep(time.Hour) }}}
	})
	r := mustRun(t, s, runner.Config{Plan: faults.Plan{{Fault: faults.Action{Name: "drain"}}}})
	if r.Verdict != checkers.Violated || !strings.Contains(r.Violations[0].Message, "drain waits in Sleep") {
		t.Errorf("got %v, %v", r.Verdict, r.Violations)
	}
	_, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{{Fault: faults.Action{Name: "brain"}}}})
	if err == nil || !strings.Contains(err.Error(), `unknown name "brain": want one of drain`) {
		t.Errorf("got %v", err)
	}
}

// A job that is due by the wall clock comes late by as much as that clock was ahead.
func TestOffsetOfAClockIsAddedToAnyBound(t *testing.T) {
	scheduler := func(bound, delay time.Duration) *runner.Scenario {
		return runner.New("cron", func(w *sim.World) runner.Setup {
			done := false
			w.Serve("cron", func(p *sim.Process) {
				p.Sleep(time.Second)
				for due := p.Now().Add(delay); p.Now().Before(due); {
					p.Sleep(time.Second)
				}
				done = true
			})
			return runner.Setup{Bound: bound, Faults: "clock", Done: func() bool { return done }}
		})
	}
	for seed := range uint64(100) {
		if r := mustRun(t, scheduler(0, 10*time.Second), runner.Config{Seed: seed}); r.Verdict != checkers.Holds {
			t.Fatalf("seed %d: %v\n%v", seed, r.Violations, r.Plan)
		}
	}
	ahead := runner.Config{Plan: faults.Plan{{Fault: faults.ClockOffset{Node: 1, By: faults.Duration(time.Minute)}}}}
	for want, s := range map[string]*runner.Scenario{"1m20s later": scheduler(20*time.Second, time.Hour), "1m30s later": scheduler(0, time.Hour)} {
		if r := mustRun(t, s, ahead); !strings.Contains(fmt.Sprint(r.Violations), want) {
			t.Errorf("got %v, want a violation %s", r.Violations, want)
		}
	}
}
