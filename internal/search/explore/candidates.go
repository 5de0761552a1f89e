package explore

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/scenarios"
)

// try runs candidates, several at a time, until one reproduces the violation.
// That one, the first in order, becomes the best run. Candidates that failed to
// reproduce it before are skipped.
func (sh *shrinker) try(candidates []scenarios.Config) (index int, ok bool) {
	return sh.tryEach(len(candidates), func(i int) scenarios.Config { return candidates[i] }, sh.running)
}

// An attempt is the run of a candidate.
type attempt struct {
	index       int
	config      scenarios.Config
	fingerprint fingerprint
	done        bool
	result      *scenarios.Result // nil if the run is impossible or does not end
}

// tryEach is like try for n candidates that are made when they are needed, as long as more returns true.
//
// A runner that is free takes the next candidate, although an earlier one may yet succeed. The results count in the
// order of the candidates, so the number of runners changes neither the outcome nor what is left of the budget.
func (sh *shrinker) tryEach(n int, candidate func(int) scenarios.Config, more func() bool) (index int, ok bool) {
	var begun []*attempt // and not yet counted
	for next := 0; more(); {
		switch {
		case len(begun) > 0 && begun[0].done:
			if a := begun[0]; sh.count(a) {
				return a.index, true
			}
			begun = begun[1:]
		case next < n && sh.runners.idle() && !slices.ContainsFunc(begun, sh.succeeded):
			a := &attempt{index: next, config: candidate(next)}
			next++
			if a.fingerprint = sh.fingerprint(&a.config); !sh.failed[a.fingerprint] {
				begun = append(begun, a)
				sh.runners.begin(a)
			}
		case len(begun) == 0 && next == n:
			return 0, false
		default:
			sh.runners.await()
		}
	}
	return 0, false
}

// run makes a run in this process. Any goroutine may call it.
func (sh *shrinker) run(ctx context.Context, config scenarios.Config) (*scenarios.Result, error) {
	if err := cmp.Or(sh.stuck(), ctx.Err()); err != nil && sh.machines { // it might wait for another run
		return nil, err
	}
	return run(ctx, sh.Scenario, config, sh.StuckAfter)
}

// stuck returns the error of a run that does not end, if it keeps all further runs of the shrink from beginning.
func (sh *shrinker) stuck() error {
	if !sh.machines {
		return nil
	}
	return machine.Stuck()
}

// count adds a finished attempt to the shrink, and reports whether it has become the best run.
func (sh *shrinker) count(a *attempt) bool {
	if sh.failed[a.fingerprint] { // an equal candidate ran at the same time
		return false
	}
	if sh.shrunk.Runs++; a.result != nil {
		sh.events += a.result.Counts.Events
	}
	if !sh.succeeded(a) {
		sh.failed[a.fingerprint] = true
		return false
	}
	sh.best, sh.shrunk.Result, sh.measured = a.config, a.result, nil
	if len(sh.bounds) > 0 {
		sh.trail = append(sh.trail, a.config)
	}
	if sh.Progress != nil {
		sh.Progress(&sh.shrunk)
	}
	return true
}

func (sh *shrinker) succeeded(a *attempt) bool { return a.done && sh.reproduces(a.result) }

// keptExcess is how many percent of [checkers.Violation.Excess] a smaller run must have. Without such a limit, the
// smallest run is always one that barely misses an objective, and no longer shows why.
const keptExcess = 90

// reproduces reports whether a result has the wanted kind of violation.
func (sh *shrinker) reproduces(r *scenarios.Result) bool {
	return r != nil && r.Verdict == checkers.Violated && r.Violations[0].SameKind(&sh.want) &&
		!Known(sh.Ignore, r.Violations) && r.Violations[0].Excess*100 >= sh.want.Excess*keptExcess
}

// A fingerprint identifies a configuration by everything that shrinking changes.
type fingerprint [sha256.Size]byte

func (sh *shrinker) fingerprint(c *scenarios.Config) fingerprint {
	seed := c.Seed
	if c.Choices.Benign {
		seed = 0 // not used
	}
	// Most candidates share their plan with the one before, and encoding a long one costs a tenth of a run.
	if last := &sh.lastPlan; len(c.Plan) == 0 || len(c.Plan) != len(last.Plan) || &c.Plan[0] != &last.Plan[0] {
		last.Plan, last.fingerprint = c.Plan, hashOf(c.Plan)
	}
	return hashOf([]any{seed, c.Choices, c.Parameters, sh.lastPlan.fingerprint[:], c.Overrides})
}

func hashOf(v any) fingerprint {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // repro files have the same values
	}
	return sha256.Sum256(text)
}
