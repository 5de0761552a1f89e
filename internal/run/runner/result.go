package runner

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A Result is the outcome of one run.
type Result struct {
	Scenario   string
	Config     Config
	Values     Values // every parameter
	Plan       faults.Plan
	Verdict    checkers.Verdict
	Reason     string // why the verdict is unknown
	Violations []checkers.Violation
	Hash       sim.Hash
	Counts     sim.Counts
	Servers    int // number of servers
	Operations int // in the history
	Answered   int // operations whose outcome is known
	Simulated  time.Duration
	Injected   map[string]int // how often each kind of fault occurred; 0 for kinds that the profile might have drawn
	Late       int            // faults that began when all clients had finished
	World      *engine.World  // after the run: its trace, history and nodes
	Model      models.Model   // that the history is checked against; the zero value if there is none

	// Places has the plans that aim faults at each code location that the run passed, if [Config.Sweep] is set: see
	// [faults.Profile.Sweep].
	Places [][]faults.Plan

	driven     bool // see [Result.Driven]
	injector   *faults.Injector
	overridden *choicelog.Overridden // nil without overrides
	reasonKind reason.Kind           // of Reason
	evidence   evidence.Evidence
	lengths
	ofService bool  // see [Result.IsService]
	ownSizes  sizes // see [Result.OwnSizes]
	repeats   bool  // the run repeats one that has failed

	inSeries

	pairing
}

// A pairing joins a run that follows a plan with one that follows a list of steps.
type pairing struct {
	listed, planned *Result // see [Result.Pair]
	unlisted        string  // see [Result.Unlisted]
}

// lengths says how long the phases of a run were.
type lengths struct {
	span    time.Duration // when the fault phase has ended
	rest    restRecord
	skipped time.Duration // see [Result.Skipped]
}

// inSeries is what a result tells the series that its run belongs to.
type inSeries struct {
	run     *run    // nil if a test has driven the world
	attempt attempt // that has made the run
	hurried bool    // see [surroundings.Purpose.MayHurry]
}

// NotInjected returns the entries of the plan that did not occur.
func (r *Result) NotInjected() faults.Plan { return r.injector.NotInjected() }

// UnusedOverrides returns the overrides of choices that the run never made.
func (r *Result) UnusedOverrides() []choice.Override {
	if r.overridden != nil {
		return r.overridden.Unused()
	}
	return nil
}

// countWorld sets the figures that the world of a run has.
func (r *Result) countWorld(w *engine.World) {
	r.Hash = w.Hash()
	r.Counts = w.Counts()
	r.Simulated = w.Now()
	r.Operations = w.History().Len()
	for _, op := range w.History().Operations() {
		if op.Outcome != history.Unknown {
			r.Answered++
		}
	}
}

// countFaults sets the figures of the faults. Possible has the kinds that the profile might have drawn.
func (r *Result) countFaults(injector *faults.Injector, possible []string) {
	r.injector = injector
	r.Late = injector.Late()
	r.Injected = injector.Injected()
	for _, kind := range possible {
		r.Injected[kind] += 0 // an entry with 0 lets a hunt notice a kind that never occurs
	}
}
