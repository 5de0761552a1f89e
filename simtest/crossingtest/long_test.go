//go:build long || slow

package crossingtest

import "testing"

func TestEachWayHonoursEachFieldOrSaysSo(t *testing.T) {
	for name, run := range ways() {
		for field := range rows {
			if name == "Rapid" && !isInShape(field) {
				continue
			}
			t.Run(name+"/"+field, func(t *testing.T) {
				t.Parallel()
				trial := newTrial(t, field, true)
				output, holds := run(trial)
				switch {
				case !holds:
					t.Errorf("the world does not hold:\n%s", output)
				case trial.complaint() != "" && !saysNotTested(output, field):
					t.Errorf("%s, and the output does not say that the field was not tested:\n%s", trial.complaint(), output)
				}
			})
		}
	}
}

func TestNoChangeMattersForNodes(t *testing.T) {
	for _, p := range pairsOfNodes {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			tryChanges(t, p)
		})
	}
}

func TestEachWayJudgesNodesAlike(t *testing.T) {
	for _, p := range pairsOfNodes {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			tryWays(t, p, verdictWays)
		})
	}
}
