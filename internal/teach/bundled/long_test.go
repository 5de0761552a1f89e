//go:build long || slow

package bundled_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// variations returns the parameters to test a scenario with: the defaults, every fault
// profile, every word that a parameter can be, and the smallest clusters.
func variations(s *runner.Scenario) []map[string]string {
	all := []map[string]string{{}}
	for _, p := range s.Parameters {
		for _, word := range p.OneOf {
			if word != p.Default {
				all = append(all, map[string]string{p.ID: word})
			}
		}
		if p.ID == "nodes" {
			for n := p.Int.Min; n <= p.Int.Min+1; n++ {
				all = append(all, map[string]string{p.ID: fmt.Sprint(n), "clients": "2"})
			}
		}
	}
	return all
}

func TestCorrectProtocolsHold(t *testing.T) {
	for _, s := range bundled.All() {
		seeds := uint64(40)
		if s.ID == "service" || s.ID == "crdt" || s.ID == "dynamo" { // whose runs take longest
			seeds = slow.Or[uint64](15, 40)
		}
		holds(t, s, seeds, variations(s)...)
	}
}

func TestNoMessageIsChangedAfterItWasSent(t *testing.T) {
	for _, s := range bundled.All() {
		for _, parameters := range variations(s) {
			if !slow.Enabled { // the guard makes a run many times slower
				if profile := parameters["faults"]; profile != "" && profile != "chaos" {
					continue
				}
				parameters["span"], parameters["operations"] = "2s", "60"
			}
			guarded := runScenario(t, s, runner.Config{Parameters: parameters, Guard: true})
			plain := runScenario(t, s, runner.Config{Parameters: parameters})
			if len(guarded.Violations) > 0 || guarded.Hash != plain.Hash {
				t.Errorf("%s, %v: hash %v with the guard, %v without; %v", s.ID, parameters, guarded.Hash, plain.Hash, guarded.Violations)
			}
		}
	}
}

// The points and alternatives that a scenario declares are those that its servers reach.
func TestDeclaredPointsAndAlternativesAreReached(t *testing.T) {
	for _, s := range bundled.All() {
		var declared runner.Setup
		spy := *s
		spy.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			declared = s.Build(w, values, mistake)
			return declared
		}
		reached := make(map[string]bool)
		for seed := range uint64(60) {
			if !slow.Enabled && seed >= 3 && len(reached) >= len(declared.Points)+len(declared.Alternatives) {
				break
			}
			config := runner.Config{Seed: seed, Record: true, Parameters: map[string]string{"faults": "chaos"}}
			for _, e := range runScenario(t, &spy, config).World.Trace().Events {
				switch {
				case e.Kind == sim.PointEvent:
					reached["point: "+e.Name] = true
				case e.Kind == sim.FaultEvent && e.Name == "buggify" && e.Node != 0:
					reached["alternative: "+e.Detail] = true
				}
			}
		}
		var want []string
		for _, name := range declared.Points {
			want = append(want, "point: "+name)
		}
		for _, name := range declared.Alternatives {
			want = append(want, "alternative: "+name)
		}
		slices.Sort(want)
		if diff := cmp.Diff(want, slices.Sorted(maps.Keys(reached))); diff != "" {
			t.Errorf("%s (-declared +reached):\n%s", s.ID, diff)
		}
	}
}

// Servers send messages of all kinds that a scenario declares.
func TestDeclaredKindsAreSent(t *testing.T) {
	for _, s := range bundled.All() {
		var left []string
		spy := *s
		spy.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			setup := s.Build(w, values, mistake)
			left = setup.Kinds
			return setup
		}
		runScenario(t, &spy, runner.Config{})
		left = slices.Clone(left)
		for seed := uint64(0); seed < 20 && len(left) > 0; seed++ {
			for _, parameters := range variations(s) {
				if len(left) == 0 && !slow.Enabled {
					break
				}
				if parameters["faults"] != "" { // with chaos in its place, the run would be the first one again
					continue
				}
				parameters["faults"] = "chaos"
				for _, e := range runScenario(t, s, runner.Config{Seed: seed, Record: true, Parameters: parameters}).World.Trace().Events {
					left = slices.DeleteFunc(left, func(kind string) bool { return e.Kind == sim.SendEvent && e.Name == kind })
				}
			}
		}
		if len(left) > 0 {
			t.Errorf("%s: no message was sent of the kinds %q", s.ID, left)
		}
	}
}

// Only async mode loses acknowledged updates. Reads are stale only if any replica answers
// them.
func TestOnlyAsyncModeLosesUpdates(t *testing.T) {
	for _, mode := range []string{"sync", "semi-sync", "async"} {
		for _, reads := range []string{"primary", "any"} {
			lost, stale := false, false
			for seed := range uint64(40) {
				result := runScenario(t, bundled.PrimaryBackup(), runner.Config{Seed: seed, Parameters: map[string]string{"mode": mode, "reads": reads}})
				stale = stale || len(checkers.MeasureStaleness(result.World.History()).Stale) > 0
				for _, s := range result.World.Situations() {
					lost = lost || s.Name == "an acknowledged update was lost" && s.Held > 0
				}
			}
			if lost != (mode == "async") {
				t.Errorf("mode %s, reads %s: acknowledged updates were lost: %v", mode, reads, lost)
			}
			if mode != "async" && stale != (reads == "any") {
				t.Errorf("mode %s, reads %s: reads were stale: %v", mode, reads, stale)
			}
		}
	}
}
