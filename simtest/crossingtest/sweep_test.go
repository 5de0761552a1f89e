//go:build slow

package crossingtest

import (
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
)

// A change gives the seeds other runs, so only a bug that is found easily must be found after each change too.
const (
	easyFailures = 5
	easySeeds    = 300
	spareFactor  = 10
	correctSeeds = 60
)

// generalChanges returns those that any world of nodes can have.
func generalChanges() []change {
	return slices.DeleteFunc(slices.Clone(changes), func(c change) bool { return c.needs&^hasNodes != 0 })
}

// mustHold searches a correct system after each change.
func mustHold(t *testing.T, s *runner.Scenario) {
	for _, c := range generalChanges() {
		verdict, why := c.search(t, s, "", correctSeeds)
		if verdict != checkers.Holds {
			t.Errorf("with %s, the correct system is %s: %.1000s", c.name, verdict, why)
		}
	}
}

// mustFail searches a broken system after each change, if its bug is an easy one.
func mustFail(t *testing.T, s *runner.Scenario, mistake string) {
	h := explore.Hunt{Scenario: s, Config: runner.Config{Mixed: true, Mistake: mistake}, Seeds: easySeeds, Workers: 1, KeepGoing: true}
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if len(report.Failures) < easyFailures {
		return
	}
	for _, c := range generalChanges() {
		verdict, why := c.search(t, s, mistake, spareFactor*easySeeds)
		if verdict != checkers.Violated {
			t.Errorf("with %s, the verdict on %q is %s, though %d of %d seeds fail without: %s",
				c.name, mistake, verdict, len(report.Failures), easySeeds, why)
		}
	}
}

func TestNoChangeMattersForPublishedFlaws(t *testing.T) {
	for _, flaw := range flaws.All {
		t.Run(flaw.Name, func(t *testing.T) {
			t.Parallel()
			p := published(flaw.Name, 0)
			mustHold(t, p.scenario(variant{}))
			mustFail(t, p.scenario(variant{broken: true}), "")
		})
	}
}

func TestNoChangeMattersForInjectedBugs(t *testing.T) {
	for _, s := range bundled.All() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			mustHold(t, s)
			for _, m := range s.Mistakes {
				mustFail(t, s, m.ID)
			}
		})
	}
}
