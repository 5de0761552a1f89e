package fleet

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/explore"
)

// Run implements [explore.Fleet].
func (c *client) Run(ctx context.Context, h explore.Hunt, w *explore.Worker) (*explore.Report, error) {
	began := time.Now()
	joined, err := c.join(ctx, &h)
	if err != nil {
		return nil, err
	}
	var running sync.WaitGroup
	working, stop := context.WithCancel(ctx)
	failed := make(chan error, 2)
	if w != nil {
		running.Go(func() {
			err := c.work(working, *w, joined)
			if failed <- err; err != nil {
				stop()
			}
		})
	}
	parts := make(chan *explore.Part)
	var notes []string
	running.Go(func() {
		defer close(parts)
		failed <- joined.watch(working, began, parts, func(note string) { notes = append(notes, note) })
	})
	report := h.Collect(ctx, parts)
	stop()
	running.Wait()
	close(failed)
	report.Notes = append(report.Notes, notes...)
	for err := range failed {
		if err := conclude(ctx, report, err); err != nil {
			return nil, err
		}
	}
	return report, nil
}

// conclude adds to a report why watching or working has ended, or returns that as an error.
func conclude(ctx context.Context, report *explore.Report, err error) error {
	why := ""
	switch abandoned := new(abandonedError); {
	case err == nil, errors.Is(err, context.Canceled), errors.Is(err, ctx.Err()):
		return nil
	case errors.Is(err, jetstream.ErrStreamNotFound):
		return errors.New("the hunt was canceled")
	case errors.As(err, &abandoned):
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

// watch sends the results of a hunt until all are there. Some may be from before it began to watch. It calls
// note with what has gone wrong with findings.
func (h *hunt) watch(ctx context.Context, began time.Time, parts chan<- *explore.Part, note func(string)) error {
	shared, err := h.tasks(ctx)
	if err != nil {
		return err
	}
	workers := presence{h, shared, time.Now()}
	reader := resultReader{hunt: h}
	left := h.Seeds
	finished := make(map[string]bool) // the subjects of the findings' tasks that have a result
	for left > 0 || !h.allTried(ctx, finished) {
		results, err := reader.read(ctx)
		if err != nil {
			return err
		}
		for _, m := range results {
			workers.seen = time.Now()
			if strings.HasPrefix(m.Subject(), h.subject("result", "seeds", "")) {
				runs, err := h.sendParts(ctx, m, began, parts)
				if err != nil {
					return err
				}
				left -= runs
				continue
			}
			var problem string
			if err := h.unpack(ctx, m.Data(), &problem); err != nil {
				return err
			}
			if problem != "" {
				note(problem)
			}
			finished[strings.Replace(m.Subject(), ".result.", ".task.", 1)] = true
		}
		state, err := workers.look(ctx)
		if err != nil {
			return err
		}
		send(ctx, parts, state)
	}
	return nil
}

// sendParts sends the parts of a result, and returns the number of their runs.
func (h *hunt) sendParts(ctx context.Context, m jetstream.Msg, began time.Time, to chan<- *explore.Part) (uint64, error) {
	about, err := m.Metadata()
	if err != nil {
		return 0, err
	}
	parts, err := h.readResult(ctx, m.Data())
	if err != nil {
		return 0, err
	}
	var runs uint64
	for _, p := range parts {
		runs += p.Runs
		p.Earlier = about.Timestamp.Before(began)
		send(ctx, to, p)
	}
	return runs, nil
}

func send(ctx context.Context, parts chan<- *explore.Part, p *explore.Part) {
	select {
	case parts <- p:
	case <-ctx.Done():
	}
}

// allTried reports whether all failures were shrunk, and all earlier findings have run again.
func (h *hunt) allTried(ctx context.Context, finished map[string]bool) bool {
	info, err := try(ctx, func(ctx context.Context) (*jetstream.StreamInfo, error) {
		return h.stream.Info(ctx, jetstream.WithSubjectFilter(h.subject("task", "finding", "*")))
	})
	if err != nil {
		return false
	}
	for subject := range info.State.Subjects {
		if !finished[subject] {
			return false
		}
	}
	return true
}
