package fleet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
)

// This file takes the error of a run to all members. A process notices only once that a run has failed its Go test, so not
// even the error of a run that is made for a measurement may be dropped.

// runHere hunts in this program. It always returns a report, since the runs before an error count.
func (h *hunt) runHere(ctx context.Context, runs explore.Hunt) (*explore.Report, error) {
	soFar := &explore.Report{From: runs.From}
	runs.Progress = func(r *explore.Report) { soFar = r }
	// Before the first hunt, only the first seed has run, to diagnose the set-up and to find the programs.
	unwatched := !h.hasRun && runs.Test != nil && runs.Test() != ""
	h.hasRun = true
	report, err := runs.Run(ctx)
	report = cmp.Or(report, soFar)
	if unwatched && err == nil && len(report.Failures) == 0 {
		err = &executor.TestError{Seed: h.From}
	}
	if err == nil || errors.Is(err, ctx.Err()) {
		return report, nil
	}
	if h.ownErr == nil {
		h.ownErr, h.ownErrSeed = err, runs.From+report.Runs
		err = withTestOutput(ctx, runs, err)
		h.ownErrText = errorText(err)
	}
	return report, err
}

// withTestOutput adds what a run has said with t.Error and the like, which is otherwise only in the log of this process.
func withTestOutput(ctx context.Context, runs explore.Hunt, err error) error {
	byWorld, ok := errors.AsType[*executor.TestError](err)
	if !ok || byWorld.Output != "" {
		return err
	}
	runs.From = byWorld.Seed
	config, unknown := runs.First()
	if unknown != nil {
		return err
	}
	// The context of a measurement is too short for a new process.
	output := executor.Executor{Scenario: runs.Scenario, Process: runs.Process}.TestOutput(context.WithoutCancel(ctx), config)
	if output == "" {
		return err
	}
	return fmt.Errorf("%w\n%s", err, output)
}

// seedsToRun returns how many seeds of a range this program still runs. After a run has failed or skipped its test, only
// earlier seeds matter: it could no longer tell which others do the same.
func (h *hunt) seedsToRun(from, seeds uint64) uint64 {
	if _, ok := errors.AsType[*executor.TestError](h.ownErr); ok {
		return min(seeds, h.ownErrSeed-min(from, h.ownErrSeed))
	}
	return seeds
}

// shareError stores the error of a run that this program has made outside of a task, if there is one.
func (h *hunt) shareError(ctx context.Context) error {
	if h.ownErr == nil {
		return nil
	}
	withoutRuns := &explore.Part{From: h.ownErrSeed, Error: h.ownErrText}
	return h.addResult(ctx, h.subject("result", "seeds", "error"), []*explore.Part{withoutRuns})
}

// errorText returns an error as the server stores it.
func errorText(err error) string { return abridged(redact.Text(err.Error())) }

// runError returns the first error of a run in this program and the first in the fleet, or nil.
func (w *watcher) runError() error {
	err := w.ownErr
	if w.failed != nil && (err == nil || !strings.HasPrefix(w.failed.Error, errorText(err))) {
		err = errors.Join(err, errors.New("on another member of the fleet: "+w.failed.Error))
	}
	if w.skipped > 0 {
		err = fmt.Errorf("%w\n(errors have left %s without a verdict)", err, prose.LargeCount(w.skipped, "seed"))
	}
	return err
}
