package executor

import (
	"context"
	"fmt"
	"time"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/run/surroundings"
)

// A StuckError is the error for a run that does not end. The engine itself stops runs with
// too many events, but a server or client that waits for something outside of the
// simulation, or computes forever, causes none.
type StuckError struct {
	Seed   *uint64       // nil for the run of a [Supervisor]
	After  time.Duration // real time without an event
	Stacks string        // of the goroutines inside of the run

	// Outside says that it is the check that does not end, or the function that builds the world. That is no
	// violation: it may only be slow.
	Outside bool

	pool *Pool // that has made the run, or nil
}

// Error implements error.
func (e *StuckError) Error() string {
	if e.Seed == nil {
		return e.describe()
	}
	return fmt.Sprintf("seed %d: %s", *e.Seed, e.describe())
}

func (e *StuckError) describe() string {
	if e.Outside {
		return fmt.Sprintf("the check, or the function that builds the world, "+
			"has not returned for %v of real time:\n%s", e.After, e.Stacks)
	}
	return fmt.Sprintf("a handler or client has not returned for %v of real time. "+
		"It waits for something outside of the simulation, or never ends:\n%s", e.After, e.Stacks)
}

const (
	// DefaultStuckAfter is the real time without an event after which a run counts as stuck.
	DefaultStuckAfter = 10 * time.Second
	// checkFactor is how much longer a check may take, which handles no events.
	checkFactor = 12
	// stopTime is how long a run may take to end after its context has ended.
	stopTime = 500 * time.Millisecond
)

// A watchdog looks after a run in progress. Go can't end a goroutine, so it can only stop waiting for one that is stuck.
type watchdog struct {
	pool       *Pool
	seed       *uint64
	monitor    engine.Monitor
	watch      *surroundings.Watch
	done       chan struct{}      // closed when the run has ended
	output     *console.Diversion // of the run of a [Supervisor]
	stuckAfter time.Duration
	silent     time.Duration // since its last event
}

// await returns nil when the run has ended, or why it waits no longer.
func (w *watchdog) await(ctx context.Context) error {
	// Silence is counted in looks at the monitor, so that the time in which the whole process was stopped does not count.
	// Each stop still costs one look, so there are many.
	const fewestLooks, longestInterval = 10, 100 * time.Millisecond
	interval := min(max(w.stuckAfter/fewestLooks, 1), longestInterval)
	host.WatchIn(w.watch).Claim.Watch()
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		select {
		case <-w.done:
			return nil
		case <-ctx.Done():
			return w.awaitStop(ctx)
		case <-tick.C:
			if err := w.look(interval); err != nil {
				return err
			}
		}
	}
}

// awaitStop gives a run whose context has ended a moment to notice that.
func (w *watchdog) awaitStop(ctx context.Context) error {
	select {
	case <-w.done:
		return nil
	case <-time.After(stopTime):
		w.interruptProgram()
		go w.await(context.WithoutCancel(ctx)) // later runs must learn if it never ends
		return ctx.Err()
	}
}

// look returns an error if the run is stuck, or waits for one that is.
func (w *watchdog) look(sinceLast time.Duration) error {
	if err := host.WatchIn(w.watch).Claim.Blocked(); err != nil {
		return err
	}
	advanced := w.monitor.Advanced()
	if advanced {
		w.silent = 0
		return nil
	}
	w.silent += sinceLast
	limit := w.stuckAfter
	if !w.monitor.Running() {
		limit *= checkFactor
	}
	if w.silent < limit {
		return nil
	}
	if UnderDebugger() { // somebody steps through a handler, for as long as they like
		w.silent = 0
		return nil
	}
	return w.giveUp()
}

func (w *watchdog) giveUp() *StuckError {
	stuck := &StuckError{Seed: w.seed, After: w.silent, Stacks: stacksOfRun(), Outside: !w.monitor.Running(), pool: w.pool}
	program := w.interruptProgram()
	if program != "" {
		stuck.Stacks = program // without that program, the run ends and gives back the machines
	} else {
		host.WatchIn(w.watch).Claim.GiveUp(stuck)
	}
	return stuck
}

// interruptProgram ends the child process for which the run waits, and returns its stack, or "" if there is none.
func (w *watchdog) interruptProgram() string {
	children := host.WatchIn(w.watch).Children.Load()
	if children == nil {
		return ""
	}
	return children.Interrupt()
}

// Blocked returns the [StuckError] of a run that keeps the machines of this process for ever, or nil. After that, no
// further run with machines can begin here.
func Blocked() error { return machine.Stuck() }
