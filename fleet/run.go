package fleet

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/explore"
)

// Run implements [explore.Fleet].
func (c *client) Run(ctx context.Context, h explore.Hunt, w *explore.Worker) (*explore.Report, error) {
	connected, stop := c.whileConnected(ctx)
	defer stop()
	joined, err := c.join(connected, &h)
	if err != nil {
		return nil, c.lossOr(connected, err)
	}

	parts := make(chan *explore.Part)
	results := newWatcher(joined, parts)
	var ended error
	go func() {
		defer close(parts)
		ended = joined.takePart(connected, h.AsPart(), w, results)
	}()
	report := h.Collect(ctx, parts)
	report.Notes = append(joined.origin(results.earlier), results.notes...)
	if ended != nil {
		ended = c.lossOr(connected, ended)
	}

	if results.failed != nil && w != nil && joined.ownErr == nil {
		// The run fails or skips the test of this process too, as it would without a fleet.
		joined.runPart(ctx, h.AsPart(), results.failed.From+results.failed.Runs, 1)
	}
	err = errors.Join(results.runError(), conclude(ctx, report, ended))
	if err != nil && len(report.Failures) == 0 {
		return nil, err
	}
	return report, err
}

// takePart watches the hunt, and makes runs of it unless w is nil. It returns nil if the hunt is done.
func (h *hunt) takePart(ctx context.Context, runs explore.Hunt, w *explore.Worker, results *watcher) error {
	working, stopWorking := context.WithCancelCause(ctx)
	var worker sync.WaitGroup
	if w != nil {
		h.made = results.keep
		worker.Go(func() {
			if err := h.work(working, *w, runs); err != nil {
				stopWorking(err)
			}
		})
	}

	// Watching goes on for a moment, since the results that are on their way may have failures.
	const grace = 300 * time.Millisecond
	watching, stopWatching := context.WithCancel(context.WithoutCancel(ctx))
	defer stopWatching()
	context.AfterFunc(working, func() { time.AfterFunc(grace, stopWatching) })
	err := results.watch(watching)
	if err != nil && working.Err() != nil {
		err = context.Cause(working)
	}
	stopWorking(nil)
	worker.Wait()
	if err != nil {
		results.sendKept()
		return err
	}

	if err := h.closeRound(watching); err != nil {
		results.notes = append(results.notes, "The server was not told that this hunt is finished: "+err.Error()+".")
	}
	if h.hosting {
		h.awaitGuests(ctx)
	}
	return nil
}

// origin returns the notes that say what the hunt has taken over from an earlier one.
func (h *hunt) origin(earlierRuns uint64) []string {
	switch {
	case h.outdated:
		return []string{"The fleet had results of this hunt, but their seeds run differently now, so it has started over."}
	case earlierRuns > 0:
		return []string{fmt.Sprintf("This hunt was resumed or joined late: the fleet had made %s of its %s before this program joined, "+
			"with the files and variables of that time. It began on %s.",
			prose.Large(earlierRuns), prose.LargeCount(h.Seeds, "run"), h.began.Local().Format("2006-01-02 at 15:04"))}
	}
	return nil
}

// conclude adds to a report why watching or working has ended, or returns that as an error.
func conclude(ctx context.Context, report *explore.Report, err error) error {
	why := ""
	switch abandoned := new(abandonedError); {
	case err == nil, errors.Is(err, context.Canceled), errors.Is(err, context.Cause(ctx)):
		return nil
	case errors.Is(err, jetstream.ErrStreamNotFound):
		return errors.New("the hunt was canceled")
	case errors.As(err, &abandoned), errors.Is(err, errServerLost):
		why = err.Error()
	case errors.Is(err, context.DeadlineExceeded): // of a request
		why = fmt.Sprintf("the server of the fleet does not answer: %v", err)
	default:
		return err
	}
	if report.Runs < report.Wanted {
		report.Doubt(reason.New(reason.Incomplete, why))
	}
	if report.Reason() != why {
		report.Notes = append(report.Notes, why)
	}
	return nil
}
