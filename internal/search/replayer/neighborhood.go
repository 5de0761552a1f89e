package replayer

import (
	"maps"
	"slices"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim/choice"
)

// A neighborhood is an endless sequence of runs near a saved one. No single way to vary a run finds all failures again,
// so several take turns.
type neighborhood struct {
	saved    runner.Config
	larger   runner.Config // with its faults, but without its choices and the sizes that shrinking has reduced
	original runner.Config // as it was found; only wideTurns use it
	turns    []turn
	servers  int
	renamed  bool // names of the saved run are gone
}

// A turn is a way to vary a run.
type turn func(*neighborhood, variation) runner.Config

// narrowTurns have only the faults that the failure needs.
var narrowTurns = []turn{
	func(n *neighborhood, v variation) runner.Config {
		return v.sometimes(v.stretched(n.saved), v.shifted, v.retimed, v.recounted)
	},
	func(n *neighborhood, v variation) runner.Config {
		return v.sometimes(v.reseeded(v.stretched(n.saved)), v.shifted, v.recounted)
	},
	func(n *neighborhood, v variation) runner.Config {
		return v.sometimes(v.shifted(n.saved), v.swapped)
	},
	func(n *neighborhood, v variation) runner.Config {
		return v.sometimes(v.reseeded(v.stretched(n.larger)), v.shifted, v.swapped, v.recounted)
	},
}

// wideTurns are for a bug that is likely to be there, even if these faults seldom show it.
var wideTurns = slices.Concat(narrowTurns, []turn{
	func(n *neighborhood, v variation) runner.Config { return v.stretched(n.original) },
	withOriginalFaults, withNewFaults,
	withOriginalFaults, withNewFaults,
	withOriginalFaults,
})

func withOriginalFaults(n *neighborhood, v variation) runner.Config {
	return v.reseeded(v.stretched(n.original))
}

func withNewFaults(n *neighborhood, v variation) runner.Config {
	c := v.reseeded(n.original)
	c.Plan, c.Choices = nil, choice.Mode{}
	return c
}

func newNeighborhood(s *runner.Scenario, r *store.Repro, servers int) *neighborhood {
	n := &neighborhood{saved: r.Config(), turns: narrowTurns, servers: servers}
	n.saved.LimitPlan = true
	n.larger = n.saved
	n.larger.Parameters, n.larger.Overrides = maps.Clone(r.Parameters), nil
	n.larger.Choices = seeded(n.larger.Choices)
	for _, p := range s.Parameters {
		if p.Size && p.ID != "nodes" {
			delete(n.larger.Parameters, p.ID)
		}
	}
	if s.Check(n.larger) != nil {
		n.larger.Parameters = n.saved.Parameters
	}
	return n
}

// config returns a run. It depends on its number alone.
func (n *neighborhood) config(run int) runner.Config {
	v := newVariation(run, n.servers)
	c := n.turns[run%len(n.turns)](n, v)
	if n.renamed {
		c = v.sometimes(c, v.repicked)
	}

	// The world would refuse the whole plan for one fault that has moved beyond the fault phase.
	if span, err := time.ParseDuration(c.Parameters["span"]); err == nil {
		c.Plan = slices.DeleteFunc(slices.Clone(c.Plan), func(e faults.Entry) bool { return e.At >= span })
	}
	return c
}
