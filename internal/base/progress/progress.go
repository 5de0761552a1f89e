// Package progress shows that long work goes on. The work says how far it is, a [Display] decides when that is shown, and
// a [Screen] how.
package progress

import (
	"fmt"
	"sync"
	"time"
)

// A Status says how far some work has come. The zero value is not shown.
type Status struct {
	Text        string
	Done, Total int64 // Total is 0 if it is not known
}

// Textf returns the status of work whose length is not known.
func Textf(format string, args ...any) Status { return Status{Text: fmt.Sprintf(format, args...)} }

// A Screen is a terminal or a log.
type Screen interface {
	Draw(Status)
	// Clear erases what was drawn, if it can.
	Clear()
}

// A Log is a screen that prints a line for each status.
type Log func(line string)

// Draw implements [Screen].
func (l Log) Draw(s Status) { l(s.Text) }

// Clear implements [Screen].
func (Log) Clear() {}

// The usual real time between two updates.
const (
	TerminalInterval = 100 * time.Millisecond
	LogInterval      = 5 * time.Second
)

// A Display draws at most one status in each interval, and none in the first, so short work shows nothing. Neither does
// a nil Display. Use either [Display.Update] from one goroutine, or [Display.Follow].
type Display struct {
	screen   Screen
	interval time.Duration
	drawn    time.Time
}

// New returns a display on a screen.
func New(screen Screen, interval time.Duration) *Display {
	return &Display{screen: screen, interval: interval, drawn: time.Now()}
}

// Update is for work that can call it after each of its steps. Status is called only when it is time to draw.
func (d *Display) Update(status func() Status) {
	if d != nil && time.Since(d.drawn) >= d.interval {
		d.draw(status())
	}
}

// Follow is for other work. It calls status from another goroutine until stop is called, which clears the screen.
func (d *Display) Follow(status func() Status) (stop func()) {
	if d == nil {
		return func() {}
	}
	stopDrawing := Every(d.interval, func() { d.draw(status()) })
	return func() {
		stopDrawing()
		d.Clear()
	}
}

func (d *Display) draw(s Status) {
	d.drawn = time.Now()
	if s != (Status{}) {
		d.screen.Draw(s)
	}
}

// Clear makes room for other output. The display can be used again.
func (d *Display) Clear() {
	if d != nil {
		d.screen.Clear()
	}
}

// Every calls f at intervals from another goroutine. When stop has returned, f is no longer running.
func Every(interval time.Duration, f func()) (stop func()) {
	stopped := make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		ticks := time.Tick(interval)
		for {
			select {
			case <-ticks:
				f()
			case <-stopped:
				return
			}
		}
	})
	return sync.OnceFunc(func() {
		close(stopped)
		running.Wait()
	})
}
