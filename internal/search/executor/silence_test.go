package executor

import (
	"testing"
	"time"
)

func TestWhichSilenceIsTooLong(t *testing.T) {
	const s = time.Second
	for _, c := range []struct {
		name           string
		real, computed time.Duration
		tooLong        bool
	}{
		{"an endless loop", 10 * s, 10 * s, true},
		{"work on a crowded computer", 60 * s, 6 * s, false},
		{"an endless loop there", 100 * s, 10 * s, true},
		{"a wait for something outside", 10 * s, s / 100, true},
		{"a short wait", 9 * s, 0, false},
	} {
		if got := (&silence{real: c.real, computed: c.computed}).exceeds(10 * s); got != c.tooLong {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}
