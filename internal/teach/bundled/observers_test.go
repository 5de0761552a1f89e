//go:build long || slow

package bundled_test

import (
	"testing"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// Each observer is plugged in alone. Invariants, which only examples declare, have such a test in their package.
func TestNoObserverChangesARun(t *testing.T) {
	var seen engine.EventKind
	everything := func(s *runner.Scenario, _ *runner.Config) {
		build := s.Build
		s.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			(*engine.World)(w).WatchDisks()
			(*engine.World)(w).Observe(^engine.EventKind(0), engine.ObserverFunc(func(e engine.Event) { seen |= e.Kind }))
			return build(w, values, mistake)
		}
	}
	observers := map[string]func(*runner.Scenario, *runner.Config){
		"the recorder":          func(_ *runner.Scenario, c *runner.Config) { c.Record = true },
		"the thorough guard":    func(_ *runner.Scenario, c *runner.Config) { c.Guard = true },
		"coverage":              func(_ *runner.Scenario, c *runner.Config) { c.Cover = true },
		"a sweep":               func(_ *runner.Scenario, c *runner.Config) { c.Sweep = 1 },
		"the log of steps":      func(_ *runner.Scenario, c *runner.Config) { c.Steps = &steplist.List{Observe: true} },
		"one of all the events": everything,
	}
	for _, s := range bundled.All() {
		for seed := range slow.Or[uint64](2, 20) {
			plain := runScenario(t, s, runner.Config{Seed: seed, Mixed: true})
			for name, plugIn := range observers {
				observed, config := *s, runner.Config{Seed: seed, Mixed: true}
				plugIn(&observed, &config)
				got := runScenario(t, &observed, config)
				if got.Hash != plain.Hash || got.Verdict != plain.Verdict {
					t.Errorf("%s, seed %d: %v and %s, but %v and %s with %s",
						s.ID, seed, plain.Hash, plain.Verdict, got.Hash, got.Verdict, name)
				}
			}
		}
	}

	const usual = engine.Sent | engine.Delivered | engine.Operating | engine.TimerFired | engine.Died | engine.Closed
	if seen&usual != usual {
		t.Errorf("the observer of all events has seen only the kinds %b", seen)
	}
}
