package strategy

import (
	"iter"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim/choice"
)

// defaultChanges is the approximate number of priority changes per run. It is
// small because most bugs need only a few delays.
const defaultChanges = 3

// pct is probabilistic concurrency testing; see [choice.Mode]. It needs the
// number of steps of a run, which it takes from a first, ordinary run.
type pct struct {
	base    runner.Config
	from    uint64 // next seed
	changes uint64
	steps   uint64 // 0 before the first run
	delays  bool   // a given plan gets the fault that delays messages, which a drawn one gets by itself
}

func newPCT(h *Options) (Search, error) {
	p := &pct{base: h.Config, from: h.From, changes: uint64(h.Depth)}
	p.base.Mixed = false // the mix has PCT runs of its own, with other parameters
	if h.Depth == 0 {
		p.changes = defaultChanges
	}
	return p, nil
}

func (p *pct) Generation() iter.Seq[runner.Config] {
	config := p.base
	config.Seed = p.from
	if p.steps == 0 {
		return slices.Values([]runner.Config{config})
	}
	config.Choices = choice.Mode{Changes: p.changes, Steps: p.steps}
	if p.delays {
		config.Plan = append(faults.Plan{runner.DelayAll}, config.Plan...)
	}
	return seeds{config, p.from}.Generation()
}

// Learn takes the number of messages as the number of steps: nearly all steps
// deliver one.
func (p *pct) Learn(o *executor.Outcome) {
	if p.steps == 0 {
		p.steps = max(o.Counts.Messages, 1)
		p.delays = o.Terms != nil && !o.Terms.Allowance().Excludes(faultkind.Delay)
		p.from++
	}
}

func (p *pct) Figures() []Figure { return []Figure{{"messages and timers of the first run", p.steps}} }
