package scenarios

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A Config describes one run of a scenario.
type Config struct {
	Seed       uint64
	Parameters map[string]string // by name; the others have their defaults
	Mistake    string            // ID of the planted mistake, "" for none
	Plan       faults.Plan       // nil: drawn from the seed by the profile that the parameter "faults" names
	LimitPlan  bool              // leave out what exceeds the limits of the [Setup] from Plan, instead of refusing it
	Choices    choice.Mode       // how choices are made; by default by the seed
	Overrides  []choice.Override // answers to single choices, which replace those of Choices
	Source     choice.Source     // replaces Choices for one run; no repro file can name it
	Record     bool              // record a trace
	Calls      bool              // record the system calls of machines too
	Cover      bool              // collect the abstract states of nodes that publish one
	Decisions  *choice.Recorder  // records every choice of the run, if not nil
	Guard      bool              // detect messages that are changed after they were sent: [sim.Options.Guard]
	EventLimit uint64            // 0: the engine's default
	Monitor    *sim.Monitor      // observes the run, if not nil
}

// source returns the source that answers the choices of a run, and the part of it that has the overrides, if
// there are any.
func (c *Config) source() (source choice.Source, overridden *choice.Overridden) {
	source = c.Source
	if source == nil {
		source = c.Choices.Source(c.Seed)
	}
	if len(c.Overrides) > 0 {
		overridden = choice.WithOverrides(source, c.Overrides)
		source = overridden
	}
	if c.Decisions != nil {
		source = c.Decisions.SetBase(source)
	}
	return source, overridden
}

// DelayAll is the fault with which a [choice.PCT] chooses the delay of each message.
var DelayAll = faults.Entry{Fault: faults.Delay{Rate: choice.Always, By: faults.Duration(time.Second)}}
