package shrinker

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
)

// try runs candidates, several at a time, until one reproduces the violation.
// That one, the first in order, becomes the best run. Candidates that failed to
// reproduce it before are skipped.
func (sh *shrinker) try(candidates []runner.Config) (index int, ok bool) {
	return sh.tryEach(len(candidates), func(i int) runner.Config { return candidates[i] }, sh.running)
}

// tryOne is try for one candidate.
func (sh *shrinker) tryOne(candidate runner.Config) bool {
	_, ok := sh.try([]runner.Config{candidate})
	return ok
}

// tryEntries is try for the best run with each of some replacements for one entry of its plan.
func (sh *shrinker) tryEntries(i int, replacements []faults.Entry) bool {
	replaced := func(n int) runner.Config {
		config := sh.best
		config.Plan = slices.Clone(config.Plan)
		config.Plan[i] = replacements[n]
		return config
	}
	_, ok := sh.tryEach(len(replacements), replaced, sh.running)
	return ok
}

// tryRandom is tryEach for candidates with other seeds or times, most of which hold. A run of nodes is given up when it has
// become much longer than the best run, since its story would be longer too.
func (sh *shrinker) tryRandom(n int, candidate func(int) runner.Config, more func() bool) (index int, ok bool) {
	if sh.costly() || checkname.Is(sh.want.Checker, checkname.EventLimit) {
		return sh.tryEach(n, candidate, more)
	}
	const slack = 20 // events, so that a run of next to none can be replaced too
	limit := sh.shrunk.Result.Counts.Events*3/2 + slack
	limited := func(i int) runner.Config {
		config := candidate(i)
		config.EventLimit = min(config.EventLimit, limit)
		return config
	}
	return sh.tryEach(n, limited, more)
}

// tryRandomSeeds is tryRandom for a configuration with its own seed and the next ones.
func (sh *shrinker) tryRandomSeeds(config runner.Config, n int) bool {
	reseeded := func(i int) runner.Config {
		other := config
		other.Seed += uint64(i)
		return other
	}
	_, ok := sh.tryRandom(n, reseeded, sh.running)
	return ok
}

// An attempt is a candidate that has been given to the pool.
type attempt struct {
	index       int
	fingerprint fingerprint
}

// tryEach is like try for n candidates that are made when they are needed, as long as more returns true.
//
// A worker that is free takes the next candidate, although an earlier one may yet succeed. The outcomes count in the
// order of the candidates, so the number of workers changes neither the result nor what is left of the budget.
func (sh *shrinker) tryEach(n int, candidate func(int) runner.Config, more func() bool) (index int, ok bool) {
	var pending []attempt // whose outcomes are still to come, in that order
	untried := func(yield func(runner.Config) bool) {
		for i := 0; i < n && more(); i++ {
			config := candidate(i)
			a := attempt{i, sh.fingerprint(&config)}
			if sh.failed[a.fingerprint] {
				continue
			}
			pending = append(pending, a)
			if !yield(config) {
				return
			}
		}
	}
	for o := range sh.pool.Run(untried, sh.succeeded) {
		a := pending[0]
		pending = pending[1:]
		best := sh.count(a, o)
		if best {
			return a.index, true
		}
		if !more() {
			break
		}
	}
	return 0, false
}

// run makes a run in this process, for a step that needs more of it than an outcome has.
func (sh *shrinker) run(ctx context.Context, config runner.Config) (*runner.Result, error) {
	if err := cmp.Or(sh.stuck(), ctx.Err()); err != nil && sh.machines { // it might wait for another run
		return nil, err
	}
	return sh.executor().Try(ctx, config)
}

// stuck returns the error of a run that does not end, if it keeps all further runs of the shrink from beginning.
func (sh *shrinker) stuck() error {
	if !sh.machines {
		return nil
	}
	return executor.Blocked()
}

// count adds the outcome of an attempt to the shrink, and reports whether it has become the best run.
func (sh *shrinker) count(a attempt, o *executor.Outcome) bool {
	if sh.failed[a.fingerprint] { // an equal candidate ran at the same time
		return false
	}
	sh.shrunk.Runs++
	sh.work += o.Work
	sh.Display.Update(sh.status)
	if o.Verdict == checkers.Holds {
		sh.passingWork = cmp.Or(sh.passingWork, o.Work)
	}
	if !sh.succeeded(o) {
		sh.failed[a.fingerprint] = true
		return false
	}
	sh.best, sh.shrunk.Result, sh.measured = o.Config, o.Result(), nil
	sh.best.EventLimit, sh.shrunk.Result.Config.EventLimit = sh.start.EventLimit, sh.start.EventLimit // see tryRandom
	sh.gained.runs, sh.gained.work = sh.shrunk.Runs, sh.work
	sh.keep()
	if len(sh.bounds) > 0 {
		sh.trail = append(sh.trail, sh.best)
	}
	if sh.Progress != nil {
		sh.Progress(&sh.shrunk)
	}
	return true
}

// status has the size of the smallest run, since the best one may be a step back.
func (sh *shrinker) status() progress.Status {
	size := sizeOf(sh.smallest.shrunk.Result)
	return progress.Textf("shrinking: %s, %s and %s left", prose.LargeCount(sh.shrunk.Runs, "run"),
		prose.LargeCount(size.Faults, "fault"), prose.LargeCount(size.Operations, "operation"))
}

func (sh *shrinker) succeeded(o *executor.Outcome) bool {
	if o.Unfair && !sh.unfair { // its failure would remain after a fix
		return false
	}
	return o.Verdict == checkers.Violated && sh.reproduces(o.Result())
}

// keptExcess is how many percent of [checkers.Violation.Excess] a smaller run must have. Without such a limit, the
// smallest run is always one that barely misses an objective, and no longer shows why.
const keptExcess = 90

// reproduces reports whether a result has the wanted kind of violation.
func (sh *shrinker) reproduces(r *runner.Result) bool {
	if r == nil || r.Verdict != checkers.Violated {
		return false
	}
	got := &r.Violations[0]
	isPanic := checkname.Is(sh.want.Checker, checkname.Panic) // one with another message is another bug
	if (sh.KeepSymptom || isPanic) && SymptomOf(got) != SymptomOf(&sh.want) {
		return false
	}
	return got.SameKind(&sh.want) && !judge.Known(sh.Ignore, r.Violations) && got.Excess*100 >= sh.want.Excess*keptExcess
}

// A fingerprint identifies a configuration by everything that shrinking changes.
type fingerprint [sha256.Size]byte

func (sh *shrinker) fingerprint(c *runner.Config) fingerprint {
	seed := c.Seed
	if c.Choices.Benign {
		seed = 0 // not used
	}
	// Most candidates share their plan with the one before, and encoding a long one costs a tenth of a run.
	if last := &sh.lastPlan; len(c.Plan) == 0 || len(c.Plan) != len(last.Plan) || &c.Plan[0] != &last.Plan[0] {
		last.Plan, last.fingerprint = c.Plan, hashOf(c.Plan)
	}
	return hashOf([]any{seed, c.Choices, c.Parameters, sh.lastPlan.fingerprint[:], c.Overrides, c.EventLimit})
}

func hashOf(v any) fingerprint {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // repro files have the same values
	}
	return sha256.Sum256(text)
}
