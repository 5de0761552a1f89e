package stepshrinker

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"math"
	"slices"
	"time"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// A candidate is a list, with the faults that are no steps.
type candidate struct {
	plan  faults.Plan
	steps []steplist.Step
	eager int // see [steplist.List.Eager]
}

// A minimizer is a shrink in progress.
type minimizer struct {
	Shrink
	ctx    context.Context
	config runner.Config
	trial  steplist.Trial
	left   int  // of the budget
	stuck  bool // a run does not end, and each further one would keep a core busy too

	origin, span time.Duration // when the fault phase begins and ends
	advances     bool          // see [minimizer.advanceLastingFaults]

	without  []string // see [steplist.List]
	punctual []int    // see there too

	best     candidate // it has been played: it has the failure, and its run takes exactly its steps
	playback           // of best
	cost     cost      // of best
	tried    map[string]bool
}

// A cost says how hard a run is to follow. Its most important number is the first.
type cost struct {
	length  int // in steps, of which a fault counts as several
	unusual int // steps that need an explanation of their own, such as a wait or a duplicate
	jumps   int // steps that don't follow from the one before
}

func (c cost) less(other cost) bool {
	return cmp.Or(c.length-other.length, c.unusual-other.unusual, c.jumps-other.jumps) < 0
}

// costOf returns the cost of a run that has taken some steps.
func (m *minimizer) costOf(plan faults.Plan, played playback) cost {
	const stepsPerFault = 4
	taken := played.taken
	length := len(taken) + played.printedOfTail() + stepsPerFault*len(plan)
	if m.trial.Extent >= steplist.ListHealed {
		// The recovery would start those nodes, and the report would have to tell all that happens without them.
		length += stepsPerFault * leftDown(taken)
	}
	var unusual, jumps int
	for i, t := range taken {
		if t.Do.EndsNode() {
			length++
		}
		jump := t.Do == steplist.Deliver && i > 0 && t.By != taken[i-1].ID
		toItself := t.From == t.Node // which a reader expects to arrive at once
		for _, odd := range []bool{t.At > 0, t.Again, t.Within != "", jump && toItself} {
			if odd {
				unusual++
			}
		}
		if t.Late || jump {
			jumps++
		}
	}
	return cost{length, unusual, jumps}
}

// leftDown returns the number of crashes without a restart.
func leftDown(taken []steplist.Taken) (n int) {
	for _, t := range taken {
		if t.Do.EndsNode() {
			n++
		} else if t.Do == steplist.Restart && n > 0 {
			n--
		}
	}
	return n
}

func (m *minimizer) running() bool { return m.left > 0 && !m.stuck && m.ctx.Err() == nil }

// begin makes a list the best one, and reports whether it has the failure.
func (m *minimizer) begin(s start) bool {
	m.trial.Extent, m.trial.Until = s.extent, s.until
	m.advances = s.advances
	m.cost, m.tried = cost{length: math.MaxInt}, make(map[string]bool)
	return m.try(s.candidate)
}

// trySteps is try for the best plan with the steps of some lists.
func (m *minimizer) trySteps(parts ...[]steplist.Step) bool {
	if !m.running() {
		return false
	}
	steps := slices.Concat(parts...)
	var key []byte
	for _, s := range steps {
		key = binary.AppendUvarint(key, uint64(s.ID))
		key = binary.AppendUvarint(key, uint64(s.At))
	}
	if m.tried[string(key)] {
		return false
	}
	m.tried[string(key)] = true
	return m.try(candidate{plan: m.best.plan, steps: steps})
}

// try runs a candidate. If it fails at a lower cost, the steps that it has really taken become the best list.
func (m *minimizer) try(c candidate) bool {
	c = m.advanceLastingFaults(c)
	played, fails := m.play(c, m.trial)
	if !fails || !m.cheaper(c.plan, played) {
		return false
	}

	// A skipped step may have let time pass, and a check may misjudge a run without its whole recovery.
	confirmation := m.trial
	if m.trial.Extent != steplist.ListOnly {
		confirmation.Extent, confirmation.NotesTail = steplist.WholeRun, true
	}
	if !played.follows(c.steps) || c.eager != 0 || confirmation != m.trial {
		played, fails = m.confirm(c.plan, played, confirmation)
		if !fails {
			return false
		}
	}
	m.best, m.playback = candidate{plan: c.plan, steps: steplist.StepsOf(played.taken)}, played
	m.cost = m.costOf(c.plan, played)
	return true
}

// confirm plays the steps that a run has taken, and reports whether they fail at a lower cost than the best list. If that
// run takes other steps again, nobody has seen those fail as a list, so they are played too.
func (m *minimizer) confirm(plan faults.Plan, played playback, trial steplist.Trial) (_ playback, ok bool) {
	const attempts = 3
	for range attempts {
		steps := steplist.StepsOf(played.taken)
		played, ok = m.play(candidate{plan: plan, steps: steps}, trial)
		if !ok || !m.cheaper(plan, played) {
			break
		}
		if played.follows(steps) {
			return played, true
		}
	}
	return playback{}, false
}

func (m *minimizer) cheaper(plan faults.Plan, played playback) bool {
	return m.costOf(plan, played).less(m.cost)
}

func (m *minimizer) play(c candidate, trial steplist.Trial) (_ playback, fails bool) {
	result := m.run(m.configOf(c, &trial))
	if result == nil {
		return playback{}, false
	}
	return playbackOf(result), m.Fails(result)
}

func (m *minimizer) status() progress.Status {
	if m.best.steps == nil {
		return progress.Textf("shrinking: making a list of steps")
	}
	return progress.Textf("shrinking: %s left", prose.LargeCount(len(m.best.steps), "step"))
}

// run makes a run within the budget, or returns nil.
func (m *minimizer) run(config runner.Config) *runner.Result {
	if !m.running() {
		return nil
	}
	m.left -= costOfRun
	result, err := m.Executor.Try(m.ctx, config)
	_, m.stuck = errors.AsType[*executor.StuckError](err)
	if err != nil {
		return nil
	}
	m.left -= int(result.World.Work())
	m.Display.Update(m.status)
	return result
}
