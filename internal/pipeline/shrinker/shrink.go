package shrinker

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A Shrink looks for the smallest run that violates the same property as a given
// one. It applies delta debugging (Zeller and Hildebrandt 2002) to the faults,
// the operations of clients and all other choices of the run. Since choices are
// keyed, removing one leaves the rest of the run in place.
type Shrink struct {
	Scenario   *scenarios.Scenario
	Workers    int            // concurrent runs; 0 means one per core. It matters only if the shrink ends early
	Runs       int            // max number of runs; 0 means [DefaultShrinkRuns]
	Ignore     *regexp.Regexp // failures that are not the wanted one: see [judge.Known]
	StuckAfter time.Duration  // as [executor.Executor.StuckAfter]

	// Process is as [executor.Executor.Process]. Without it, runs with machines are made on one core.
	Process func(context.Context) *exec.Cmd

	// CountChoices gives [Shrunk.Before] its number of choices, which takes another run. [Shrink.Run] always does.
	CountChoices bool

	// Slow, if not nil, is called with the failing run before it is shrunk, if it has machines, programs or a database.
	// Then the shrink may take a minute.
	Slow func(*scenarios.Result)

	// Progress, if not nil, is called for every smaller run that is found. Its result may lack the world.
	Progress func(*Shrunk)
}

// ErrNothing means that the run to shrink does not fail.
var ErrNothing = errors.New("there is nothing to shrink")

// DefaultShrinkRuns is the default limit of runs for one shrink. There are fewer if the runs are long.
const DefaultShrinkRuns = 30_000

// shrinkEvents limits the events of one shrink, so that it takes about a minute. With machines, whose events take
// different times, the minute itself is the limit.
const (
	shrinkEvents = 120_000_000
	shrinkTime   = time.Minute
)

// A Shrunk is the result of a shrink.
type Shrunk struct {
	Result  *scenarios.Result // smallest run found that violates the property
	Minimal bool              // no single fault, operation or choice can be removed; those that a client makes in a loop of its own never can
	Runs    int               // number of runs made
	Late    bool              // its time ran out before it was done
	Before  Size
	After   Size

	// Abandoned, if not nil, says why the result is the run as it was given, although a smaller one may have failed.
	// If it wraps a [executor.StuckError], this process can make no further run with machines.
	Abandoned error
}

var errNotConfirmed = errors.New("the run was not shrunk: a smaller run failed, and held when it was repeated, " +
	"so it depends on something outside of its world")

// If a run does not become small, shrinking starts again with other seeds. It
// does so at most restarts times, and tries restartSeeds seeds each time.
const (
	restarts     = 2
	restartSeeds = 64
)

// Run shrinks the run with the given configuration. It returns an error if that
// run is not possible or does not fail. When ctx ends, Run returns the smallest
// run found so far. If it has ended already, that is the given run.
func (s Shrink) Run(ctx context.Context, config scenarios.Config) (*Shrunk, error) {
	result, err := executor.Repeat(ctx, s.Scenario, config)
	if err != nil {
		return nil, err
	}
	s.CountChoices = true
	return s.From(ctx, result)
}

// From is like [Shrink.Run] for a run that has just been made. It does not repeat that run, which is the costliest of all.
func (s Shrink) From(ctx context.Context, given *scenarios.Result) (*Shrunk, error) {
	if given.Verdict != checkers.Violated {
		return nil, fmt.Errorf("%w: the run %s", ErrNothing, given.Verdict)
	}
	sh := s.newShrinker(ctx, given)
	if sh.machines || sh.programs || sh.database {
		if s.Slow != nil {
			s.Slow(given)
		}
		limited, stop := context.WithTimeout(ctx, shrinkTime)
		defer stop()
		sh.ctx = limited
	}

	sh.pool = s.executor().StartTrials(sh.ctx, given)
	if s.CountChoices {
		_, sh.shrunk.Before = sh.measure()
	}
	sh.findShorterBounds()
	sh.withShorterBound(sh.reseed)
	sh.withShorterBound(sh.finish)
	sh.pool.Close()
	late := errors.Is(sh.ctx.Err(), context.DeadlineExceeded)

	smallest := sh.confirmed(given)
	smallest.Late = late
	smallest.Result.Config.EventLimit = given.Config.EventLimit
	if smallest.Result.Config.Choices.Benign {
		smallest.Result.Config.Seed = given.Config.Seed // not used by the run; shows where it comes from
	}
	return &smallest, nil
}

func (s Shrink) executor() executor.Executor {
	return executor.Executor{Scenario: s.Scenario, Workers: s.Workers, StuckAfter: s.StuckAfter, Process: s.Process}
}

