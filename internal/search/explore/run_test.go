package explore_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
)

// blocking is a server that waits for a channel, which nobody in the simulation closes.
type blocking struct{ never chan struct{} }

func (b *blocking) Start(sim.Env)                   { <-b.never } //seedbed:allow the test closes it
func (b *blocking) Receive(sim.NodeID, sim.Message) {}

func TestRunReportsServersThatBlock(t *testing.T) {
	never := make(chan struct{})
	defer close(never)
	for _, server := range []struct {
		frame string // the function that waits
		add   func(w *sim.World)
	}{
		{"(*blocking).Start", func(w *sim.World) { w.AddNode("server", func() sim.Node { return &blocking{never} }) }},
		{"waitForever", func(w *sim.World) { w.Serve("server", func(*sim.Process) { waitForever(never) }) }},
	} {
		s := runner.New("blocked", func(w *sim.World) runner.Setup {
			w.Serve("idle", func(p *sim.Process) { p.Sleep(time.Hour) })
			server.add(w)
			return runner.Setup{}
		})
		report := run(t, explore.Hunt{Scenario: s, Seeds: 10, Workers: 1, StuckAfter: time.Second})
		if !report.Stuck || len(report.Failures) != 1 {
			t.Fatalf("got %+v, want one failure, a run that is stuck", report)
		}
		message := report.Failures[0].Violations[0].Message
		if !strings.Contains(message, server.frame) || strings.Contains(message, "Sleep") {
			t.Errorf("want only the stack of the server that blocks, with %s:\n%s", server.frame, message)
		}
	}
}

// A run may take long as long as something happens in it.
func TestSlowRunIsNotStuck(t *testing.T) {
	const stuckAfter = time.Second
	began := time.Now()
	s := runner.New("slow", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) {
			for time.Since(began) < 2*stuckAfter { //seedbed:allow the run must take this long
				p.Sleep(10 * time.Nanosecond) // with less, virtual time would count as standing still
			}
		})
		return runner.Setup{}
	})
	if report := run(t, explore.Hunt{Scenario: s, Seeds: 1, StuckAfter: stuckAfter}); report.Stuck || len(report.Failures) != 0 {
		t.Errorf("a slow run is a failure: %+v", report)
	}
}

//go:noinline
func waitForever(never chan struct{}) { <-never } //seedbed:allow the test closes it

// busy is a scenario with events without end, but no violation.
func busy(handled func()) *runner.Scenario {
	return runner.New("busy", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) {
			for {
				handled()
				p.Sleep(10 * time.Nanosecond) // with less, virtual time would count as standing still
			}
		})
		return runner.Setup{Span: time.Hour, Faults: "calm"}
	})
}

func TestRunStopsWithItsContext(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	events := 0
	result, err := executor.Run(ctx, busy(func() {
		if events++; events == 1000 {
			stop()
		}
	}), runner.Config{})
	if result != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("got %v and %v, want only the error of the context", result, err)
	}
}

// A run that the end of the hunt interrupts has no verdict, and doesn't count.
func TestHuntInterruptsItsRuns(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	events := 0
	report, err := explore.Hunt{Scenario: busy(func() {
		if events++; events == 1000 {
			stop()
		}
	}), Workers: 1}.Run(ctx)
	if err != nil || report.Runs != 0 || len(report.Unknown) > 0 || !report.Interrupted {
		t.Errorf("got %+v and error %v, want no run", report, err)
	}
}
