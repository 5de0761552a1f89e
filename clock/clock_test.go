package clock_test

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/clock"
)

const century = 100 * 365 * 24 * time.Hour

// disturb makes random changes to a clock and returns the time of the last one.
func disturb(t *rapid.T, c *clock.Clock) (now time.Duration) {
	for range rapid.IntRange(0, 5).Draw(t, "changes") {
		now += time.Duration(rapid.Int64Range(0, int64(century/10)).Draw(t, "passes"))
		switch rapid.IntRange(0, 3).Draw(t, "change") {
		case 0:
			drift(t, c, now)
		case 1:
			c.Jump(now, time.Duration(rapid.Int64Range(-int64(time.Hour), int64(time.Hour)).Draw(t, "by")))
		case 2:
			c.Freeze(now)
		case 3:
			c.Thaw(now)
		}
	}
	return now
}

// drift sets the drift of a clock to a random value.
func drift(t *rapid.T, c *clock.Clock, now time.Duration) {
	if err := c.SetDrift(now, rapid.IntRange(-clock.MaxDrift, clock.MaxDrift).Draw(t, "ppm")); err != nil {
		t.Fatal(err)
	}
}

// passes draws a duration of up to five years.
func passes(t *rapid.T) time.Duration {
	return time.Duration(rapid.Int64Range(0, int64(century/20)).Draw(t, "passes"))
}

func TestMonotonicClockNeverGoesBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var c clock.Clock
		last := time.Duration(-1)
		now := time.Duration(0)
		for range 10 {
			reading := c.Monotonic(now)
			if reading < last {
				t.Fatalf("the clock showed %v after %v", reading, last)
			}
			last = reading
			drift(t, &c, now)
			if after := c.Monotonic(now); after != reading {
				t.Fatalf("a change of drift moved the clock from %v to %v", reading, after)
			}
			now += passes(t)
		}
	})
}

func TestUntilIsTheMinimalWait(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var c clock.Clock
		now := disturb(t, &c)
		d := time.Duration(rapid.Int64Range(1, int64(365*24*time.Hour)).Draw(t, "d"))
		wait := c.Until(now, d)
		if got := c.Monotonic(now+wait) - c.Monotonic(now); got < d {
			t.Fatalf("after %v of true time, the clock has advanced by %v, want %v", wait, got, d)
		}
		if got := c.Monotonic(now+wait-1) - c.Monotonic(now); got >= d {
			t.Fatalf("1ns before %v of true time, the clock has already advanced by %v, want less than %v", wait, got, d)
		}
	})
}

func TestUntilDoesNotOverflow(t *testing.T) {
	for _, ppm := range []int{-clock.MaxDrift, -1, 0, 1, clock.MaxDrift} {
		for _, now := range []time.Duration{0, time.Second, century} {
			for _, d := range []time.Duration{math.MaxInt64, math.MaxInt64 / 10 * 9} {
				var c clock.Clock
				if err := c.SetDrift(0, ppm); err != nil {
					t.Fatal(err)
				}
				if wait := c.Until(now, d); wait < century || now+wait < century {
					t.Errorf("at %v with drift %d, Until(%v) is %v", now, ppm, d, wait)
				}
			}
		}
	}
}

func TestClocksDrift(t *testing.T) {
	for _, ppm := range []int{-clock.MaxDrift, -50, 50, clock.MaxDrift} {
		for _, passed := range []time.Duration{time.Millisecond, time.Hour, century} {
			var c clock.Clock
			if err := c.SetDrift(0, ppm); err != nil {
				t.Fatal(err)
			}
			want := passed + passed/1_000_000*time.Duration(ppm)
			if got := c.Monotonic(passed); got-want < -1 || got-want > 1 {
				t.Errorf("drift %d: got %v after %v, want %v", ppm, got, passed, want)
			}
			if got := c.Wall(passed); !got.Equal(clock.Epoch.Add(c.Monotonic(passed))) {
				t.Errorf("drift %d: the wall clock shows %v, but the monotonic clock %v", ppm, got, c.Monotonic(passed))
			}
		}
	}
}

