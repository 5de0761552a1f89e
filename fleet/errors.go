package fleet

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/explore"
)

// This file takes the error of a run to all members. A process notices only once that a run has failed its Go test, so not
// even the error of a run that is made for a measurement may be dropped.

// runHere hunts in this program. It always returns a report, since the runs before an error count.
func (h *hunt) runHere(ctx context.Context, runs explore.Hunt) (*explore.Report, error) {
	soFar := &explore.Report{From: runs.From}
	runs.Progress = func(r *explore.Report) { soFar = r }
	report, err := runs.Run(ctx)
	report = cmp.Or(report, soFar)
	if err == nil || errors.Is(err, ctx.Err()) {
		return report, nil
	}
	if h.ownErr == nil {
		h.ownErr, h.ownErrSeed = err, runs.From+report.Runs
	}
	return report, err
}

// shareError stores the error of a run that this program has made outside of a task, if there is one.
func (h *hunt) shareError(ctx context.Context) error {
	if h.ownErr == nil {
		return nil
	}
	withoutRuns := &explore.Part{From: h.ownErrSeed, Error: errorText(h.ownErr)}
	return h.addResult(ctx, h.subject("result", "seeds", "error"), []*explore.Part{withoutRuns})
}

// errorText returns an error as the server stores it.
func errorText(err error) string { return abridged(redact.Text(err.Error())) }

// runError returns the first error of a run in this program and the first in the fleet, or nil.
func (w *watcher) runError() error {
	err := w.ownErr
	if w.failed != nil && (err == nil || errorText(err) != w.failed.Error) {
		err = errors.Join(err, errors.New("on another member of the fleet: "+w.failed.Error))
	}
	if w.skipped > 0 {
		err = fmt.Errorf("%w\n(errors have left %s without a verdict)", err, prose.LargeCount(w.skipped, "seed"))
	}
	return err
}
