package cli

import (
	"fmt"
	"io"
	"time"

	"github.com/schollz/progressbar/v3"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
)

// redraw is the real time between two updates of the terminal.
const redraw = 100 * time.Millisecond

// progress shows the progress of a hunt on a terminal.
type progress struct {
	bar    *progressbar.ProgressBar // nil if standard error is not a terminal
	length time.Duration            // of a hunt with a time limit
	drawn  time.Time
}

func (a *app) newProgress(h explore.Hunt, length time.Duration) *progress {
	if !isTerminal(a.err) {
		return &progress{}
	}
	return &progress{bar: newBar(a.err, h, length), length: length}
}

func newBar(out io.Writer, h explore.Hunt, length time.Duration) *progressbar.ProgressBar {
	total := int64(h.Seeds)
	if length > 0 {
		total = length.Milliseconds()
	}
	return progressbar.NewOptions64(total,
		progressbar.OptionSetWriter(out), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(20),
		progressbar.OptionSetPredictTime(true), progressbar.OptionSetElapsedTime(true))
}

func (p *progress) show(r *explore.Report) {
	if p.bar == nil || time.Since(p.drawn) < redraw {
		return
	}
	p.drawn = time.Now()
	text := fmt.Sprintf("%s, %s runs/s, %s simulated, %d failed",
		runs(r.Runs), rate(r), short(r.Simulated), len(r.Failures))
	if r.Workers > 0 {
		text += ", " + prose.LargeCount(r.Workers, "worker")
	}
	if r.Sweep != nil {
		text = fmt.Sprintf("%d of %d places, %s", r.Sweep.Tried, r.Sweep.Places, text)
		if p.length == 0 {
			p.bar.ChangeMax64(int64(r.Wanted))
		}
	}
	p.bar.Describe(text)
	done := int64(r.Runs)
	if p.length > 0 {
		done = min(r.Wall().Milliseconds(), p.length.Milliseconds())
	}
	p.bar.Set64(done)
}

// rate returns the runs per second of a hunt.
func rate(r *explore.Report) string {
	if perSecond := r.RunsPerSecond(); perSecond >= 1000 {
		return comma(uint64(perSecond))
	}
	return prose.Rate(r.RunsPerSecond())
}

func (p *progress) end() {
	if p.bar != nil {
		p.bar.Finish()
	}
}

// spinner shows on a terminal that work of unknown length goes on.
type spinner struct {
	bar   *progressbar.ProgressBar // nil if standard error is not a terminal
	drawn time.Time
}

func (a *app) newSpinner() *spinner {
	if !isTerminal(a.err) {
		return &spinner{}
	}
	return &spinner{bar: progressbar.NewOptions(-1, progressbar.OptionSetWriter(a.err), progressbar.OptionClearOnFinish())}
}

func (s *spinner) show(text func() string) {
	if s.bar == nil || time.Since(s.drawn) < redraw {
		return
	}
	s.drawn = time.Now()
	s.bar.Describe(text())
	s.bar.Add(1)
}

func (s *spinner) end() {
	if s.bar != nil {
		s.bar.Finish()
	}
}
