package runner

import (
	"context"
	"runtime"

	"seedbed.example/internal/plugin/ability"
)

// The trace of a system that runs away would take gigabytes, and nobody reads more than its beginning.

// runBounded is [Scenario.runOnce], but the trace of a run that runs away ends soon after the onset. The result still has
// the violation and the hash of the whole run.
func (s *Scenario) runBounded(ctx context.Context, a attempt) (*Result, error) {
	c := &a.config
	isWatched := s.driver != nil || c.Decisions != nil || c.Source != nil || a.around.Script != nil || a.around.BreakAt != 0
	if !c.Record || c.LowLimits || isWatched { // who watches a run must not see it twice
		return s.runAndCollect(ctx, a)
	}

	// Nearly all runs stay far below the limits, and are made only once.
	cautious := a
	cautious.config.LowLimits = true
	result, err := s.runOnce(ctx, cautious)
	if err != nil {
		return nil, err
	}
	if result.World.Runaway() == nil {
		result.Config.LowLimits = false
		return result, nil
	}

	whole, err := s.runAndCollect(ctx, a.unread())
	if err != nil {
		return nil, err
	}
	a.runaway = whole.World.Runaway()
	result, err = s.runOnce(ctx, a)
	if err != nil || a.runaway == nil {
		return result, err
	}
	result.Verdict, result.Violations, result.Hash = whole.Verdict, whole.Violations, whole.Hash
	result.Counts, result.Simulated = whole.Counts, whole.Simulated
	return result, nil
}

// runAndCollect is [Scenario.runOnce]. A search collects garbage rarely, so the next run would add to that of a runaway.
func (s *Scenario) runAndCollect(ctx context.Context, a attempt) (*Result, error) {
	result, err := s.runOnce(ctx, a)
	if err != nil {
		return nil, err
	}
	if runaway := result.World.Runaway(); runaway != nil && !runaway.Long && !a.config.LowLimits {
		runtime.GC()
	}
	return result, nil
}

// setLimits gives a world that has been built the limits of its configuration. Real code keeps the usual ones, since its
// runs cost too much to be made several times.
func (r *run) setLimits() {
	switch {
	case r.runaway != nil:
		r.world.CutShort(r.runaway)
	case r.config.LowLimits && !ability.Any(r.world, ability.RunThreads):
		r.world.LowerLimits()
	}
}
