package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"time"

	"github.com/schollz/progressbar/v3"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/teach/source"
)

// newDisplay returns a display of progress on the standard error, which shows nothing unless that is a terminal.
func (a *app) newDisplay() *progress.Display {
	if !terminal.Is(a.rawErr) {
		return nil
	}
	return progress.New(&terminalScreen{out: a.rawErr}, progress.TerminalInterval)
}

// newLog returns a display that prints lines to the standard error. Unlike a bar, they can be mixed with other output.
func (a *app) newLog() *progress.Display {
	return progress.New(progress.Log(func(line string) { fmt.Fprintln(a.err, "seedbed:", line) }), progress.LogInterval)
}

// showWork shows that a build goes on, until stop is called: see [source.ShowProgress]. With empty caches any build takes
// minutes, so this goes to a log too. Nothing else may be printed meanwhile.
func (a *app) showWork(ctx context.Context, doing string) (_ context.Context, stop func()) {
	if !terminal.Is(a.rawErr) {
		return source.ShowProgress(ctx, a.newLog(), doing)
	}
	screen := &terminalScreen{out: a.rawErr, timeInText: true}
	return source.ShowProgress(ctx, progress.New(screen, progress.TerminalInterval), doing)
}

// beginStep is [app.showWork] for a step that is announced even if it is short.
func (a *app) beginStep(ctx context.Context, doing string) (_ context.Context, stop func()) {
	fmt.Fprintln(a.err, doing+"...")
	return a.showWork(ctx, doing)
}

// searchScreen returns where and how often the test command shows its progress. Go test can be silent for minutes, so
// this goes to a log too.
func (a *app) searchScreen() (progress.Screen, time.Duration) {
	if terminal.Is(a.rawErr) {
		return &terminalScreen{out: a.rawErr}, 250 * time.Millisecond
	}
	return progress.Log(func(line string) { fmt.Fprintln(a.err, line) }), 15 * time.Second
}

// A terminalScreen draws a bar, or a spinner if the length of the work is not known.
type terminalScreen struct {
	out        io.Writer
	timeInText bool                     // so the bar does not add it
	bar        *progressbar.ProgressBar // nil while nothing is drawn
}

// Draw implements [progress.Screen].
func (t *terminalScreen) Draw(s progress.Status) {
	const spinner = -1 // as a length
	if t.bar == nil {
		t.bar = progressbar.NewOptions64(cmp.Or(s.Total, spinner),
			progressbar.OptionSetWriter(t.out), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(20),
			progressbar.OptionSetElapsedTime(s.Total == 0 && !t.timeInText),
			progressbar.OptionSetSpinnerChangeInterval(0)) // or it would draw from a goroutine of its own
	}
	t.bar.Describe(prose.ForTerminal(s.Text))
	if s.Total == 0 {
		_ = t.bar.Add(1)
		return
	}
	t.bar.ChangeMax64(s.Total)
	_ = t.bar.Set64(min(s.Done, s.Total))
}

// Clear implements [progress.Screen].
func (t *terminalScreen) Clear() {
	if t.bar != nil {
		_ = t.bar.Finish()
		t.bar = nil
	}
}

// showHunt returns an [explore.Hunt.Progress]. Length is the hunt's limit of real time, or 0.
func showHunt(display *progress.Display, length time.Duration) func(*explore.Report) {
	return func(r *explore.Report) {
		display.Update(func() progress.Status { return huntStatus(r, length) })
	}
}

func huntStatus(r *explore.Report, length time.Duration) progress.Status {
	s := progress.Textf("%s, %s runs/s, %s simulated, %d failed", runs(r.Runs), printer.Rate(r), printer.Duration(r.Simulated), len(r.Failures))
	if r.Workers > 0 {
		s.Text += ", " + prose.LargeCount(r.Workers, "worker")
	}
	if r.Sweep != nil {
		s.Text = fmt.Sprintf("%d of %d places, %s", r.Sweep.Tried, r.Sweep.Places, s.Text)
	}
	s.Done, s.Total = int64(r.Runs), int64(min(r.Wanted, math.MaxInt64))
	if length > 0 {
		s.Done, s.Total = r.Wall().Milliseconds(), length.Milliseconds()
	}
	return s
}
