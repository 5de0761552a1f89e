//seedbed:allow a Monitor is for other goroutines, and a run depends on it only by ending early

package engine

import (
	"context"
	"sync/atomic"
)

// A Monitor lets another goroutine observe a running [World].
type Monitor struct {
	signals atomic.Uint32 // what the run has to answer before its next event
	running atomic.Bool   // the world handles events
	news    atomic.Pointer[string]
	builds  atomic.Bool // the binary is built again for machines, which can take minutes
}

// ProgramBuilds counts the programs that this process is building. Runs with machines take turns, so any of them may be
// waiting for that.
var ProgramBuilds atomic.Int32

const (
	stopSignal    uint32 = 1 << iota // the context of the run has ended
	advanceSignal                    // [Monitor.Advanced] has been called
)

// Advanced reports whether the world has handled an event since the last call, or is
// still waiting for the compiler.
func (m *Monitor) Advanced() bool {
	return m.signals.Or(advanceSignal)&advanceSignal == 0 || m.Building()
}

// News says where the events of a long run come from, in words about the run, or is "".
func (m *Monitor) News() string {
	if news := m.news.Load(); news != nil {
		return *news
	}
	return ""
}

func (m *Monitor) tell(news string) { m.news.Store(&news) }

// Building reports whether the world waits for the compiler, or for another run that does.
func (m *Monitor) Building() bool { return m.builds.Load() || ProgramBuilds.Load() > 0 }

// SetBuilding says whether the world waits for something that takes long, and is no event.
func (m *Monitor) SetBuilding(building bool) { m.builds.Store(building) }

// UseMonitor lets m observe a world that has not run yet.
func (w *World) UseMonitor(m *Monitor) {
	if w.unwatch != nil {
		w.unwatch()
	}
	w.monitor = m
	w.unwatch = m.stopWith(w.options.Context)
}

// Monitor returns the monitor of the world.
func (w *World) Monitor() *Monitor { return w.monitor }

// Running reports whether the world is handling events now.
func (m *Monitor) Running() bool { return m.running.Load() }

func (m *Monitor) setRunning(running bool) { m.running.Store(running) }

// stopWith stops the run when ctx ends, unless cancel is called before.
func (m *Monitor) stopWith(ctx context.Context) (cancel func() bool) {
	return context.AfterFunc(ctx, func() { m.signals.Or(stopSignal) })
}

// Stopped answers signals, and reports whether the run has to end.
func (m *Monitor) Stopped() bool {
	return m.signals.Load() != 0 && m.signals.And(^advanceSignal)&stopSignal != 0
}
