package schedules

import (
	"testing"
	"time"
)

func TestPaceIsKeptOnlyIfItSaves(t *testing.T) {
	run := func(cost, cpu time.Duration) *result {
		r := &result{cpu: cpu}
		r.Cost = cost
		return r
	}
	const ms = time.Millisecond
	unpaced, paced := run(0, 2000*ms), run(10*ms, 0)
	for name, test := range map[string]struct {
		slower *result
		want   bool
	}{
		"half of the work":          {run(5*ms, 3000*ms), true},
		"cheap work after the loop": {run(10*ms-time.Microsecond, 800*ms), true},
		"few expensive rounds":      {run(10*ms+time.Microsecond, 54*ms), true},
		"merely expensive":          {run(10*ms, 3000*ms), false},
		"a quieter computer":        {run(10*ms, 800*ms), false},
	} {
		got := paceSaves(unpaced, paced, test.slower)
		if got != test.want {
			t.Errorf("%s: got %t, want %t", name, got, test.want)
		}
	}
}
