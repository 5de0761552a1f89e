package shrinker

import (
	"context"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/pipeline/stepshrinker"
	"seedbed.example/scenarios"
)

// List pairs a failing run with one that follows a short list of steps, if there is one.
func (s Shrink) List(ctx context.Context, failed *scenarios.Result) {
	s.KeepSymptom = true // both runs are saved as one failure
	wanted := &shrinker{Shrink: s, want: failed.Violations[0]}
	listed := stepshrinker.Shrink{Executor: s.executor(), Fails: wanted.reproduces, Haste: s.Haste}.From(ctx, failed)
	if listed != nil {
		friend.Of(failed).Pair(listed)
	}
}

// fromList shrinks a saved failure of which only the list of steps still fails.
func (s Shrink) fromList(ctx context.Context, given *scenarios.Result) *Shrunk {
	s.List(ctx, given)
	shortest := friend.Of(given).Listed()
	return &Shrunk{Result: shortest, Runs: 1, Minimal: ctx.Err() == nil, Before: sizeOf(given), After: sizeOf(shortest)}
}
