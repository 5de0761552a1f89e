package runner_test

import (
	"slices"
	"strings"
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

// A greeter sends a message to all servers when it starts.
type greeter struct {
	peers    []sim.NodeID
	greeting sim.Message
}

func (g *greeter) Start(env sim.Env) {
	for _, peer := range g.peers {
		env.Send(peer, g.greeting)
	}
}

func (*greeter) Receive(sim.NodeID, sim.Message) {}

func TestSummarySaysHowVersionsWereMixed(t *testing.T) {
	older := hello{}
	type hello struct{ Zone, Rack string }
	newer := hello{Zone: "west"}

	upgrade := func(nodes ...sim.NodeID) faults.Entry {
		const every = faults.Duration(10 * time.Millisecond)
		return faults.Entry{At: 200 * time.Millisecond, Fault: faults.Upgrade{Nodes: nodes, Version: 1, Every: every, Grace: 1}}
	}
	downtime := faults.Entry{At: 100 * time.Millisecond, For: 300 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1, 2}}}
	const untested = "; no run had servers with mixed versions, so rolling upgrades were not tested"
	for name, c := range map[string]struct {
		servers []string
		plan    faults.Plan
		ending  string
	}{
		"no upgrade":    {[]string{"a", "b"}, faults.Plan{}, untested},
		"with downtime": {[]string{"a", "b"}, faults.Plan{downtime, upgrade(1, 2)}, untested},
		"rolling": {
			[]string{"a", "b"}, faults.Plan{upgrade(1, 2)},
			"; 1 run had servers with mixed versions; the conversion between versions dropped hello.Zone (in 1 message)",
		},
		"one server":           {[]string{"a"}, faults.Plan{upgrade(1)}, "; 1 run changed the version of the server"},
		"one server, as it is": {[]string{"a"}, faults.Plan{}, "; no run changed the version of the server, so upgrades were not tested"},
	} {
		s := runner.New("greeters", func(w *sim.World) runner.Setup {
			version := func(m sim.Message) sim.Version {
				return sim.Version{New: func() sim.Node { return &greeter{w.Servers(), m} }, Messages: []sim.Message{m}}
			}
			for _, name := range c.servers {
				w.AddVersions(name, version(older), version(newer))
			}
			return runner.Setup{Span: time.Second}
		})
		examined := mustRun(t, s, runner.Config{Plan: c.plan}).Evidence()
		if !strings.HasSuffix(examined.Summary(), c.ending) {
			t.Errorf("%s: the summary is %q, want the ending %q", name, examined.Summary(), c.ending)
		}
	}
}
