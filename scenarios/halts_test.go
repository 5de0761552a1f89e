package scenarios_test

import (
	"errors"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestServerThatHaltsAtEveryStartViolatesLiveness(t *testing.T) {
	for name, test := range map[string]struct {
		halts   int
		mayExit []sim.NodeID
		fails   bool
	}{
		"always":      {halts: 1 << 30, fails: true},
		"at first":    {halts: 20},
		"as intended": {halts: 1 << 30, mayExit: []sim.NodeID{1}},
	} {
		failures := 0
		for seed := range uint64(20) {
			result, err := scenarios.New("halts", func(w *sim.World) scenarios.Setup {
				starts := 0
				w.Serve("worker", func(p *sim.Process) {
					if starts++; starts <= test.halts {
						p.Halt(errors.New("no token"))
					}
					p.Sleep(sim.MaxTime)
				})
				return scenarios.Setup{MayExit: test.mayExit}
			}).Run(t.Context(), scenarios.Config{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			for _, v := range result.Violations {
				if failures++; !test.fails || !strings.Contains(v.Message, "no token") {
					t.Errorf("%s, seed %d: %s", name, seed, v.Message)
				}
			}
		}
		if test.fails && failures < 10 {
			t.Errorf("%s: %d of 20 seeds fail", name, failures)
		}
	}
}
