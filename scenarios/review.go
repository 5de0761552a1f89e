package scenarios

import (
	"context"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/sim/faults"
)

// A review lets a ready workload test its own violation with further runs. It returns the result that counts.
type review = func(failed *Result, again rerun) (*Result, error)

// A rerun makes the failed run again with a [surroundings.Run.Brief].
type rerun = func(brief any, how friend.Rerun) (*Result, error)

// AskReview has the violation reviewed that the client is about to report.
func (c friendClient) AskReview(r review) { c.workload.run.review = r }

// reviewed returns the result that counts for a confirmed one.
func (s *Scenario) reviewed(ctx context.Context, config Config, around surroundings.Run, result *Result) (*Result, error) {
	r, ok := runOf(result.World)
	if !ok || r.review == nil || result.Verdict != checkers.Violated {
		return result, nil
	}
	if !around.Purpose.ReviewsFailure() || around.Processes.DebugStart > 0 { // nobody asks for the verdict of these runs
		return result, nil
	}

	counting, err := r.review(result, func(brief any, how friend.Rerun) (*Result, error) {
		if how == friend.WithoutFaults {
			return s.runWithoutFaults(ctx, result.Config, around, brief)
		}
		around.Brief = brief
		if how == friend.Exactly {
			return s.settle(ctx, config, around)
		}
		unread, hasty := config, around
		unread.Record, unread.Calls, unread.Decisions = false, false, nil
		hasty.Patient, hasty.AllVariables, hasty.Processes.New = false, false, false
		return s.settle(ctx, unread, hasty)
	})
	if err != nil || counting == result || counting.Verdict != checkers.Violated {
		return counting, err
	}
	return s.confirm(ctx, config, around, counting)
}

// runWithoutFaults makes a run that nobody will read, and so takes all shortcuts.
func (s *Scenario) runWithoutFaults(ctx context.Context, config Config, failed surroundings.Run, brief any) (*Result, error) {
	config.Plan, config.Decisions = faults.Plan{}, nil
	config.Record, config.Calls, config.Guard, config.Sweep, config.EventLimit = false, false, false, 0, 0
	around := surroundings.Run{Purpose: surroundings.Review, Brief: brief, Watch: failed.Watch, Script: failed.Script}
	around.Patient = true
	around.Processes.WithoutC = failed.Processes.WithoutC
	return s.settle(ctx, config, around)
}
