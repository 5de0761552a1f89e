package shrinker

import (
	"context"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/stepshrinker"
)

// List pairs a failing run with one that follows a short list of steps. If there is none, it notes why.
func (s Shrink) List(ctx context.Context, failed *runner.Result) {
	s.KeepSymptom = true // both runs are saved as one failure
	wanted := &shrinker{Shrink: s, want: failed.Violations[0]}
	fails := func(r *runner.Result) bool {
		return wanted.reproduces(r) && serversStall(&r.Violations[0]) == serversStall(&wanted.want)
	}
	listed, err := stepshrinker.Shrink{Executor: s.executor(), Fails: fails, Haste: s.Haste, Display: s.Display}.From(ctx, failed)
	if err != nil {
		failed.SetUnlisted(err.Error())
	}
	if listed != nil {
		failed.Pair(listed)
	}
}

// serversStall reports whether a violation is that the servers have not finished, although the clients have.
func serversStall(v *checkers.Violation) bool {
	return checkname.Is(v.Checker, checkname.Liveness) && strings.Contains(firstLine(v.Message), "some servers still had not finished")
}

// fromList shrinks a saved failure of which only the list of steps still fails.
func (s Shrink) fromList(ctx context.Context, given *runner.Result) *Shrunk {
	s.List(ctx, given)
	shortest := given.Listed()
	return &Shrunk{Result: shortest, Runs: 1, Minimal: ctx.Err() == nil, Before: sizeOf(given), After: sizeOf(shortest)}
}
