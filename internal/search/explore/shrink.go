package explore

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"sync"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/guest/child"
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
	Workers    int            // concurrent runs; 0 means one per core. The result does not depend on it
	Runs       int            // max number of runs; 0 means [DefaultShrinkRuns]
	Ignore     *regexp.Regexp // failures that are not the wanted one, as [Hunt.Ignore]
	StuckAfter time.Duration  // real time without an event after which a run is abandoned; 0 means [DefaultStuckAfter]

	// Progress, if not nil, is called for every smaller run that is found.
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
}

// A Size is the size of a run for a person who wants to understand it.
type Size struct {
	Nodes      int `json:"nodes"`      // servers
	Faults     int `json:"faults"`     // entries of the plan
	Operations int `json:"operations"` // of clients
	Choices    int `json:"choices"`    // choices with another than the benign answer
}

// String returns the size as text, such as "3 nodes, 1 fault, 2 operations, 5
// choices".
func (s Size) String() string {
	return prose.Count(s.Nodes, "node") + ", " + prose.Count(s.Faults, "fault") + ", " + prose.Count(s.Operations,
		"operation") + ", " + prose.Count(s.Choices, "choice")
}

// Limits up to which a person understands a run quickly.
const (
	fewFaults     = 3
	fewOperations = 12
)

func (s Size) small() bool { return s.Faults <= fewFaults && s.Operations <= fewOperations }

// less compares the effort to understand a run. A fault counts as much as four
// operations.
func (s Size) less(other Size) bool {
	const fault = fewOperations / fewFaults
	return fault*s.Faults+s.Operations < fault*other.Faults+other.Operations
}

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
	result, err := Repeat(ctx, s.Scenario, config)
	if err != nil {
		return nil, err
	}
	if result.Verdict != checkers.Violated {
		return nil, fmt.Errorf("%w: the run %s", ErrNothing, result.Verdict)
	}
	if result.World.HasMachines() || hasPrograms(result) {
		var stop context.CancelFunc
		ctx, stop = context.WithTimeout(ctx, shrinkTime)
		defer stop()
	}
	if s.Workers == 0 {
		s.Workers = runtime.GOMAXPROCS(0)
	}
	if s.StuckAfter == 0 {
		s.StuckAfter = DefaultStuckAfter
	}
	if s.Runs == 0 {
		s.Runs = int(min(DefaultShrinkRuns, max(shrinkEvents/max(result.Counts.Events, 1), 100)))
	}
	config.Plan, config.LimitPlan = append(faults.Plan{}, result.Plan...), false // never nil: that would draw a plan
	config.Choices = result.Config.Choices                                       // which the profile may have chosen
	sh := &shrinker{Shrink: s, ctx: unconfirmed(ctx), want: result.Violations[0], failed: make(map[fingerprint]bool)}
	sh.best, sh.shrunk = config, Shrunk{Result: result, Runs: 1}
	if sh.want.Checker != "event limit" {
		sh.best.EventLimit = 4*result.Counts.Events + 100_000 // smaller runs are not longer
	}
	sh.start, sh.servers = sh.best, result.Values["nodes"]
	_, sh.shrunk.Before = sh.measure()
	sh.reduce()
	for n := range uint64(restarts) {
		if sh.shrunk.After.small() {
			break
		}
		smallest := sh.state
		sh.best = sh.start
		if sh.tryAnySeed(sh.start, 1+n*restartSeeds, (1+n)*restartSeeds) {
			sh.reduce()
		}
		if !sh.shrunk.After.less(smallest.shrunk.After) {
			sh.restore(smallest)
		}
	}
	if !sh.shrunk.Minimal {
		sh.minimize()
	}
	sh.resample()
	for sh.removeOperationsWithMessages() {
		sh.minimize()
	}
	smallest, late := sh.shrunk, errors.Is(ctx.Err(), context.DeadlineExceeded)
	if smallest.Result != result && child.Of(smallest.Result.World.Context()).Reused() {
		again, err := Run(context.WithoutCancel(ctx), s.Scenario, smallest.Result.Config) // which confirms a failure
		if err != nil || again.Verdict != checkers.Violated {
			smallest = Shrunk{Result: result, Runs: smallest.Runs, Before: smallest.Before, After: smallest.Before}
		}
	}
	smallest.Late = late
	smallest.Result.Config.EventLimit = config.EventLimit
	if smallest.Result.Config.Choices.Benign {
		smallest.Result.Config.Seed = config.Seed // not used by the run; shows where it comes from
	}
	return &smallest, nil
}

// A shrinker is a shrink in progress.
type shrinker struct {
	Shrink
	ctx     context.Context
	want    checkers.Violation // every smaller run must have the same kind of violation
	start   scenarios.Config   // the run to shrink
	servers string             // its parameter "nodes"
	failed  map[fingerprint]bool
	state
}

