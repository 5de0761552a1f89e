package cli

import (
	"strings"
	"testing"

	"seedbed.example/internal/search/shrinker"
)

func TestShrinkingClaimsNoGrowth(t *testing.T) {
	for after, want := range map[shrinker.Size]string{
		{Faults: 2, Operations: 102}:  "from 10 faults to 2 faults.",
		{Faults: 12, Operations: 5}:   "from 96 operations to 5 operations.",
		{Faults: 10, Operations: 102}: "It has 10 faults and 102 operations, and shrinking removed none.",
	} {
		s := shrunkObject{Before: shrinker.Size{Faults: 10, Operations: 96}, After: after}
		if got := s.String(); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
