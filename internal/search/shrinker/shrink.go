package shrinker

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// A Shrink looks for the smallest run that violates the same property as a given
// one. It applies delta debugging (Zeller and Hildebrandt 2002) to the faults,
// the operations of clients and all other choices of the run. Since choices are
// keyed, removing one leaves the rest of the run in place.
type Shrink struct {
	Scenario   *runner.Scenario
	Workers    int            // concurrent runs; 0 means one per core. It matters only if the shrink ends early
	Runs       int            // max number of runs; 0 means a default for runs of this cost and length
	Haste      int            // divides that default, for one of many failures
	Ignore     *regexp.Regexp // failures that are not the wanted one: see [judge.Known]
	StuckAfter time.Duration  // as [executor.Executor.StuckAfter]

	// Search is how many runs the search has that has found the failure, or 0 if that is not known. The shrink of a service
	// keeps in proportion to it.
	Search uint64

	// Patient is for a shrink that somebody has asked for, of a run that a search has shrunk already. It gets several
	// times the default budget, and does not give up early.
	Patient bool

	// Searched is how many of those runs it had made by then.
	Searched uint64

	// Process is as [executor.Executor.Process]. Without it, runs with machines are made on one core.
	Process func(context.Context) *exec.Cmd

	// KeepSymptom accepts only runs with the [Symptom] of the given one. Otherwise the result may show a simpler bug that
	// violates the same property, which is of no use if that one is known already.
	KeepSymptom bool

	// PlanOnly leaves out the last part of a shrink: see [Shrink.List].
	PlanOnly bool

	// CountChoices gives [Shrunk.Before] its number of choices, which takes another run. [Shrink.Run] always does.
	CountChoices bool

	// Announce, if not nil, is called with the failing run before it is shrunk, which may take long.
	Announce func(*runner.Result)

	// Display, if not nil, shows how far the shrink has come, also while it finds nothing smaller.
	Display *progress.Display

	// Progress, if not nil, is called for every smaller run that is found. Its result may lack the world.
	Progress func(*Shrunk)

	// Smaller, if not nil, is called with each run that has fewer faults and operations than all before it, and is fit
	// to be saved. It may lack the world too. Of the runs of a service it gets only some: see offer.
	Smaller func(*runner.Result)
}

// ErrNothing means that the run to shrink does not fail.
var ErrNothing = errors.New("there is nothing to shrink")

// A Shrunk is the result of a shrink.
type Shrunk struct {
	Result  *runner.Result // smallest run found that violates the property
	Minimal bool           // no single fault, operation or choice can be removed; those that a client makes in a loop of its own never can
	Runs    int            // number of runs made
	Late    bool           // its context ended before it was done
	Spent   bool           // its budget was used up before that
	Before  Size
	After   Size

	// Abandoned, if not nil, says why the result is the run as it was given, although a smaller one may have failed.
	// If it wraps a [executor.StuckError], this process can make no further run with machines.
	Abandoned error
}

var errNotConfirmed = errors.New("the run was not shrunk: a smaller run failed, and held when it was repeated, " +
	"so it depends on something outside of its world")

// Run shrinks the run with the given configuration. It returns an error if that
// run is not possible or does not fail. When ctx ends, Run returns the smallest
// run found so far. If it has ended already, that is the given run.
func (s Shrink) Run(ctx context.Context, config runner.Config) (*Shrunk, error) {
	result, err := executor.Repeat(ctx, s.Scenario, config)
	if err != nil {
		return nil, err
	}
	s.CountChoices = true
	return s.From(ctx, result)
}

// From is like [Shrink.Run] for a run that has just been made. It does not repeat that run, which is the costliest of all.
func (s Shrink) From(ctx context.Context, given *runner.Result) (*Shrunk, error) {
	if given.Verdict != checkers.Violated {
		return nil, fmt.Errorf("%w: the run %s", ErrNothing, given.Verdict)
	}
	given.Config.LookFor(&given.Violations[0])
	if s.Announce != nil {
		s.Announce(given)
	}
	if given.Config.Steps != nil {
		return s.fromList(ctx, given), nil
	}
	sh := s.newShrinker(ctx, given)

	var smallest Shrunk
	switch {
	case given.World.Runaway() != nil:
		smallest = sh.shrinkRunaway(given)
	case sh.service:
		smallest = sh.shrinkService(given)
	default:
		sh.shrinkPlan(given, sh.reduceWithShorterBounds)
		smallest = sh.confirmed(given)
	}
	listed := explain.WithoutPacing(smallest.Result.Plan) // the entries that a report calls faults
	smallest.After.Faults, smallest.After.Operations = len(listed), smallest.Result.Operations
	smallest.After.Nodes = smallest.Result.Servers
	smallest.Late = sh.late
	smallest.Spent = sh.spent() && !(smallest.Minimal && sh.isolated)
	smallest.Result.Config.EventLimit = given.Config.EventLimit
	if smallest.Result.Config.Choices.Benign {
		smallest.Result.Config.Seed = given.Config.Seed // not used by the run; shows where it comes from
	}
	if !s.PlanOnly && smallest.Abandoned == nil {
		s.List(ctx, smallest.Result)
	}
	return &smallest, nil
}

