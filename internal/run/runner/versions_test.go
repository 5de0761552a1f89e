package runner_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// versioned has three pingers with two versions, and counts the starts of each version.
func versioned(starts *[2]int, without ...string) *runner.Scenario {
	return runner.New("versions", func(w *sim.World) runner.Setup {
		version := func(number int) sim.Version {
			start := func() sim.Node {
				starts[number]++
				return &pinger{peers: w.Servers()}
			}
			return sim.Version{New: start, Messages: []sim.Message{hello{}}}
		}
		for _, name := range []string{"a", "b", "c"} {
			w.AddVersions(name, version(0), version(1))
		}
		return runner.Setup{Span: time.Second, Without: without}
	})
}

func TestDefaultSearchUpgradesNodes(t *testing.T) {
	for _, without := range [][]string{nil, {"rollback"}, {"upgrade"}} {
		var starts [2]int
		rollbacks := 0
		for seed := range uint64(40) {
			rollbacks += mustRun(t, versioned(&starts, without...), runner.Config{Seed: seed, Mixed: true}).Injected["rollback"]
		}
		if (starts[1] > 0) == slices.Contains(without, "upgrade") || (rollbacks > 0) != (without == nil) {
			t.Errorf("without %v: %d starts of the new version, and %d rollbacks", without, starts[1], rollbacks)
		}
	}
}

func TestListOfStepsFollowsAnUpgrade(t *testing.T) {
	for _, down := range []time.Duration{0, 30 * time.Millisecond} {
		upgrade := faults.Upgrade{
			Nodes: []sim.NodeID{2, 1}, Version: 1, Every: faults.Duration(130 * time.Millisecond), Grace: 1, Down: faults.Duration(down),
		}
		s := versioned(new([2]int))
		config := runner.Config{Plan: faults.Plan{{At: 150 * time.Millisecond, Fault: upgrade}}, Steps: &steplist.List{Observe: true}}
		want := steplist.Timed(conduct.Of(mustRun(t, s, config).World).Taken())
		want = slices.DeleteFunc(want, func(s steplist.Step) bool { return s.At > steplist.Time(500*time.Millisecond) })
		config.Steps = &steplist.List{Steps: want}
		got := conduct.Of(mustRun(t, s, config).World).Taken()
		if !slices.EqualFunc(got, want, func(a steplist.Taken, b steplist.Step) bool { return a.ID == b.ID }) {
			t.Errorf("down for %v: the run takes\n%v, want\n%v", down, got, want)
		}
	}
}
