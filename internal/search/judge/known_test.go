package judge_test

import (
	"regexp"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/judge"
)

func TestKnownViolationHidesNoOtherOfItsRun(t *testing.T) {
	pattern := regexp.MustCompile("^liveness: ")
	known := checkers.Violation{Checker: "liveness", Message: "no leader"}
	other := checkers.Violation{Checker: "linearizability", Message: "stale value"}
	for _, test := range []struct {
		violations []checkers.Violation
		want       bool
	}{
		{[]checkers.Violation{known, known}, true},
		{[]checkers.Violation{known, other}, false},
		{[]checkers.Violation{other, known}, false},
	} {
		got := judge.Known(pattern, test.violations)
		if got != test.want {
			t.Errorf("%v is known: %t, want %t", test.violations, got, test.want)
		}
	}
}
