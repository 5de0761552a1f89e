package shrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// A measurement is what the reductions know of the best run beyond its outcome.
type measurement struct {
	choices []choice.Override   // with another answer than that of [shrinker.calm], sorted by key
	own     map[choice.Key]bool // the random numbers that the code has drawn for itself
	size    Size

	plainFaults int // with each strike of a fault that reacts

	decisions []choicelog.Decision // in the order in which they were made
	clients   int                  // their number
	struck    []time.Duration      // for each entry of the plan that counts events, when its count was reached
	origin    time.Duration        // the time of the run from which those of the plan count, and the others here
	faultsEnd time.Duration        // no fault that begins later matters
	invoked   int                  // the number of operations that had begun at the violation
}

// measure repeats the best run, and returns its size and the choices with another than the benign answer. If the shrink
// has ended, it returns no choices.
func (sh *shrinker) measure() ([]choice.Override, Size) {
	m := sh.measurement()
	return m.choices, m.size
}

func (sh *shrinker) measurement() *measurement {
	if sh.measured != nil {
		return sh.measured
	}
	config := sh.best
	config.Decisions = new(choicelog.Recorder)
	result, err := sh.run(sh.ctx, config)
	if err != nil { // only because the shrink has ended, since it has run before
		size := sizeOf(sh.shrunk.Result)
		size.Choices = sh.shrunk.After.Choices
		return &measurement{size: size}
	}
	sh.measured = newMeasurement(result, config.Decisions, sh.calm().Source(sh.best.Seed))
	if sh.best.Choices.Benign {
		sh.best.Overrides = sh.measured.choices // drops overrides that the run does not use
		sh.shrunk.Result.Config.Overrides = sh.measured.choices
	} else if len(sh.best.Overrides) > 0 && sh.service { // as those that leave out the operations of a client that is gone
		unused := result.UnusedOverrides()
		sh.best.Overrides = slices.DeleteFunc(slices.Clone(sh.best.Overrides), func(o choice.Override) bool {
			return slices.Contains(unused, o)
		})
		sh.shrunk.Result.Config.Overrides = sh.best.Overrides
	}
	return sh.measured
}

func newMeasurement(r *runner.Result, recorded *choicelog.Recorder, calm choice.Source) *measurement {
	sameKey := func(a, b choice.Override) bool { return a.Key == b.Key }
	m := &measurement{
		choices:   slices.CompactFunc(recorded.OverridesFor(calm), sameKey),
		own:       make(map[choice.Key]bool),
		size:      sizeOf(r),
		decisions: recorded.Decisions(),
		clients:   len(r.World.Clients()),
		struck:    r.Struck(),
		origin:    r.Origin(),
	}
	m.size.Choices = len(m.choices)
	for _, d := range m.decisions {
		if d.Own {
			m.own[d.Key] = true
		}
	}
	m.plainFaults = len(r.PlainPlan())
	violatedAt := explain.ViolatedAt(r)
	m.faultsEnd = min(violatedAt, r.Span()-1) - m.origin
	for _, op := range r.World.History().Operations() {
		if op.Call <= violatedAt {
			m.invoked++
		}
	}
	return m
}

// operations returns the choices that send operations.
func (m *measurement) operations() []choice.Override {
	return slices.DeleteFunc(slices.Clone(m.choices), func(o choice.Override) bool { return !isOperation(o.Key) })
}