func TestSetDriftRejectsValuesOutOfRange(t *testing.T) {
	for _, ppm := range []int{clock.MaxDrift + 1, -clock.MaxDrift - 1, math.MaxInt, math.MinInt} {
		var c clock.Clock
		err := c.SetDrift(0, ppm)
		if err == nil || !strings.Contains(err.Error(), strconv.Itoa(ppm)) {
			t.Errorf("drift %d: got error %v, want one with the value", ppm, err)
		}
		if c != (clock.Clock{}) {
			t.Errorf("drift %d: the clock changed", ppm)
		}
	}
}

func TestZeroClockShowsTrueTime(t *testing.T) {
	var c clock.Clock
	for _, now := range []time.Duration{0, 1, time.Second, century} {
		if c.Monotonic(now) != now || !c.Wall(now).Equal(clock.Epoch.Add(now)) || c.Until(now, time.Minute) != time.Minute {
			t.Errorf("at %v the clocks show %v and %v", now, c.Monotonic(now), c.Wall(now))
		}
	}
}

func TestJumpMovesOnlyTheWallClock(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var c clock.Clock
		now := disturb(t, &c)
		by := time.Duration(rapid.Int64Range(-int64(century/2), int64(century/2)).Draw(t, "by"))
		monotonic, wall := c.Monotonic(now), c.Wall(now)
		c.Jump(now, by)
		if c.Monotonic(now) != monotonic || !c.Wall(now).Equal(wall.Add(by)) {
			t.Fatalf("a jump moved the monotonic clock from %v to %v, and the wall clock from %v to %v", monotonic, c.Monotonic(now), wall, c.Wall(now))
		}
	})
}

func TestJumpsAreLimitedToMaxOffset(t *testing.T) {
	for _, by := range []time.Duration{math.MaxInt64, math.MinInt64} {
		var c clock.Clock
		for range 10 {
			c.Jump(0, by)
		}
		if got := c.Wall(0).Sub(clock.Epoch).Abs(); got != clock.MaxOffset {
			t.Errorf("after ten jumps by %v, the offset is %v", by, got)
		}
	}
}

// Faults overlap, and end in any order.
func TestJumpsCanBeUndoneInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var c clock.Clock
		jumps := rapid.SliceOfN(rapid.Int64Range(-int64(clock.MaxOffset), int64(clock.MaxOffset)), 0, 5).Draw(t, "jumps")
		for _, by := range jumps {
			c.Jump(0, time.Duration(by))
		}
		for _, by := range rapid.Permutation(jumps).Draw(t, "undone") {
			c.Jump(0, -time.Duration(by))
		}
		if got := c.Wall(0); !got.Equal(clock.Epoch) {
			t.Fatalf("the wall clock shows %v, want %v", got, clock.Epoch)
		}
	})
}

func TestFreezeStopsTheWallClockUntilThaw(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var c clock.Clock
		now := disturb(t, &c)
		c.Thaw(now)
		running, shown := c, c.Wall(now)
		c.Freeze(now)
		now += passes(t)
		if got := c.Wall(now); !got.Equal(shown) {
			t.Fatalf("frozen at %v, the wall clock shows %v", shown, got)
		}
		if got, want := c.Monotonic(now), running.Monotonic(now); got != want {
			t.Fatalf("with a frozen wall clock, the monotonic clock shows %v, want %v", got, want)
		}
		c.Thaw(now)
		if got, want := c.Wall(now), running.Wall(now); !got.Equal(want) {
			t.Fatalf("after Thaw, the wall clock shows %v, want %v", got, want)
		}
	})
}

// A clock that runs fast, jumps back and freezes.
func Example() {
	var c clock.Clock
	if err := c.SetDrift(0, 50_000); err != nil { // 5% fast
		panic(err)
	}
	fmt.Println("after a minute of true time:", c.Monotonic(time.Minute))
	c.Jump(time.Minute, -10*time.Second)
	fmt.Println("wall:", c.Wall(time.Minute).Format(time.TimeOnly))
	c.Freeze(time.Minute)
	fmt.Println("a minute later, frozen:", c.Wall(2*time.Minute).Format(time.TimeOnly))
	c.Thaw(2 * time.Minute)
	fmt.Println("thawed:", c.Wall(2*time.Minute).Format(time.TimeOnly))
	// Output:
	// after a minute of true time: 1m3s
	// wall: 00:00:53
	// a minute later, frozen: 00:00:53
	// thawed: 00:01:56
}
