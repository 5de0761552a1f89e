package executor

import (
	"context"
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/base/usage"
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

	// Limit, unless it is "", describes a limit that a program has exceeded, and where. Then the fields above say no more.
	Limit string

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
	if e.Limit != "" {
		return e.Limit
	}
	if e.Outside {
		return fmt.Sprintf("the check, or the function that builds the world, "+
			"has not returned for %v of real time:\n%s", e.After, e.Stacks)
	}
	return fmt.Sprintf("a handler or client has not returned for %v of real time. "+
		"It waits for something outside of the simulation, or never ends:\n%s", e.After, e.Stacks)
}

const (
	// DefaultStuckAfter is the time without an event after which a run counts as stuck: see [silence].
	DefaultStuckAfter = 10 * time.Second
	// checkFactor is how much longer a check may take, which handles no events.
	checkFactor = 12
	// slowAfter is the real time after which a run is called slow, without that of builds.
	slowAfter = 5 * time.Second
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
	silent     silence // since its last event

	slow func(notice string) // may be nil
	age  time.Duration       // of the run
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
	w.noticeSlowness(sinceLast)
	program := w.runningProgram()
	if program.Resident > mostResident {
		return w.giveUpForMemory()
	}
	if w.monitor.Advanced() {
		w.silent = silence{}
		return nil
	}
	w.silent.add(sinceLast, program)
	limit := w.stuckAfter
	if !w.monitor.Running() {
		limit *= checkFactor
	}
	if !w.silent.exceeds(limit) {
		return nil
	}
	if UnderDebugger() { // somebody steps through a handler, for as long as they like
		w.silent = silence{}
		return nil
	}
	return w.giveUp()
}

// noticeSlowness says once where the events of a run come from, when that has become slow and has had enough of them.
func (w *watchdog) noticeSlowness(sinceLast time.Duration) {
	if w.slow == nil || w.monitor.Building() {
		return
	}
	w.age += sinceLast
	var causes []string
	if news := w.monitor.News(); news != "" {
		causes = append(causes, news)
	}
	if timers := host.WatchIn(w.watch).Timers.Load(); timers != nil {
		causes = append(causes, *timers)
	}
	if w.age >= slowAfter && len(causes) > 0 {
		w.slow(fmt.Sprintf("seed %d has been running for %v: %s", *w.seed, w.age, strings.Join(causes, "; ")))
		w.slow = nil
	}
}

// runningProgram returns the usage of the child process for which the run waits, or the zero value.
func (w *watchdog) runningProgram() usage.Process {
	children := host.WatchIn(w.watch).Children.Load()
	if children == nil {
		return usage.Process{}
	}
	return usage.Of(children.Running())
}

// mostResident is for native programs and C code. The Go runtime of a program ends it earlier, and knows what allocates.
const mostResident = 3 << 30

// giveUpForMemory returns nil if the turn of the program has just ended. It will have another.
func (w *watchdog) giveUpForMemory() error {
	program := w.interruptProgram()
	if program == "" {
		return nil
	}
	limit := "a program takes more than 3 GiB of memory. That is beyond a limit of Seedbed, and probably has no end: " + program
	return &StuckError{Seed: w.seed, Limit: limit, pool: w.pool}
}

func (w *watchdog) giveUp() *StuckError {
	stuck := &StuckError{Seed: w.seed, After: w.silent.real, Stacks: stacksOfRun(), Outside: !w.monitor.Running(), pool: w.pool}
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
