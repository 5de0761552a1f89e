package engine

import "time"

// Await blocks the process until done returns true. Whoever makes it so calls [World.notify]. What describes the wait,
// for reports.
func (p *Process) Await(what string, done func() bool) {
	p.awaited = done
	for !done() {
		p.Park(what, 0)
	}
	p.awaited = nil
}

// Notify lets the processes go on whose wait in await is over.
func (w *World) Notify() {
	for _, a := range w.Actors() {
		p := a.Process
		if p != nil && p.awaited != nil && p.awaited() {
			p.alarm.FireSoon()
		}
	}
}

// Pace is [Process.Sleep] for a wait of the workload, which is no step of the system under test. Operation is the one that
// follows, or 0: see [World.Cue].
func (p *Process) Pace(d time.Duration, operation int) {
	p.pacing, p.pacedOperation = true, operation
	p.Sleep(d)
	p.pacing = false
}

// AwaitedOperation returns the number of the operation for whose time a client of the workload is waiting, or 0.
func (w *World) AwaitedOperation(client NodeID) int {
	p := w.Actor(client).Process
	if p == nil || !p.pacing {
		return 0
	}
	return p.pacedOperation
}

// Cue ends the pause of a client that is waiting for the time of this operation. It does nothing to any other.
func (w *World) Cue(client NodeID, operation int) {
	if w.AwaitedOperation(client) != operation {
		return
	}
	w.Actor(client).Process.alarm.FireSoon()
}
