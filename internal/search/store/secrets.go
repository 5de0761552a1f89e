package store

import (
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/redact"
)

// redacted returns a violation as it is stored, or nil for nil. What describes a run is stored as it is, since the run
// could not be repeated otherwise.
func redacted(v *checkers.Violation) *checkers.Violation {
	if v == nil {
		return nil
	}
	stored := *v
	stored.Kind, stored.Message = redact.Text(v.Kind), redact.Text(v.Message)
	return &stored
}

// Redacted returns the failure as it is stored, without the secrets of its violations.
func (f Failure) Redacted() Failure {
	f.Violations = slices.Clone(f.Violations)
	for i := range f.Violations {
		f.Violations[i] = *redacted(&f.Violations[i])
	}
	return f
}