// A state is the smallest run found so far.
type state struct {
	best   scenarios.Config
	shrunk Shrunk
}

// restore returns to an earlier state, but keeps the number of runs.
func (sh *shrinker) restore(s state) {
	s.shrunk.Runs = sh.shrunk.Runs
	sh.state = s
}

// reduce makes the best run smaller. It minimizes the run only if few faults are
// left; otherwise another seed is likely to give a smaller run sooner.
func (sh *shrinker) reduce() {
	sh.shrunk.Minimal = false
	sh.reseed()
	if len(sh.best.Plan) <= fewFaults {
		sh.minimize()
	}
}

// running reports whether there is time and budget left.
func (sh *shrinker) running() bool { return sh.ctx.Err() == nil && sh.shrunk.Runs < sh.Runs }

// measure repeats the best run, and returns its size and the choices with
// another than the benign answer. If there is no time left, it returns no choices.
func (sh *shrinker) measure() ([]choice.Override, Size) {
	config := sh.best
	config.Decisions = new(choice.Recorder)
	result, err := sh.Scenario.Run(sh.ctx, config)
	if err != nil { // only because ctx has ended, since it has run before
		best := sh.shrunk.Result
		return nil, Size{Nodes: best.Servers, Faults: len(best.Plan), Operations: best.Operations, Choices: sh.shrunk.After.Choices}
	}
	choices := slices.CompactFunc(config.Decisions.Overrides(), func(a, b choice.Override) bool { return a.Key == b.Key })
	if sh.best.Choices.Benign {
		sh.best.Overrides = choices // drops overrides that the run does not use
		sh.shrunk.Result.Config.Overrides = choices
	}
	return choices, Size{Nodes: result.Servers, Faults: len(config.Plan), Operations: result.Operations, Choices: len(choices)}
}

// try runs candidates, several at a time, until one reproduces the violation.
// That one, the first in order, becomes the best run. Candidates that failed to
// reproduce it before are skipped.
func (sh *shrinker) try(candidates []scenarios.Config) (index int, ok bool) {
	if !sh.running() {
		return 0, false
	}
	var untried []int // indexes of candidates
	fingerprints := make([]fingerprint, len(candidates))
	for i := range candidates {
		if fingerprints[i] = fingerprintOf(&candidates[i]); !sh.failed[fingerprints[i]] {
			untried = append(untried, i)
		}
	}
	for len(untried) > 0 && sh.running() {
		batch := untried[:min(sh.Workers, sh.Runs-sh.shrunk.Runs, len(untried))]
		results := make([]*scenarios.Result, len(batch))
		var running sync.WaitGroup
		for i, candidate := range batch {
			running.Go(func() { results[i] = sh.reproduces(candidates[candidate]) })
		}
		running.Wait()
		for i, result := range results {
			if sh.failed[fingerprints[batch[i]]] {
				continue // duplicate within the batch
			}
			sh.shrunk.Runs++ // as a single worker would count, so that the budget does not depend on workers
			if result != nil {
				sh.best, sh.shrunk.Result = candidates[batch[i]], result
				if sh.Progress != nil {
					sh.Progress(&sh.shrunk)
				}
				return batch[i], true
			}
			sh.failed[fingerprints[batch[i]]] = true
		}
		untried = untried[len(batch):]
	}
	return 0, false
}

// A fingerprint identifies a configuration by everything that shrinking changes.
type fingerprint [sha256.Size]byte

func fingerprintOf(c *scenarios.Config) fingerprint {
	seed := c.Seed
	if c.Choices.Benign {
		seed = 0 // not used
	}
	text, err := json.Marshal([]any{seed, c.Choices, c.Parameters, c.Plan, c.Overrides})
	if err != nil {
		panic(err) // repro files have the same values
	}
	return sha256.Sum256(text)
}

// keptExcess is how many percent of [checkers.Violation.Excess] a smaller run must have. Without such a limit, the
// smallest run is always one that barely misses an objective, and no longer shows why.
const keptExcess = 90

// reproduces runs a candidate and returns its result if it has the wanted kind
// of violation, otherwise nil.
func (sh *shrinker) reproduces(config scenarios.Config) *scenarios.Result {
	result, err := run(sh.ctx, sh.Scenario, config, sh.StuckAfter)
	switch {
	case err != nil, result.Verdict != checkers.Violated: // err: the plan does not fit the parameters, for example
		return nil
	case !result.Violations[0].SameKind(&sh.want), Known(sh.Ignore, result.Violations):
		return nil
	case result.Violations[0].Excess*100 < sh.want.Excess*keptExcess:
		return nil
	}
	return result
}
