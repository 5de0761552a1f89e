package replayer

import (
	"context"
	"errors"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/scenarios"
)

// withSteps also runs the list of steps of a repro, if it has one. A list has few times in it, so it often still fails
// after a change of timeouts that lets the plan pass. Then its run is the result.
func (r savedRun) withSteps(ctx context.Context, s *scenarios.Scenario, planned *Replay) (*Replay, error) {
	if r.Listed == nil || r.Violation == nil {
		return planned, nil
	}
	listed, err := executor.Run(ctx, s, r.Listed.ApplyTo(planned.Result.Config))
	if _, stuck := errors.AsType[*executor.StuckError](err); stuck || err != nil && ctx.Err() != nil {
		return nil, err
	}
	sameList := err == nil && listed.Hash == r.Listed.TraceHash
	planned.SameTrace = planned.SameTrace && sameList
	if err != nil || listed.Verdict != checkers.Violated { // the replay of the plan says which faults no longer apply
		return planned, nil
	}

	replay := r.compare(listed)
	replay.drewOwn = planned.drewOwn
	switch {
	case planned.SameViolation && replay.SameViolation:
		friend.Of(planned.Result).Pair(listed)
		planned.ListFails = true
	case replay.SameViolation, planned.held():
		replay.SameTrace = sameList
		return replay, nil
	}
	return planned, nil
}

// withoutMistake makes a run again without its planted mistake, and also its list of steps. If only that fails, it is
// the result.
func withoutMistake(ctx context.Context, s *scenarios.Scenario, planted *scenarios.Result) (*scenarios.Result, error) {
	config := planted.Config
	config.Mistake, config.Parameters = "", planted.Values
	result, err := executor.Run(ctx, s, config)
	plantedList := friend.Of(planted).Listed()
	if err != nil || plantedList == planted {
		return result, err
	}
	listed, err := withoutMistake(ctx, s, plantedList)
	switch {
	case err != nil:
		return nil, err
	case listed.Verdict == result.Verdict:
		friend.Of(result).Pair(listed)
	case listed.Verdict == checkers.Violated:
		return listed, nil
	}
	return result, nil
}

// OnlyListFails reports whether the list of steps of the file has a failure that its plan has not.
func (r *Replay) OnlyListFails() bool {
	return r.Result.Config.Steps != nil && r.Result.Verdict == checkers.Violated
}
