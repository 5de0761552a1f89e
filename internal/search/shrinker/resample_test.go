//go:build long || slow

// A test inside the package makes go test compile the package a second time, which takes seconds.

package shrinker

import (
	"context"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// Ctrl-C must not wait for thousands of samples that nothing runs.
func TestInterruptedShrinkDrawsNoSamples(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	drawn := 0
	s := sampler{samples: 10, faults: func(c runner.Config, _ *choice.Stream) runner.Config { drawn++; return c }}
	sh := &shrinker{Shrink: Shrink{Scenario: &runner.Scenario{}, Runs: 100}, ctx: ctx}
	sh.shrunk.Result = &runner.Result{}
	cancel()
	if next := sh.trySamples(s, 0); next != 0 || drawn > 0 {
		t.Errorf("%d samples were drawn", drawn)
	}
}
