package explore

import (
	"fmt"
	"regexp"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A RunSpec is everything that determines a run, as JSON. Repro files, the state of hunts, worker processes and
// fleets describe runs with it and with nothing else.
type RunSpec struct {
	Scenario   string            `json:"scenario"`
	Parameters scenarios.Values  `json:"parameters"`
	Mistake    string            `json:"mistake,omitempty"`
	Seed       uint64            `json:"seed"`
	Choices    choice.Mode       `json:"choices,omitzero"`
	Overrides  []choice.Override `json:"overrides,omitempty"`
	Plan       faults.Plan       `json:"plan"` // null draws a plan, and an empty one has no faults
	LimitPlan  bool              `json:"limitPlan,omitempty"`
	Guard      bool              `json:"guard,omitempty"`
	EventLimit uint64            `json:"eventLimit,omitempty"`
	Mixed      bool              `json:"mixed,omitempty"`
}

// SpecOf returns the description of a run. It has the fields of config that determine the run, not those that
// observe it. It can't describe config.Source.
func SpecOf(scenario string, c scenarios.Config) RunSpec {
	return RunSpec{scenario, c.Parameters, c.Mistake, c.Seed, c.Choices, c.Overrides, c.Plan, c.LimitPlan, c.Guard,
		c.EventLimit, c.Mixed}
}

// Config returns the configuration of the run.
func (s *RunSpec) Config() scenarios.Config {
	return scenarios.Config{
		Parameters: s.Parameters, Mistake: s.Mistake, Seed: s.Seed, Choices: s.Choices, Overrides: s.Overrides,
		Plan: s.Plan, LimitPlan: s.LimitPlan, Guard: s.Guard, EventLimit: s.EventLimit, Mixed: s.Mixed,
	}
}

// A HuntSpec is everything that determines the runs of a hunt and what counts as a failure, as JSON. The number of
// runs is not part of it, so that a hunt can be extended or divided.
type HuntSpec struct {
	RunSpec           // what all runs have in common
	Strategy string   `json:"strategy,omitempty"`
	Depth    int      `json:"depth,omitempty"`
	Domains  []string `json:"domains,omitempty"`
	From     uint64   `json:"from"`
	Guarded  uint64   `json:"guarded,omitempty"`
	Ignore   string   `json:"ignore,omitempty"`
}

// Define returns the description of a hunt.
func (h *Hunt) Define() HuntSpec {
	ignore := ""
	if h.Ignore != nil {
		ignore = h.Ignore.String()
	}
	return HuntSpec{SpecOf(h.Scenario.ID, h.Config), h.Strategy, h.Depth, h.Domains, h.From, h.Guarded, ignore}
}

// Hunt returns the hunt with this description, for one of the known scenarios.
func (s *HuntSpec) Hunt(known []*scenarios.Scenario) (h Hunt, err error) {
	h = Hunt{Config: s.Config(), Strategy: s.Strategy, Depth: s.Depth, Domains: s.Domains, From: s.From,
		Guarded: s.Guarded}
	if s.Ignore != "" {
		if h.Ignore, err = regexp.Compile(s.Ignore); err != nil {
			return h, fmt.Errorf("ignore: %w", err)
		}
	}
	if h.Scenario, err = scenarios.Find(known, s.Scenario); err != nil {
		return h, err
	}
	return h, h.Scenario.Check(h.Config)
}

// Divisible reports whether a hunt can be made in parts, because each run depends only on its seed.
func (h *Hunt) Divisible() bool {
	return slices.Contains([]string{"", "random", "swarm", "any"}, h.Strategy)
}

// A Failure is a run that violates a property.
type Failure struct {
	RunSpec
	AfterRuns  uint64               `json:"afterRuns"` // number of runs up to and including this one
	Violations []checkers.Violation `json:"violations"`
	Hash       sim.Hash             `json:"traceHash"`
	Stuck      bool                 `json:"stuck,omitempty"` // the run did not end
}
