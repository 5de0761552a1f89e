package explore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A StuckError is the error for a run that does not end. The engine itself stops runs with
// too many events, but a server or client that waits for something outside of the
// simulation, or computes forever, causes none.
type StuckError struct {
	Seed   uint64
	After  time.Duration // real time without an event
	Stacks string        // of the goroutines inside of runs

	// Outside says that it is the check that does not end, or the function that builds the world. That is no
	// violation: it may only be slow.
	Outside bool

	owner context.Context // with which the run was started
}

// stuckWith reports whether a run that was started with ctx keeps the machines of this process and does not end.
func stuckWith(ctx context.Context) bool {
	stuck, ok := errors.AsType[*StuckError](machine.Stuck())
	return ok && stuck.owner == ctx
}

// Error implements error.
func (e *StuckError) Error() string {
	if e.Outside {
		return fmt.Sprintf("seed %d: the check, or the function that builds the world, "+
			"has not returned for %v of real time:\n%s", e.Seed, e.After, e.Stacks)
	}
	return fmt.Sprintf("seed %d: a handler or client has not returned for %v of real time. "+
		"It waits for something outside of the simulation, or never ends:\n%s", e.Seed, e.After, e.Stacks)
}

const (
	// DefaultStuckAfter is the real time without an event after which a run counts as stuck.
	DefaultStuckAfter = 10 * time.Second
	// checkFactor is how much longer a check may take, which handles no events.
	checkFactor = 12
	// stopTime is how long a run may take to end after its context has ended.
	stopTime = 500 * time.Millisecond
)

// errGoexit is the error of a run that has ended its goroutine.
var errGoexit = errors.New("a run ended its goroutine, as t.Fatal and t.FailNow do: " +
	"inside a run, report failures with Always or World.Violate")

// Run runs a scenario once, like [scenarios.Scenario.Run]. It returns a [StuckError] if the
// run does not end, and returns soon after ctx has ended in any case.
func Run(ctx context.Context, s *scenarios.Scenario, config scenarios.Config) (*scenarios.Result, error) {
	return run(ctx, s, config, DefaultStuckAfter)
}

// Repeat runs a scenario like [Run], but for up to a second also if ctx has ended already.
// It repeats a run that is needed for the report of an interrupted command.
func Repeat(ctx context.Context, s *scenarios.Scenario, config scenarios.Config) (*scenarios.Result, error) {
	if ctx.Err() != nil {
		last, stop := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer stop()
		ctx = last
	}
	return Run(ctx, s, config)
}

// run is [Run] with another limit than [DefaultStuckAfter].
func run(ctx context.Context, s *scenarios.Scenario, config scenarios.Config, stuckAfter time.Duration) (*scenarios.Result, error) {
	config.Monitor = new(sim.Monitor)
	w := &watch{owner: ctx, seed: config.Seed, monitor: config.Monitor, stuckAfter: stuckAfter, done: make(chan struct{})}
	ctx, w.children = child.With(ctx, child.Of(ctx).Options)
	ctx, w.claim = machine.WithClaim(ctx)
	result, err := (*scenarios.Result)(nil), errGoexit
	go func() {
		defer close(w.done)
		result, err = s.Run(ctx, config)
	}()
	if err := w.await(ctx); err != nil {
		return nil, err
	}
	return result, err
}

// A watch looks at a run in progress.
type watch struct {
	owner      context.Context
	seed       uint64
	monitor    *sim.Monitor
	children   *child.Run
	claim      *machine.Claim
	done       chan struct{}
	stuckAfter time.Duration
	silent     time.Duration // since its last event
}

// await returns nil when the run has ended, or why it waits no longer.
func (w *watch) await(ctx context.Context) error {
	const looks = 10 // at the monitor, before a run counts as stuck
	tick := time.NewTicker(max(w.stuckAfter/looks, 1))
	defer tick.Stop()
	for {
		select {
		case <-w.done:
			return nil
		case <-ctx.Done():
			select {
			case <-w.done:
				return nil
			case <-time.After(stopTime):
				w.children.Interrupt()
				go w.await(context.WithoutCancel(ctx)) // later runs must learn if it never ends
				return ctx.Err()
			}
		case <-tick.C:
			if err := w.claim.Blocked(); err != nil {
				return err
			}
			limit := w.stuckAfter
			if !w.monitor.Running() {
				limit *= checkFactor
			}
			if w.silent += w.stuckAfter / looks; w.monitor.Advanced() {
				w.silent = 0
			} else if w.silent >= limit {
				return w.giveUp()
			}
		}
	}
}

func (w *watch) giveUp() *StuckError {
	stuck := &StuckError{w.seed, w.silent, stacksOfRuns(), !w.monitor.Running(), w.owner}
	if program := w.children.Interrupt(); program != "" { // without it, the run ends
		stuck.Stacks = program
	} else {
		w.claim.GiveUp(stuck)
	}
	return stuck
}

// stacksOfRuns returns the stacks of all goroutines that are inside of a run and don't wait
// for it to go on.
func stacksOfRuns() string {
	buffer := make([]byte, 1<<20)
	buffer = buffer[:runtime.Stack(buffer, true)]
	var inside [][]byte
	for _, stack := range bytes.Split(buffer, []byte("\n\n")) {
		header, _, _ := bytes.Cut(stack, []byte("\n"))
		runs := bytes.Contains(header, []byte("[running")) || bytes.Contains(header, []byte("[runnable"))
		switch {
		case runs && bytes.Contains(header, []byte("synctest bubble")): // a goroutine of a machine
			inside = slices.Insert(inside, 0, stack)
		case bytes.Contains(header, []byte("[coroutine")):
		case bytes.Contains(stack, []byte("scenarios.(*Scenario).Run")), bytes.Contains(stack, []byte("sim.newProcess")):
			inside = append(inside, stack)
		}
	}
	return string(bytes.Join(inside, []byte("\n\n")))
}

// unconfirmed returns a context for runs whose failures are not reported as they are, so that they need not be
// repeated in new processes.
func unconfirmed(ctx context.Context) context.Context {
	ctx, _ = child.With(ctx, child.Options{Unconfirmed: true})
	return ctx
}
