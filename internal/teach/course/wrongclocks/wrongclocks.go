// Package wrongclocks has the world that finds a solution which orders things by the wall clock. The profiles of faults
// change only the clocks of servers, and a learner writes the clients too.
//
// Like package outage, it is copied into the worlds of a lesson, and so declares only one name.
package wrongclocks

import (
	worldcmp "cmp"
	"fmt"
	worldslices "slices"
	"time"

	worldclock "seedbed.example/clock"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	worldchoice "seedbed.example/sim/choice"
)

// WithWrongClocks returns a setup in which the wall clock of any server or client may be wrong from the start, and may
// jump once. Monotonic clocks and timers stay right.
func WithWrongClocks(w *sim.World, s scenarios.Setup) scenarios.Setup {
	// Shrinking prefers the first value. Jumps are short, so that a timeout by the wall clock is only late.
	offsets := []time.Duration{0, -time.Minute, time.Minute, -time.Hour, time.Hour}
	jumps := []time.Duration{0, -1300 * time.Millisecond, 1300 * time.Millisecond, -2300 * time.Millisecond}
	set := func(id sim.NodeID, by time.Duration) {
		if by == 0 {
			return
		}
		direction := "forward"
		if by < 0 {
			direction = "back"
		}
		w.NoteFault("clockstep", fmt.Sprintf("set the wall clock of %s %s by %v", w.Name(id), direction, by.Abs()))
		w.AdjustClock(id, func(c *worldclock.Clock, now time.Duration) { c.Jump(now, by) })
	}
	w.At(w.Now(), func() { // by then the clients exist
		for _, id := range worldslices.Concat(w.Servers(), w.Clients()) {
			draw := worldchoice.NewStream(w.Choices(), "wall clock", w.Name(id))
			set(id, offsets[draw.N(uint64(len(offsets)))])
			jump := jumps[draw.N(uint64(len(jumps)))]
			after := draw.Between(0, worldcmp.Or(s.Span, 3*time.Second))
			w.At(w.Now()+after, func() { set(id, jump) })
		}
	})
	return s
}
