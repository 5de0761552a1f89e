package clock

import (
	"fmt"
	"math"
	"math/bits"
	"time"
)

// MaxDrift is the maximum drift in parts per million, fast or slow. It is much
// more than that of any crystal, and enough for a throttled virtual machine.
const MaxDrift = 200_000

// MaxOffset is the maximum difference between the wall clock and the monotonic
// clock, in either direction.
const MaxOffset = 100 * 365 * 24 * time.Hour

// Epoch is the time at which runs start.
var Epoch = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

const million = 1_000_000

// A Clock is the wall clock and the monotonic clock of a machine. The zero
// value shows the true time.
//
// The parameter now of all methods is the true time. It must never decrease.
type Clock struct {
	drift   int           // parts per million; the clock runs at 1 + drift/1e6
	since   time.Duration // true time of the last change of drift
	elapsed time.Duration // monotonic clock at that time
	offset  time.Duration // wall clock - monotonic clock; may be beyond MaxOffset

	frozen   bool
	frozenAt time.Duration // monotonic clock when the wall clock stopped
}

// Monotonic returns the time on the monotonic clock.
func (c *Clock) Monotonic(now time.Duration) time.Duration {
	passed := now - c.since
	if c.drift != 0 {
		rate := time.Duration(million + c.drift)
		passed = passed/million*rate + passed%million*rate/million
	}
	return c.elapsed + passed
}

// Until returns how much true time it takes until the monotonic clock has
// advanced by at least d. If d is not positive it returns 0. The result is
// limited so that now + Until(now, d) does not overflow.
func (c *Clock) Until(now, d time.Duration) time.Duration {
	if d <= 0 {
		return 0
	}
	if c.drift == 0 {
		return min(d, math.MaxInt64-now)
	}
	// The clock has advanced by target since the last change of drift after x
	// nanoseconds, for the lowest x with rate * x / million >= target.
	rate := uint64(million + c.drift)
	target := uint64(c.Monotonic(now)-c.elapsed) + uint64(d)
	high, low := bits.Mul64(target, million)
	low, carry := bits.Add64(low, rate-1, 0)
	high += carry
	if high >= rate {
		return math.MaxInt64 - now
	}
	x, _ := bits.Div64(high, low, rate)
	return time.Duration(min(x-uint64(now-c.since), uint64(math.MaxInt64-now)))
}

// Wall returns the time on the wall clock.
func (c *Clock) Wall(now time.Duration) time.Time {
	reading := c.frozenAt
	if !c.frozen {
		reading = c.Monotonic(now)
	}
	return Epoch.Add(reading).Add(limit(c.offset))
}

// SetDrift makes both clocks run at the speed 1 + ppm/1e6 from now on. If ppm
// is beyond [MaxDrift], it returns an error and changes nothing.
func (c *Clock) SetDrift(now time.Duration, ppm int) error {
	if ppm < -MaxDrift || ppm > MaxDrift {
		return fmt.Errorf("clock drift of %d ppm: want %d to %d", ppm, -MaxDrift, MaxDrift)
	}
	c.elapsed, c.since, c.drift = c.Monotonic(now), now, ppm
	return nil
}

// Jump adds a duration, which may be negative, to the wall clock. The wall
// clock never gets further than [MaxOffset] from the monotonic clock. Jumping back
// by the same durations, in any order, restores the wall clock.
func (c *Clock) Jump(now, by time.Duration) { c.offset += limit(by) }

func limit(offset time.Duration) time.Duration { return min(max(offset, -MaxOffset), MaxOffset) }

// Freeze stops the wall clock until [Clock.Thaw] is called.
func (c *Clock) Freeze(now time.Duration) {
	if !c.frozen {
		c.frozen, c.frozenAt = true, c.Monotonic(now)
	}
}

// Thaw ends [Clock.Freeze]. The wall clock then shows the time that it would
// show if it had not stopped.
func (c *Clock) Thaw(now time.Duration) { c.frozen = false }
