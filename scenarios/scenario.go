package scenarios

import (
	"context"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A Scenario is a named test of a system. Build creates the cluster for each run; the
// other fields list the parameters that can be set and the bugs that can be
// injected. [Scenario.Run] returns the verdict for one [Config], and may call Build
// several times to reach it. [New] returns a scenario for a function that builds a world.
type Scenario struct {
	ID         string            // the name by which commands and repro files refer to the scenario
	Summary    string            // one line that describes the scenario
	Model      string            // the sequential model that the history is checked against, "" for none
	Checkers   []string          // the names of the checkers that judge a run
	Parameters []Parameter       // the settings that a [Config] or a flag can change
	Mistakes   []mistake.Mistake // the bugs that can be injected

	// Build adds servers, and clients if it has its own, to an empty world. It is nil in the scenarios of package builtin.
	Build func(w *sim.World, values Values, mistake string) Setup

	inner *runner.Scenario // nil unless it is a result of New or wrap
}

// New returns a scenario that runs world, the same function that simtest.Run takes.
// It has the parameters of every workload.
func New(id string, world func(w *sim.World) Setup) *Scenario {
	s := wrap(runner.New(id, nil))
	s.Build = func(w *sim.World, _ Values, _ string) Setup { return world(w) }
	return s
}

// Seedbed's other packages convert scenarios through these variables.
func init() {
	runner.Unwrap = func(public any) *runner.Scenario { return public.(*Scenario).unwrap() }
	runner.Wrap = func(s *runner.Scenario) any { return wrap(s) }
}

// wrap returns the public form of a scenario.
func wrap(s *runner.Scenario) *Scenario {
	return &Scenario{
		ID: s.ID, Summary: s.Summary, Model: s.Model, Checkers: s.Checkers, Parameters: s.Parameters, Mistakes: s.Mistakes,
		inner: s,
	}
}

// unwrap is the inverse of wrap. Its result has the present fields of s, which a user may have changed.
func (s *Scenario) unwrap() *runner.Scenario {
	var inner runner.Scenario
	if s.inner != nil {
		inner = *s.inner
	}
	inner.ID, inner.Summary, inner.Model, inner.Checkers = s.ID, s.Summary, s.Model, s.Checkers
	inner.Parameters, inner.Mistakes = s.Parameters, s.Mistakes
	if build := s.Build; build != nil {
		inner.Build = func(w *sim.World, values Values, mistake string) runner.Setup {
			return build(w, values, mistake).inner()
		}
	}
	return &inner
}

// Check returns an error if the run that config describes is impossible: because of
// an unknown name, a value out of range, or a plan that does not fit.
func (s *Scenario) Check(config Config) error { return s.unwrap().Check(config.inner()) }

// Shape returns what is known about the servers of a run before it begins. Ok is false if
// their number is known only after Build.
func (s *Scenario) Shape(config Config) (shape faults.Shape, ok bool) {
	return s.unwrap().Shape(config.inner())
}

// Run returns the verdict for config. To be sure of it, Run may build and run the world several times, for example to
// repeat a failure without skipping time, or as a control without faults. The result describes the one run that counts.
// docs/reference/repetitions.md lists the reasons to repeat a run.
//
// Config{Seed: n} is the run that go test and the command make of seed n, unless they are given a strategy. If the test or
// the command line sets parameters, give them to Config.Parameters too. The search may choose some, such as the span, so
// to run the Plan of a result again, give its Values as the Parameters. Run does not shrink or save a failure.
//
// Run returns an error if the run is impossible or the test misuses Seedbed, and the error of ctx if ctx ends before
// there is a verdict. What goes wrong in the system under test, panics included, is a violation in the result.
func (s *Scenario) Run(ctx context.Context, config Config) (*Result, error) {
	r, err := s.unwrap().Run(ctx, config.inner())
	if err != nil {
		return nil, err
	}
	config.Parameters, config.Choices = r.Config.Parameters, r.Config.Choices // as the run has completed them
	return &Result{
		Config: config, World: (*sim.World)(r.World),
		Scenario: r.Scenario, Values: r.Values, Plan: r.Plan, Verdict: r.Verdict, Reason: r.Reason,
		Violations: r.Violations, Hash: r.Hash, Counts: r.Counts, Servers: r.Servers, Operations: r.Operations,
		Answered: r.Answered, Simulated: r.Simulated, Injected: r.Injected, Model: r.Model,
	}, nil
}

// A Config describes one run of a scenario. With only a Seed, it is the run that go test makes of that seed.
type Config struct {
	Seed       uint64            // decides the faults and all random choices, unless other fields give them
	Parameters map[string]string // values by name; parameters that are left out have their defaults
	Mistake    string            // ID of the injected bug, "" for none
	Plan       faults.Plan       // the faults; if nil, the profile in the parameter "faults" draws them
	Choices    choice.Mode       // how choices are made; by default by the seed
	Overrides  []choice.Override // answers to single choices, which replace those of Choices
	Source     choice.Source     // replaces Choices for one run; no repro file can name it
	Record     bool              // record a trace, for [sim.World.Trace]
	Guard      bool              // check all messages after each handler, and not a sample: [sim.Options.Guard]
	EventLimit uint64            // the number of events after which the run fails; default 20 million
}

func (c Config) inner() runner.Config {
	return runner.Config{
		Seed: c.Seed, Parameters: c.Parameters, Mistake: c.Mistake, Plan: c.Plan, Choices: c.Choices, Overrides: c.Overrides,
		Source: c.Source, Record: c.Record, Guard: c.Guard, EventLimit: c.EventLimit, Mixed: true,
	}
}

// A Result is the outcome of one run.
type Result struct {
	Scenario   string               // the ID of the scenario
	Config     Config               // the description of the run
	Values     Values               // the value of every parameter
	Plan       faults.Plan          // the faults that were given or drawn
	Verdict    checkers.Verdict     // holds, violated or unknown
	Reason     string               // why the verdict is unknown
	Violations []checkers.Violation // what is wrong, if the verdict is violated
	Hash       sim.Hash             // the hash of all events, which identifies the run
	Counts     sim.Counts           // the numbers of events and messages
	Servers    int                  // the number of servers
	Operations int                  // the number of operations in the history
	Answered   int                  // the number of operations whose outcome is known
	Simulated  time.Duration        // the virtual time that the run took
	Injected   map[string]int       // how often each kind of fault occurred; 0 for kinds that the profile might have drawn
	World      *sim.World           // the world after the run, with its trace, history and nodes
	Model      models.Model         // the model that the history is checked against, or the zero value
}
