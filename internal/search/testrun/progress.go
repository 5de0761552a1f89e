package testrun

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/schedules"
)

// Go test holds back the output of a package until it has ended. So each search leaves its progress in the session,
// and the command shows it.
const progressFile = "progress.json"

// every calls f at intervals, until the returned function is called.
func every(interval time.Duration, f func()) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		for ticks := time.Tick(interval); ; f() {
			select {
			case <-ticks:
			case <-ctx.Done():
				return
			}
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

func (p *packageTest) reportProgress(s *schedules.Search) (stop func()) {
	// If this fails, so does writing the result, which is reported.
	store := func() { _ = storeJSON(filepath.Join(p.saved.Directory, progressFile), s.Progress()) }
	end := every(250*time.Millisecond, store)
	return func() {
		end()
		store()
	}
}

// progress says how far the searches of the session have come; "" if none has begun.
func (s *Session) progress() string {
	var sum schedules.Progress
	for _, directory := range s.packages() {
		var one schedules.Progress
		if loadJSON(filepath.Join(directory, progressFile), &one) == nil {
			sum.Tests, sum.Done = sum.Tests+one.Tests, sum.Done+one.Done
			sum.Failures, sum.Runs = sum.Failures+one.Failures, sum.Runs+one.Runs
		}
	}
	if sum.Tests == 0 {
		return ""
	}
	return fmt.Sprintf("searching: %d of %s done, %s, %s", sum.Done, prose.LargeCount(sum.Tests, "test"),
		prose.LargeCount(sum.Runs, "run"), prose.LargeCount(sum.Failures, "failure"))
}

// ShowProgress writes it to a terminal, on a line that it erases before other output, or else now and then to a log.
func (w *VerdictWriter) ShowProgress(to io.Writer, terminal bool) (stop func()) {
	interval := 15 * time.Second
	if terminal {
		interval = 250 * time.Millisecond
		w.erase = func() { fmt.Fprint(to, "\r\x1b[K") }
	}
	end := every(interval, func() {
		text := w.session.progress()
		w.mu.Lock()
		defer w.mu.Unlock()
		switch {
		case text == "":
		case !terminal:
			fmt.Fprintln(to, text)
		case !w.inLine:
			w.shown = true
			fmt.Fprint(to, "\r\x1b[K", text)
		}
	})
	return func() {
		end()
		w.clear()
	}
}

func (w *VerdictWriter) clear() {
	if w.shown {
		w.shown = false
		w.erase()
	}
}
