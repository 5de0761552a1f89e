// Package stepshrinker turns a shrunk failure of nodes into a list of steps, and deletes steps for as long as it still fails.
//
// No rule knows which steps of a protocol matter, but an experiment does. What is left is short enough to be printed whole.
package stepshrinker

import (
	"context"
	"errors"
	"fmt"
	"time"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// A Shrink looks for the shortest list of steps with a failure.
type Shrink struct {
	Executor executor.Executor
	Fails    func(*runner.Result) bool // whether a run has the failure
	Haste    int                       // divides the budget, for one of many failures
	Display  *progress.Display         // shows how many steps are left; it may be nil
}

// The budget counts events and second nodes, so that a busy computer gives the same list. It is a few seconds, and most failures need a tenth of it.
const (
	budget     = 1_500_000
	costOfRun  = 20     // in events: building its world
	mostEvents = 50_000 // of a failure that is converted
	mostSteps  = 20_000 // of its first list
)

// From returns a run that follows a short list and has the failure of a given run. The result is an ordinary run, with its
// recovery and all checks. When ctx ends, it has the shortest list so far.
//
// If there is no such run, the error says why, in words that can follow "because". Both results are nil for real code,
// whose reports have other steps.
func (s Shrink) From(ctx context.Context, failed *runner.Result) (*runner.Result, error) {
	if !ofNodes(failed) || failed.Config.Source != nil {
		return nil, nil
	}
	if failed.World.Runaway() != nil {
		return nil, errors.New("the system runs away; the steps show only how that begins")
	}
	// With enough lost messages any system misses an objective, whatever its bug is.
	if failed.Violations[0].Excess > 0 {
		return nil, errors.New("the violation is a matter of quantities, which no single step decides")
	}
	// Most events of a stall come after its faults, and trials leave those out.
	if failed.Counts.Events > mostEvents && !stalls(failed) {
		return nil, fmt.Errorf("the run has more than %s events", prose.Large(mostEvents))
	}
	m := &minimizer{Shrink: s, ctx: ctx, config: failed.Config, without: absentFrom(failed), punctual: neverPaused(failed)}
	m.config.Record, m.config.Decisions, m.config.LimitPlan = false, nil, false
	m.config.EventLimit = 4*failed.Counts.Events + 100_000
	var latest time.Duration
	m.trial.Freedoms, latest = failed.Freedoms()
	m.origin, m.span = failed.Origin(), failed.Span()
	whole := budget / max(s.Haste, 1)
	m.left = whole

	starts := m.starts(failed, latest)
	if len(starts) == 0 {
		return nil, fmt.Errorf("the run has more than %s steps", prose.Large(mostSteps))
	}
	for _, start := range starts {
		if start.extent == steplist.WholeRun { // the last resort, even if a list that has proved too long took the budget
			m.left = max(m.left, whole/3)
		}
		if !m.begin(start) {
			continue
		}
		m.minimize()
		config := m.configOf(m.best, nil)
		config.EventLimit = failed.Config.EventLimit
		// A list that has used up the whole budget is finished, since another shrink would end with the same one.
		config.Steps.Unfinished = ctx.Err() != nil || s.Haste > 1 && m.left <= 0
		result, err := executor.Repeat(ctx, s.Executor.Scenario, config)
		if err == nil && s.Fails(result) {
			return result, nil
		}
	}
	if !m.running() {
		return nil, errors.New("shrinking has ended before it had one")
	}
	return nil, errors.New("the failure depends on exact times or random choices")
}

// ofNodes reports whether all events of a run are those of state machines and processes.
func ofNodes(r *runner.Result) bool {
	return r.Inventory().IsEmpty()
}

func (m *minimizer) configOf(c candidate, trial *steplist.Trial) runner.Config {
	config := m.config
	config.Plan = append(faults.Plan{}, c.plan...) // never nil: that would draw a plan
	config.Steps = &steplist.List{Steps: c.steps, Without: m.without, Punctual: m.punctual, Trial: trial, Eager: c.eager}
	return config
}
