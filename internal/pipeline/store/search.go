package store

import (
	"errors"
	"fmt"

	"seedbed.example/scenarios"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A Search says how hard a failure was to find again when it was saved: so many runs near it had so many such failures.
type Search struct {
	Runs     int `json:"runs"`
	Failures int `json:"failures"`

	// Original is nil if the faults of the shrunk run were enough for that search.
	Original *Original `json:"original,omitempty"`
}

// An Original is a failing run as it was found.
type Original struct {
	Parameters scenarios.Values `json:"parameters"`
	Seed       uint64           `json:"seed,string"` // JavaScript would round a number
	Choices    choice.Mode      `json:"choices,omitzero"`
	Plan       faults.Plan      `json:"plan"`
}

// OriginalOf describes a run that has not been shrunk.
func OriginalOf(r *scenarios.Result) *Original {
	plan := append(faults.Plan{}, r.Plan...) // a nil plan would be drawn
	return &Original{Parameters: r.Values, Seed: r.Config.Seed, Choices: r.Config.Choices, Plan: plan}
}

// WithSearch returns the repro with a measurement, which may be nil.
func (r Repro) WithSearch(s *Search) *Repro {
	r.Search = s
	if s != nil && s.Original != nil && s.Original.Choices.IsCalm {
		r.Version = calmVersion
	}
	return &r
}

// Found returns the run from which the repro was shrunk, or nil if the file does not have it.
func (r *Repro) Found() *scenarios.Config {
	if r.Search == nil || r.Search.Original == nil {
		return nil
	}
	return new(r.Search.Original.ApplyTo(r.Config()))
}

// ApplyTo returns the original run, given the configuration of the shrunk one.
func (o *Original) ApplyTo(c scenarios.Config) scenarios.Config {
	c.Parameters, c.Seed, c.Choices, c.Plan = o.Parameters, o.Seed, o.Choices, o.Plan
	c.Overrides, c.LimitPlan = nil, true
	return c
}

func (s *Search) check() error {
	const most = 100_000
	switch {
	case s == nil:
	case s.Runs < 1 || s.Runs > most:
		return fmt.Errorf("search: runs: %d: want 1 to %d", s.Runs, most)
	case s.Failures < 0 || s.Failures > s.Runs:
		return fmt.Errorf("search: failures: %d: want 0 to %d, the number of runs", s.Failures, s.Runs)
	case s.Original != nil && s.Original.Plan == nil:
		return errors.New(`search: original: missing field "plan": want an array of faults, which may be empty`)
	}
	return nil
}
