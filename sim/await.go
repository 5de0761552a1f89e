package sim

// await blocks the process until done returns true. Whoever makes it so calls [World.notify]. What describes the wait,
// for reports.
func (p *Process) await(what string, done func() bool) {
	p.awaited = done
	for !done() {
		p.park(what, 0)
	}
	p.awaited = nil
}

// notify lets the processes go on whose wait in await is over.
func (w *World) notify() {
	for _, a := range w.actors[1:] {
		p := a.process
		if p == nil || p.awaited == nil || !p.awaited() {
			continue
		}
		// The alarm is set without Reset, which only the process's own handlers may call.
		now := p.localNow()
		p.alarm.armed = true
		p.alarm.cause = w.cause
		p.alarm.deadline = p.clock.Monotonic(now)
		p.alarm.enqueue(now)
	}
}

// Await blocks a process until done returns true, without polling. Call Notify after each change that done looks at.
func (w friendWorld) Await(p *Process, what string, done func() bool) { p.await(what, done) }

// Notify wakes the processes whose wait in Await is over.
func (w friendWorld) Notify() { w.notify() }
