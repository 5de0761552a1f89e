package duration

import (
	"testing"
	"time"
)

func TestSpacesAroundUnitsMeanNothing(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"1.2s":        1200 * time.Millisecond,
		"1.2 s":       1200 * time.Millisecond,
		" 20  ms ":    20 * time.Millisecond,
		"5\u00a0µs":   5 * time.Microsecond,
		"1 h 2 m 3 s": time.Hour + 2*time.Minute + 3*time.Second,
	} {
		if got, err := Parse(text); got != want || err != nil {
			t.Errorf("%q: got %v and %v, want %v", text, got, err, want)
		}
	}
}

func TestOtherSpacesAreErrors(t *testing.T) {
	for _, text := range []string{"1 2s", "1 .5s", "1. 5s", "1m s", "1 m s", "5 ", " "} {
		if got, err := Parse(text); err == nil {
			t.Errorf("%q was read as %v", text, got)
		}
	}
}
