//go:build slow

package flaws

import (
	"os"
	"slices"
	"strconv"
	"testing"

	"seedbed.example/simtest"
)

// The nightly checks set SLOW_THIRD to 0, 1 or 2, and so run another third of the seeds each day.
func TestFixedWorldsHoldInALongSearch(t *testing.T) {
	seeds := 5001
	which := os.Getenv("SLOW_THIRD")
	if which != "" {
		third, err := strconv.Atoi(which)
		if err != nil {
			t.Fatalf("SLOW_THIRD: %v", err)
		}
		seeds /= 3
		t.Setenv("SEEDBED_FROM", strconv.Itoa(third*seeds))
	}
	for _, flaw := range All {
		if !slices.Contains(sameFix, flaw.Name) {
			t.Run(flaw.Name, func(t *testing.T) { simtest.Run(t, simtest.Seeds(seeds), flaw.Fixed) })
		}
	}
}