// newShrinker returns a shrinker whose best run is the given one.
func (s Shrink) newShrinker(ctx context.Context, given *scenarios.Result) *shrinker {
	if s.Runs == 0 {
		affordable := shrinkEvents / max(given.Counts.Events, 1)
		s.Runs = int(min(DefaultShrinkRuns, max(affordable, 100)))
	}
	want := given.Violations[0]
	start := given.Config
	start.Plan = append(faults.Plan{}, given.Plan...) // never nil: that would draw a plan
	start.LimitPlan, start.Monitor = false, nil
	if want.Checker != "event limit" {
		start.EventLimit = 4*given.Counts.Events + 100_000 // smaller runs are not longer
	}
	before := Size{Nodes: given.Servers, Faults: len(given.Plan), Operations: given.Operations}
	return &shrinker{
		Shrink: s, caller: ctx, ctx: ctx,
		want: want, start: start, servers: given.Values["nodes"], kinds: given.Injected,
		machines: given.World.HasMachines(), programs: executor.HasPrograms(given), database: executor.HasDatabase(given),
		failed: make(map[fingerprint]bool),
		state:  state{best: start, shrunk: Shrunk{Result: given, Runs: 1, Before: before}},
	}
}

// confirmed returns the smallest run, if it fails in this process with programs that have not run before. Otherwise
// it returns the given run.
func (sh *shrinker) confirmed(given *scenarios.Result) Shrunk {
	smallest := sh.shrunk
	if smallest.Result != given && sh.stuck() == nil {
		smallest.Result, _ = sh.executor().Confirm(context.WithoutCancel(sh.caller), smallest.Result)
	}
	why := errNotConfirmed
	if stuck := sh.stuck(); stuck != nil {
		why = fmt.Errorf("the run was not shrunk, because a smaller run does not end: %w", stuck)
	} else if smallest.Result == given || sh.reproduces(smallest.Result) {
		return smallest
	}
	return Shrunk{Result: given, Runs: smallest.Runs, Before: smallest.Before, After: smallest.Before, Abandoned: why}
}

// A shrinker is a shrink in progress.
type shrinker struct {
	Shrink
	caller  context.Context
	ctx     context.Context    // also ends with the time for the shrink
	want    checkers.Violation // every smaller run must have the same kind of violation
	start   scenarios.Config   // the run to shrink
	servers string             // its parameter "nodes"
	kinds   map[string]int     // how often each kind of fault occurs in it
	failed  map[fingerprint]bool
	pool    *executor.Pool
	events  uint64             // of all candidates so far
	bounds  []time.Duration    // see withShorterBound; the shortest is the last
	trail   []scenarios.Config // the best runs since the bound was shortened

	lastPlan struct { // of the last candidate
		faults.Plan
		fingerprint
	}

	machines, programs, database bool // the runs have them, and so even small ones are not cheap

	state
}

// finish makes a run that has been reseeded as small as it can.
func (sh *shrinker) finish() {
	sh.minimizeShortPlan()
	for n := range uint64(restarts) {
		if sh.shrunk.After.small() {
			break
		}
		smallest := sh.state
		if !sh.tryAnySeed(sh.start, 1+n*restartSeeds, (1+n)*restartSeeds) {
			continue
		}
		sh.reseed()
		sh.minimizeShortPlan()
		if sh.shrunk.After.less(smallest.shrunk.After) {
			continue
		}
		same := !smallest.shrunk.After.less(sh.shrunk.After)
		if sh.restore(smallest); same && sh.machines { // two seeds agree, and a third would be costly
			break
		}
	}
	if !sh.shrunk.Minimal {
		sh.minimize()
	}
	sh.resample()
	for sh.removeOperationsWithMessages() {
		sh.minimize()
	}
}

// A state is the smallest run found so far.
type state struct {
	best     scenarios.Config
	shrunk   Shrunk
	measured *measurement // nil until the best run has been measured
}

type measurement struct {
	choices []choice.Override
	size    Size
}

// restore returns to an earlier state, but keeps the number of runs.
func (sh *shrinker) restore(s state) {
	s.shrunk.Runs = sh.shrunk.Runs
	sh.state = s
}

// minimizeShortPlan minimizes the best run only if few faults are left. Otherwise another seed is likely to give a
// smaller run sooner.
func (sh *shrinker) minimizeShortPlan() {
	if len(sh.best.Plan) <= fewFaults {
		sh.minimize()
	}
}

// running reports whether there is time and budget left.
func (sh *shrinker) running() bool {
	return sh.ctx.Err() == nil && sh.shrunk.Runs < sh.Runs && sh.stuck() == nil
}

// measure repeats the best run, and returns its size and the choices with
// another than the benign answer. If there is no time left, it returns no choices.
func (sh *shrinker) measure() ([]choice.Override, Size) {
	if m := sh.measured; m != nil {
		return m.choices, m.size
	}
	config := sh.best
	config.Decisions = new(choice.Recorder)
	result, err := sh.run(sh.ctx, config)
	if err != nil { // only because the shrink has ended, since it has run before
		best := sh.shrunk.Result
		return nil, Size{Nodes: best.Servers, Faults: len(best.Plan), Operations: best.Operations, Choices: sh.shrunk.After.Choices}
	}
	choices := slices.CompactFunc(config.Decisions.Overrides(), func(a, b choice.Override) bool { return a.Key == b.Key })
	if sh.best.Choices.Benign {
		sh.best.Overrides = choices // drops overrides that the run does not use
		sh.shrunk.Result.Config.Overrides = choices
	}
	size := Size{Nodes: result.Servers, Faults: len(config.Plan), Operations: result.Operations, Choices: len(choices)}
	sh.measured = &measurement{choices, size}
	return choices, size
}
