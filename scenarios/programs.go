package scenarios

import (
	"context"
	"slices"
	"sync"

	"seedbed.example/checkers"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/guest/machine"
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

// untestable returns why a run with violations says nothing about its programs, or "". It is called before the world
// is closed.
func (r *run) untestable(found []checkers.Violation) string {
	if i := slices.IndexFunc(found, func(v checkers.Violation) bool { return v.Checker == "unsupported" }); i >= 0 {
		return "unsupported: " + found[i].Message
	}
	if !r.world.HasMachines() {
		return ""
	}
	return machine.Doubt(found[0].Checker + ": " + found[0].Message)
}

// confirmed has the kinds of violations that thorough runs with machines have shown. The first one of each kind is
// confirmed in this way, since machines may have seen a brief change of each other's variables in other runs.
var confirmed sync.Map

// needsConfirming reports whether the run must be repeated as a thorough one.
func needsConfirming(r *Result, thorough bool) bool {
	if r.Verdict != checkers.Violated || !r.World.HasMachines() {
		return false
	}
	kind := [...]string{r.Scenario, r.Violations[0].Checker, r.Violations[0].Kind}
	if thorough {
		confirmed.Store(kind, true)
	}
	_, ok := confirmed.Load(kind)
	return !ok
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
