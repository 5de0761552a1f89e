package runner

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/shadow"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Config describes one run of a scenario. To get the run that go test makes of a seed, set Mixed as well as Seed.
type Config struct {
	Seed       uint64
	Parameters map[string]string   // by name; the others have their defaults
	Mistake    string              // ID of the injected bug, "" for none
	Plan       faults.Plan         // nil: drawn from the seed by the profile that the parameter "faults" names
	LimitPlan  bool                // leave out from Plan what the [Setup] excludes, and what exceeds its limits
	Choices    choice.Mode         // how choices are made; by default by the seed
	Overrides  []choice.Override   // answers to single choices, which replace those of Choices
	Source     choice.Source       // replaces Choices for one run; no repro file can name it
	Record     bool                // record a trace
	Calls      bool                // record the system calls of machines too
	Cover      bool                // collect the abstract states of nodes that publish one
	Decisions  *choicelog.Recorder // records every choice of the run, if not nil
	Guard      bool                // check all messages after each handler, and not a sample: [sim.Options.Guard]
	EventLimit uint64              // 0: the engine's default
	Monitor    *engine.Monitor     // observes the run, if not nil

	// Sweep, if it is not 0, fills [Result.Places], with plans for up to this number of passes of each code location.
	// It changes no run of nodes or machines. A program may make its system calls in another order, which is as possible.
	Sweep int

	// Mixed replaces the profile "swarm" by "mix" where it is only a default: of the parameter "faults", or of
	// [Setup.Faults]. All public ways to run a scenario set it. Strategies and stored runs may leave it out.
	Mixed bool

	// Drawn has the parameters that the search has drawn with a plan, such as a longer span. [Result.Config] has them, so
	// that the same configuration with a Plan has those sizes too. Parameters take precedence.
	Drawn Values `json:"-"`

	// WithoutC has the import paths of programs that are built without cgo if they can be. A saved run keeps its builds so.
	WithoutC []string

	// Steps is not for users: its type is internal, and may change in any release. Seedbed sets it for a failure of
	// nodes that was shrunk to a list of steps. Plan then has only the faults that are no steps, such as those of
	// clocks and disks.
	Steps *steplist.List `json:"-"`

	// Script, if it is not nil, takes the place of a list of Steps that is empty. See simtest.Fixture for KeepLimits.
	Script     func(*sim.Script) `json:"-"`
	KeepLimits bool              `json:"-"`

	// LowLimits makes a cheap trial of whether the run runs away: see [engine.World.LowerLimits]. No file has it.
	LowLimits bool `json:"-"`

	// SparesSecondNodes checks invariants only in memory, which changes no trace. No file has it: see [Config.LookFor].
	SparesSecondNodes bool `json:"-"`
}

// LookFor lets a run leave out costly checks that can't show a violation again.
func (c *Config) LookFor(v *checkers.Violation) {
	c.SparesSecondNodes = !shadow.IsNeededFor(v.Checker, v.Message)
}

// source returns the source that answers the choices of a run, and the part of it that has the overrides, if
// there are any.
func (c *Config) source() (source choice.Source, overridden *choicelog.Overridden, open *openMode) {
	switch {
	case c.Source != nil:
		source = c.Source
	case c.Plan == nil && c.Choices == choice.Mode{}:
		open = &openMode{seed: choice.Seed(c.Seed)}
		source = open
	default:
		source = c.Choices.Source(c.Seed)
	}
	if len(c.Overrides) > 0 {
		overridden = choicelog.WithOverrides(source, c.Overrides)
		source = overridden
	}
	if c.Decisions != nil {
		source = c.Decisions.SetBase(source)
	}
	return source, overridden, open
}

// An openMode answers as a seed does, unless the profile turns it into a PCT. Which profile a run has is known only
// when its world has been built.
type openMode struct {
	seed choice.Seed
	pct  choice.Source
}

// Choose implements [choice.Source].
func (m *openMode) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if m.pct != nil {
		return m.pct.Choose(topic, index, n)
	}
	return m.seed.Choose(topic, index, n)
}

// defaultProfile returns the profile of a run for which nobody has named one.
func (c *Config) defaultProfile() string {
	if c.Mixed {
		return string(faults.ProfileMix)
	}
	return string(faults.ProfileSwarm)
}

// DelayAll is the fault with which probabilistic concurrency testing chooses the delay of each message.
var DelayAll = faults.Entry{Fault: faults.Delay{Rate: choice.Always, By: faults.Duration(time.Second)}}
