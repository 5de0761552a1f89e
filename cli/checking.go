package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/page"
	"seedbed.example/sim/history"
)

// checkGrace is how long a check may go on after its time is over, to report what it has found.
const checkGrace = 500 * time.Millisecond

// awaitCheck calls a function that checks a history, and shows that it goes on. The budget began earlier, and is
// 0 if there is no limit. Some steps can't be stopped and take seconds for millions of operations, so it does not
// wait for more than [checkGrace] after ctx or the budget has ended. Then the error is a [readingStopped].
func (a *app) awaitCheck(ctx context.Context, h *history.History, began time.Time, budget time.Duration,
	check func() error,
) error {
	done := make(chan error, 1)
	what, stop := prose.LargeCount(h.Len(), "operation"), context.CancelFunc(func() {})
	hide := a.newDisplay().Follow(func() progress.Status { return progress.Textf("checking %s", what) })
	defer hide()
	limited := ctx
	if budget > 0 {
		limited, stop = context.WithDeadline(ctx, began.Add(budget))
	}
	defer stop()
	go func() { done <- check() }()
	var late <-chan time.Time
	for ended := limited.Done(); ; {
		select {
		case err := <-done:
			return err
		case <-ended:
			ended, late = nil, time.After(checkGrace)
		case <-late:
			why := "out of time"
			if ctx.Err() != nil {
				why = "interrupted"
			}
			return readingStopped{fmt.Sprintf("%s while checking %s", why, what)}
		}
	}
}

// writeCheckPages writes the pages of a check whose paths are not "". After an error it clears the path.
func (a *app) writeCheckPages(ctx context.Context, checked *page.Check, own, porcupine *string) error {
	orders := func(w io.Writer) error { return page.WriteOrders(w, checked.History, checked.Model) }
	return errors.Join(
		writeOutput("--html", own, func(w io.Writer) error { return a.awaitPage(ctx, w, checked.Write) }),
		writeOutput("--porcupine", porcupine, func(w io.Writer) error { return a.awaitPage(ctx, w, orders) }),
	)
}

// awaitPage calls a function that draws a page, and shows that it goes on. Porcupine's search for the order on the
// page can't be stopped, so it is abandoned when ctx ends, and nothing is written.
func (a *app) awaitPage(ctx context.Context, out io.Writer, draw func(io.Writer) error) error {
	done := make(chan error, 1)
	hide := a.newDisplay().Follow(func() progress.Status { return progress.Textf("drawing the page") })
	defer hide()
	var drawn bytes.Buffer
	if ctx.Err() == nil {
		go func() { done <- draw(&drawn) }()
	}
	select {
	case err := <-done:
		if err == nil {
			_, err = drawn.WriteTo(out)
		}
		return err
	case <-ctx.Done():
		return errors.New("interrupted before the page was drawn")
	}
}
