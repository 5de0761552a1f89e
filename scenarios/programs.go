package scenarios

import (
	"context"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/guest/child"
)

// awaitPrograms reports a program that exits with an error at every start, even if no client needs it. It may wait
// for any other server, so all of them are healed first.
func (r *run) awaitPrograms() {
	heal := func() { r.injector.Heal(r.servers) }
	// A program is right to refuse damaged data, and what Build has imposed on the servers outside the core remains.
	if len(r.injector.DamagedDisks()) > 0 || r.setup.Heal != nil && len(r.core) < len(r.servers) {
		heal = nil
	}
	r.awaitStarts(heal)
	r.world.AwaitPrograms(r.setup.Bound, heal, r.setup.MayExit...)
}

// leavesTheMachine reports whether a program has called C code or started another program. That counts even in a run
// that must be repeated: the program was stopped there, and if that was in a sync.Once that runs share, it blocks
// without a word in the next.
func leavesTheMachine(r *Result) bool {
	return slices.ContainsFunc(r.Violations, func(v checkers.Violation) bool {
		return v.Checker == "unsupported" && (v.Kind == "calls C code" || v.Kind == "starts another program")
	})
}

// confirm repeats a failed run in new processes, if a program has had the process of an earlier life.
func (s *Scenario) confirm(ctx context.Context, failed *Result) (*Result, error) {
	children := child.Of(failed.World.Context())
	if !children.Reused() || children.Unconfirmed {
		return failed, nil
	}
	options := children.Options
	options.New = true
	ctx, _ = child.With(ctx, options)
	again, err := s.settle(ctx, failed.Config)
	if err == nil && again.Verdict == checkers.Holds {
		again.Verdict, again.Reason = checkers.Unknown, "the run failed in processes that had run their programs "+
			"before, but holds in new ones. A program depends on something outside of the simulation, such as "+
			"addresses in memory. The failure was: "+failed.Violations[0].Message
	}
	return again, err
}
