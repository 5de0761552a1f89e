package sim

// AwaitedOperation returns the number of the operation for whose time a client of the workload is waiting, or 0.
func (w friendWorld) AwaitedOperation(client NodeID) int {
	p := w.actor(client).process
	if p == nil || !p.pacing {
		return 0
	}
	return p.pacedOperation
}

// Cue ends the pause of a client that is waiting for the time of this operation. It does nothing to any other.
func (w friendWorld) Cue(client NodeID, operation int) {
	if w.AwaitedOperation(client) != operation {
		return
	}
	p := w.actor(client).process
	now := p.localNow()
	p.alarm.armed, p.alarm.cause, p.alarm.deadline = true, w.cause, p.clock.Monotonic(now)
	p.alarm.enqueue(now)
}
