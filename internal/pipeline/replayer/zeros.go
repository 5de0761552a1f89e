package replayer

import (
	"context"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/steplist"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Up to version 4, a shrunk repro has the mode "zero", in which the code's own random numbers are 0 too. Such a run may fail
// only because its IDs or its timeouts are equal. This file tells those runs from real failures.

// notReal is the conclusion about a file whose own violation rests on its zeros. The bug that was found may still be there.
const notReal = "its own run fails only because all its random numbers are 0, and holds with others. " +
	"Earlier releases shrank failures so, and may have lost a real bug in this way: remove the file, and run its seed again"

// zerosCaveat goes with a failure that the controls could not refute, and that random numbers do not have.
const zerosCaveat = "In this file, the code's own random numbers are 0. If the failure needs equal IDs or timeouts, " +
	"it is not real: remove the file, and run its seed again."

func isZero(m choice.Mode) bool { return m == choice.Mode{Benign: true} }

// mayRestOnZeros reports whether no run with random numbers confirms a failure that its controls have not refuted.
func (r savedRun) mayRestOnZeros(ctx context.Context, how Options) bool {
	config := r.Config()
	for seed := range choice.Calm(controls) {
		config.Choices = seed.Mode()
		result, err := how.executor().Try(ctx, config)
		if err != nil || r.matches(result.Verdict, result.Violations) {
			return false
		}
	}
	return true
}

// withoutZeros returns the repro without what makes its replay fail only for the lack of random numbers, if anything does.
func (r savedRun) withoutZeros(ctx context.Context, how Options, replay *Replay) (_ savedRun, changed bool) {
	failed := replay.Result
	if !isZero(r.Choices) || failed.Verdict != checkers.Violated || !replay.drewOwn {
		return r, false
	}
	runs := how.executor()
	runs.Scenario = afterBuild(runs.Scenario, attachWorld)
	pool := runs.StartTrials(ctx, failed)
	defer pool.Close()

	sound := *r.Repro
	planFails := failed.Config.Steps == nil
	if planFails {
		if !restsOnZeros(pool, r.Config(), failed.Violations[0]) {
			return r, false
		}
		sound.Choices = choice.Calm(r.Seed).Mode()
	}
	// The list was made from that plan, and has kept its zeros.
	if planFails || listRestsOnZeros(pool, r.Config(), r.Listed) {
		sound.Listed = nil
		return savedRun{&sound}, true
	}
	return r, false
}

// controls is the number of runs with other numbers that must hold. Any of them may miss a real failure by chance.
const controls = 4

// restsOnZeros reports whether a run has its violation only because random numbers are 0. Fresh numbers would change its
// timing, and lose most real failures. So a control has other numbers only where they can be IDs, and, if the violation is
// one of liveness, in its second half, when the faults have done their harm.
// The scenario of the pool must call [attachWorld].
func restsOnZeros(pool *executor.Pool, config scenarios.Config, violation checkers.Violation) bool {
	if !isZero(config.Choices) {
		return false
	}
	overrides := config.Overrides
	config.Overrides, config.Record = nil, false // the source has them, so that the world gets it unwrapped
	run := func(control int, from time.Duration) (checkers.Verdict, *sim.World) {
		source := newControlSource(control, overrides, from)
		config.Source = source
		return verdictOf(pool.RunOne(config)), source.world
	}

	from := sim.MaxTime
	if violation.Checker == "liveness" {
		verdict, stalled := run(asSaved, from) // for its length, which an outcome lacks
		if stalled == nil || verdict != checkers.Violated {
			return false
		}
		from = stalled.Now() / 2
	}
	for control := range controls {
		verdict, _ := run(control, from)
		if verdict != checkers.Holds {
			return false
		}
	}
	return true
}

// listRestsOnZeros is [restsOnZeros] for a list of steps, whose numbers may also repeat each other. A list says itself when
// its timers fire, so each control draws anew all numbers that more than one step has.
func listRestsOnZeros(pool *executor.Pool, config scenarios.Config, listed *store.ListedRun) bool {
	config = listed.ApplyTo(config)
	overrides := config.Overrides
	for control := range controls {
		config.Steps = &steplist.List{Steps: withDistinctDraws(listed.List, choice.Seed(control))}
		config.Source, config.Overrides = newControlSource(control, overrides, sim.MaxTime), nil
		if verdictOf(pool.RunOne(config)) != checkers.Holds {
			return false
		}
	}
	return true
}

// withDistinctDraws returns a list in which no two random numbers are equal, as far as their ranges allow.
func withDistinctDraws(list []steplist.Step, seed choice.Seed) []steplist.Step {
	const small = 1 << 16 // in nanoseconds it hardly changes a duration
	nudges := choice.NewStream(seed, "renewal", "distinct draws")
	seen := make(map[uint64]bool)
	list = slices.Clone(list)
	for i := range list {
		list[i].Draws = slices.Clone(list[i].Draws)
		for j := range list[i].Draws {
			draw := &list[i].Draws[j]
			if draw.Domain != ofRandom {
				continue
			}
			repeated := seen[draw.Value]
			seen[draw.Value] = true
			if repeated {
				draw.Value ^= nudges.N(small)
			}
		}
	}
	return list
}

func verdictOf(o *executor.Outcome) checkers.Verdict {
	if o == nil || o.Err != nil {
		return checkers.Unknown
	}
	return o.Verdict
}
