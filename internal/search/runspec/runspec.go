// Package runspec describes a run as data, and has the edits of that description which several stages of the pipeline make.
package runspec

import (
	"maps"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// MaxBytes is the largest file with a run or a plan that is read.
const MaxBytes = 16 << 20

// A RunSpec is everything that determines a run, as JSON. Repro files, the state of hunts, worker processes and
// fleets describe runs with it and with nothing else.
type RunSpec struct {
	Scenario   string            `json:"scenario"`
	Parameters runner.Values     `json:"parameters"`
	Mistake    string            `json:"mistake,omitempty"`
	Seed       uint64            `json:"seed"`
	Choices    choice.Mode       `json:"choices,omitzero"`
	Overrides  []choice.Override `json:"overrides,omitempty"`
	Plan       faults.Plan       `json:"plan"` // null draws a plan, and an empty one has no faults
	LimitPlan  bool              `json:"limitPlan,omitempty"`
	Guard      bool              `json:"guard,omitempty"`
	EventLimit uint64            `json:"eventLimit,omitempty"`
	Mixed      bool              `json:"mixed,omitempty"`
	WithoutC   []string          `json:"withoutC,omitempty"`
	Steps      *steplist.List    `json:"steps,omitempty"`
}

// Of returns the description of a run. It has the fields of config that determine the run, not those that
// observe it. It can't describe config.Source.
func Of(scenario string, c runner.Config) RunSpec {
	return RunSpec{scenario, c.Parameters, c.Mistake, c.Seed, c.Choices, c.Overrides, c.Plan, c.LimitPlan, c.Guard,
		c.EventLimit, c.Mixed, c.WithoutC, c.Steps}
}

// Config returns the configuration of the run.
func (s *RunSpec) Config() runner.Config {
	return runner.Config{
		Parameters: s.Parameters, Mistake: s.Mistake, Seed: s.Seed, Choices: s.Choices, Overrides: s.Overrides,
		Plan: s.Plan, LimitPlan: s.LimitPlan, Guard: s.Guard, EventLimit: s.EventLimit, Mixed: s.Mixed,
		WithoutC: s.WithoutC, Steps: s.Steps,
	}
}

// WithParameter returns the configuration with a parameter set. It does not
// modify config.Parameters.
func WithParameter(config runner.Config, id, value string) runner.Config {
	config.Parameters = maps.Clone(config.Parameters)
	if config.Parameters == nil {
		config.Parameters = make(map[string]string)
	}
	config.Parameters[id] = value
	return config
}
