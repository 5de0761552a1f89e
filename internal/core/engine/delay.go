package engine

import "time"

// EndDelays limits what faults delay from now on: all messages arrive, and slow nodes and
// disks finish what they do, by virtual time at. Otherwise a sync that takes an hour
// goes on after its disk has become fast again. 0 removes the limit; do that when the
// faults have ended.
func (w *World) EndDelays(at time.Duration) {
	w.delaysEnd = at
	w.network.EndDelays(at)
}

// UntilDelaysEnd returns d, or less if delays end during the time d from now on. It
// returns at least healthy, the time that it may take without faults.
func (w *World) UntilDelaysEnd(now, d, healthy time.Duration) time.Duration {
	if w.delaysEnd == 0 {
		return d
	}
	return min(d, max(w.delaysEnd-now, healthy))
}

// LimitDelay returns d, or less if the delays of faults end before that: see [World.EndDelays].
func (w *World) LimitDelay(d time.Duration) time.Duration { return w.UntilDelaysEnd(w.now, d, 0) }
