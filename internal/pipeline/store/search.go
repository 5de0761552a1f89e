package store

import (
	"errors"
	"fmt"

	"seedbed.example/scenarios"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A Search says how hard a failure was to find again when it was saved: so many runs near it had so many such failures. The
// releases up to bc56e20e wrote it. It is only read and written back.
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
