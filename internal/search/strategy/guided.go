package strategy

import (
	"iter"
	"slices"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim/choice"
)

// generationSize is the number of runs that the guided search chooses at a
// time. A larger generation learns less often; a smaller one leaves cores idle
// more often, while they wait for its last run.
const generationSize = 64

// guided is a coverage-guided search. Coverage is the set of abstract states
// that nodes report (see [sim.Stated]). It keeps the runs that reached a new
// state, and mutates them. A quarter of all runs are new seeds.
type guided struct {
	base runner.Config
	from uint64 // next new seed
	draw *choice.Stream
	seen map[uint64]struct{}
	kept []parent

	nodes uint64 // servers that can have faults; 0 before the first outcome
}

// A parent is a run that is kept for mutation.
type parent struct {
	seed uint64
	plan faults.Plan
}

func newGuided(h *Options) (Search, error) {
	g := &guided{base: h.Config, from: h.From, seen: make(map[uint64]struct{})}
	g.base.Cover = true
	g.base.Mixed = false // a mutant has only the seed and the plan of its parent, not the choices of a PCT run
	g.draw = choice.NewStream(choice.Seed(h.From), "guided", "runs")
	return g, nil
}

func (g *guided) Generation() iter.Seq[runner.Config] {
	configs := make([]runner.Config, generationSize)
	for i := range configs {
		configs[i] = g.next()
	}
	return slices.Values(configs)
}

func (g *guided) next() runner.Config {
	config := g.base
	if len(g.kept) == 0 || g.draw.N(4) == 0 {
		config.Seed = g.from
		g.from++
		return config
	}
	m := mutant{parent: g.pick(), other: g.pick(), nodes: g.nodes, draw: g.draw}
	m.mutate()
	config.Seed, config.Plan, config.LimitPlan = m.seed, m.plan, true
	return config
}

// pick draws two parents and returns the one that was kept later: its state was
// reached by fewer runs.
func (g *guided) pick() parent {
	kept := uint64(len(g.kept))
	return g.kept[max(g.draw.N(kept), g.draw.N(kept))]
}

func (g *guided) Learn(o *executor.Outcome) {
	g.nodes = uint64(o.Nodes)
	isNew := false
	for _, state := range o.States {
		if _, seen := g.seen[state]; !seen {
			g.seen[state] = struct{}{}
			isNew = true
		}
	}
	if isNew {
		g.kept = append(g.kept, parent{o.Config.Seed, o.Plan})
	}
}

func (g *guided) Figures() []Figure {
	return []Figure{{"states seen", uint64(len(g.seen))}, {"runs kept", uint64(len(g.kept))}}
}

func (g *guided) conclude(bool) Conclusion {
	if len(g.seen) > 0 {
		return Conclusion{}
	}
	return Conclusion{Note: "Strategy guided had nothing to guide it and ran one seed after another: " +
		"no node publishes its state (sim.Stated), and machines can't."}
}
