package stepshrinker_test

import (
	"testing"

	"seedbed.example/internal/run/runner"
)

func run(t testing.TB, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
