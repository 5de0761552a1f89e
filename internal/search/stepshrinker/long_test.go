//go:build long || slow

package stepshrinker_test

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/dev/spectest"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
)

func TestNoListFailsCorrectCode(t *testing.T) {
	correct := bundled.All()
	for _, flaw := range flaws.All {
		correct = append(correct, runner.Unwrap(scenarios.New(flaw.Name, flaw.Fixed)))
	}
	for _, s := range correct {
		t.Run(s.ID, func(t *testing.T) {
			for _, seed := range slow.Seeds(3, 200) {
				config := runner.Config{Seed: seed, Mixed: true, Steps: &steplist.List{Observe: true}}
				config.Steps = spectest.Scramble(run(t, s, config), seed)
				config.Plan = faults.Plan{}
				r := run(t, s, config)
				if r.Verdict != checkers.Holds {
					t.Fatalf("seed %d: %s %s%v", seed, r.Verdict, r.Reason, r.Violations)
				}
			}
		})
	}
}