// shrinkPlan gives a run a plan of plain faults, and calls reduce. The best run is then the smallest that is fit to be saved.
func (sh *shrinker) shrinkPlan(from *runner.Result, reduce func()) {
	sh.pool = sh.executor().StartTrials(sh.ctx, from)
	if sh.CountChoices && sh.shrunk.Before.Choices == 0 {
		_, sh.shrunk.Before = sh.measure()
	}
	sh.replaceZeros()
	sh.cutPlan(explain.ViolatedAt(from) - from.Origin())
	if reacts(from.Plan) {
		sh.shrunk.Before.Faults = len(from.PlainPlan())
		sh.replaceReactions()
	}
	reduce()
	sh.pool.Close()
	sh.late = sh.ctx.Err() != nil

	steppedBack := !sh.running() && sizeOf(sh.smallest.shrunk.Result).less(sizeOf(sh.shrunk.Result))
	if steppedBack || !sh.isFitToSave(&sh.best) {
		before := sh.shrunk.Before
		sh.restore(sh.smallest)
		sh.shrunk.Before = before
	}
}

func (s Shrink) executor() executor.Executor {
	return executor.Executor{Scenario: s.Scenario, Workers: s.Workers, StuckAfter: s.StuckAfter, Process: s.Process}
}

// executor returns that of the candidates.
func (sh *shrinker) executor() executor.Executor {
	runs := sh.Shrink.executor()
	runs.Hasty = sh.hasty
	return runs
}

// newShrinker returns a shrinker whose best run is the given one.
func (s Shrink) newShrinker(ctx context.Context, given *runner.Result) *shrinker {
	want := given.Violations[0]
	start := given.Config
	start.Plan = append(faults.Plan{}, given.Plan...) // never nil: that would draw a plan
	start.LimitPlan, start.Monitor = false, nil
	if !checkname.Is(want.Checker, checkname.EventLimit) {
		start.EventLimit = 4*given.Counts.Events + 100_000 // smaller runs are not longer
	}
	details := given
	sh := &shrinker{
		Shrink: s, ctx: ctx, stated: details.Stated(), claims: details.Claims(), clients: clientNames(given),
		want: want, start: start, servers: given.Values["nodes"], kinds: given.Injected,
		machines: given.Inventory().Machines, programs: len(given.Inventory().Programs) > 0, database: given.Inventory().Postgres != "",
		unfair:  !details.Allowance().Expects(given.Plan),
		service: details.IsService(), hasty: details.IsService(), skipsWaits: details.IsReadyMade(),
		failed: make(map[fingerprint]bool),
		state:  state{best: start, shrunk: Shrunk{Result: given, Runs: 1, Before: sizeOf(given)}},
	}
	sh.longStall = !sh.costly() && isLongStall(given)
	sh.budget, sh.smallest = sh.newBudget(), sh.state
	sh.offered = sizeOf(given)
	return sh
}

// confirmed returns the smallest run, if it fails in this process with programs that have not run before. Otherwise
// it returns the given run.
func (sh *shrinker) confirmed(given *runner.Result) Shrunk {
	smallest := sh.shrunk
	if smallest.Result != given && sh.stuck() == nil {
		smallest.Result, _ = sh.executor().Confirm(context.WithoutCancel(sh.ctx), smallest.Result)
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
	ctx     context.Context
	budget  budget
	want    checkers.Violation // every smaller run must have the same kind of violation
	start   runner.Config      // the run to shrink
	servers string             // its parameter "nodes"
	kinds   map[string]int     // how often each kind of fault occurs in it
	stated  []string           // the parameters that must keep their values: see stated.go
	claims  claims.Claims      // of its system
	clients []string           // the names of its clients
	failed  map[fingerprint]bool
	pool    *executor.Pool
	work    uint64          // of all candidates so far
	bounds  []time.Duration // see withShorterBound; the shortest is the last
	trail   []runner.Config // the best runs since the bound was shortened

	passingWork uint64 // of the first candidate that has held, or 0

	gained struct { // the runs and the work so far, when a candidate has last become the best run
		runs int
		work uint64
	}

	lastPlan struct { // of the last candidate
		faults.Plan
		fingerprint
	}

	machines, programs, database bool // the runs have them, and so even small ones are not cheap
	longStall                    bool // see [isLongStall]

	service    bool            // see shrinkService
	hasty      bool            // see [executor.Executor.Hasty]
	skipsWaits bool            // hasty candidates don't wait for the whole bound
	hastyTrail []runner.Config // the smallest runs so far that were made in haste, the latest last
	offered    Size            // of the last of those that offer has repeated, or else of the run to shrink
	late       bool            // see [Shrunk.Late]

	unfair bool // the run to shrink is, as one with a plan of the user may be: see [executor.Outcome.Unfair]

	isolated bool // the last step, isolateEffects, was completed

	state
	smallest state // see keep
}

// costly reports whether the runs have real code.
func (sh *shrinker) costly() bool { return sh.machines || sh.programs || sh.database }

// endsInList reports whether a list of steps will be made of the result. That does much of the work of random runs.
func (sh *shrinker) endsInList() bool { return !sh.costly() && !sh.PlanOnly }

// finish makes a run that has been reseeded as small as it can.
func (sh *shrinker) finish() {
	sh.minimize()
	if sh.maySample() && !sh.longStall {
		sh.resample()
	}
	sh.isolateEffects()
}

// maySample reports whether random small runs are worth their cost. The list of one of many failures shows its group, and a
// random run might have another bug.
func (sh *shrinker) maySample() bool { return !sh.endsInList() || sh.Haste <= 1 }

// isolateEffects replaces faults with many effects by those that matter. With fewer operations they have fewer.
func (sh *shrinker) isolateEffects() {
	sh.followCounts()
	if sh.splitFaults() {
		sh.minimize()
		sh.followCounts()
	}
	sh.isolated = sh.running()
}

// A state is the run that the search goes on from.
type state struct {
	best     runner.Config
	shrunk   Shrunk
	measured *measurement // nil until the best run has been measured
}

// restore returns to an earlier state, but keeps the number of runs.
func (sh *shrinker) restore(s state) {
	s.shrunk.Runs = sh.shrunk.Runs
	sh.state = s
}
