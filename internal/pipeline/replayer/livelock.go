package replayer

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// lacksOnlyRandomness reports whether a run near a shrunk one violates liveness only because all its random numbers are
// 0. Two candidates of a correct Raft then draw the same timeouts for ever, which real ones don't. The control is the
// same run with random numbers in its second half, when the faults have done their harm.
// The scenario of the pool must call [attachWorld].
func (s *search) lacksOnlyRandomness(pool *executor.Pool, config scenarios.Config) bool {
	if s.Violation.Checker != "liveness" || !config.Choices.Benign {
		return false
	}
	overrides := config.Overrides
	config.Overrides = nil // the source has them, so that the world gets it unwrapped
	runWithRandomness := func(from time.Duration) (*executor.Outcome, *sim.World) {
		source := &lateRandomness{early: choice.WithOverrides(choice.Zero{}, overrides), from: from}
		config.Source = source
		outcome := pool.RunOne(config)
		if outcome == nil || outcome.Err != nil {
			return nil, nil
		}
		return outcome, source.world
	}
	stalled, world := runWithRandomness(sim.MaxTime) // for its length, which an outcome lacks
	if world == nil || stalled.Verdict != checkers.Violated {
		return false
	}
	control, _ := runWithRandomness(world.Now() / 2)
	return control != nil && control.Verdict == checkers.Holds
}

// A lateRandomness replaces the random numbers that nodes and clients draw after some time. Its answers don't depend on
// the key alone, so its run must not be saved.
type lateRandomness struct {
	early choice.Source
	from  time.Duration
	world *sim.World // nil while it is being built
}

// attachWorld gives a [lateRandomness] the clock of its run.
func attachWorld(w *sim.World, _ *scenarios.Setup) {
	if source, ok := w.Choices().(*lateRandomness); ok {
		source.world = w
	}
}

// Choose implements [choice.Source].
func (r *lateRandomness) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if topic.Domain != ofRandom || r.world == nil || r.world.Now() < r.from {
		return r.early.Choose(topic, index, n)
	}
	return choice.Seed(1).Choose(topic, index, n)
}
