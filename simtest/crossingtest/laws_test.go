//go:build long || slow

package crossingtest

import (
	"math/rand/v2"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A leasedCache holds one value for some time. After a start it waits for a lease. It measures both by its wall clock.
type leasedCache struct {
	env             sim.Env
	lease, lifetime time.Duration

	*cacheDisk
}

// A cacheDisk is what survives the crashes of a leasedCache.
type cacheDisk struct {
	value        string
	written, due time.Time
	starts       int
}

func (c *leasedCache) Start(env sim.Env) {
	c.env = env
	c.starts++
	if c.starts > 1 {
		c.due = env.Now().Add(c.lease)
	}
}

func (c *leasedCache) Receive(from sim.NodeID, m sim.Message) {
	now, in := c.env.Now(), m.(history.Input)
	switch {
	case now.Before(c.due):
	case in.F == history.Write:
		c.value, c.written = in.Value, now
		c.env.Send(from, history.Output{})
	case now.Sub(c.written) > c.lifetime:
		c.value = ""
		fallthrough
	default:
		c.env.Send(from, history.Output{Value: c.value, Found: c.value != ""})
	}
}

func TestWeakerClaimNeverFailsWhatAStrongerOnePasses(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	draw := func() time.Duration {
		if random.IntN(4) == 0 { // which is the default of the bound
			return 30 * time.Second
		}
		return time.Second + time.Duration(random.Int64N(int64(90*time.Second)))
	}
	differences := 0
	for seed := range uint64(400) {
		lease, lifetime := draw(), draw()
		verdict := func(bound, stated time.Duration) checkers.Verdict {
			s := scenarios.New(scenarioID, func(w *sim.World) scenarios.Setup {
				disk := new(cacheDisk)
				id := w.AddNode("cache", func() sim.Node { return &leasedCache{lease: lease, lifetime: lifetime, cacheDisk: disk} })
				return scenarios.Setup{
					Workload: scenarios.Workload{Store: scenarios.Server(id, time.Second), Operations: toyRequests},
					Check:    scenarios.Linearizable(w, "register"),
					Faults:   "chaos", Without: []string{"duplicate"}, Bound: bound, Lifetime: stated,
				}
			})
			r, err := s.Run(t.Context(), scenarios.Config{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			return r.Verdict
		}

		bounds, lifetimes := []time.Duration{draw(), draw()}, []time.Duration{draw(), draw()}
		shortBound, longBound := min(bounds[0], bounds[1]), max(bounds[0], bounds[1])
		shortLife, longLife := min(lifetimes[0], lifetimes[1]), max(lifetimes[0], lifetimes[1])
		strong := verdict(shortBound, longLife)
		for _, weak := range [][2]time.Duration{{longBound, longLife}, {shortBound, shortLife}} {
			got := verdict(weak[0], weak[1])
			if strong == checkers.Holds && got != checkers.Holds {
				t.Errorf("seed %d holds with the bound %v and the lifetime %v, and is %s with %v", seed, shortBound, longLife, got, weak)
			}
			if got != strong {
				differences++
			}
		}
	}
	if differences < 30 {
		t.Errorf("the claims have mattered only %d times", differences)
	}
}

// idleAdditions add something that does nothing to a test.
var idleAdditions = []change{
	{name: "a check", setup: func(_ *sim.World, s *runner.Setup) {
		if s.Check == nil && s.Workload.Store == nil {
			s.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil }
		}
	}},
	{name: "a condition", setup: func(_ *sim.World, s *runner.Setup) {
		if s.Missing == nil {
			s.Missing = func() string { return "" }
		}
	}},
	{name: "a client", setup: func(w *sim.World, _ *runner.Setup) { w.Go("idler", func(*sim.Process) {}) }},
	{name: "a server with an assertion", setup: func(w *sim.World, _ *runner.Setup) {
		if len(w.Clients()) == 0 { // servers must come first
			w.Serve("idler", func(p *sim.Process) {
				p.Always("it is idle", true)
				for {
					p.Receive(time.Hour)
				}
			})
		}
	}},
}

// tryAdditions searches the broken system of a pair with each of them.
func tryAdditions(t *testing.T, p pair) {
	broken := variant{broken: true}
	for _, c := range idleAdditions {
		if p.want == checkers.Unknown && c.name == "a check" { // a test whose only flaw is that it has none
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			verdict, why := c.search(t, p.scenario(broken), "", 2*p.seeds)
			p.check(t, broken, verdict, why)
		})
	}
}

func TestIdleAdditionCuresNoFailureOfNodes(t *testing.T) {
	for _, p := range pairsOfNodes {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			tryAdditions(t, p)
		})
	}
}
