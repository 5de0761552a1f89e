package testrun

import (
	"strings"
	"testing"

	"seedbed.example/internal/gotest/schedules"
)

func TestUnfinishedFailureWithoutChoicesSpeaksOfNone(t *testing.T) {
	for want, beside := range map[string][]string{
		"fails without any delay. Shrinking did not finish":           nil,
		"with the 2 other tests that the saved file names. Shrinking": {"TestA", "TestB"},
	} {
		var out strings.Builder
		p := &packageTest{out: &out}
		failure := &schedules.Failure{Schedule: new(schedules.Schedule), Unfinished: true, Beside: beside}
		p.printFailure(&schedules.Test{Name: "TestC", Failure: failure})
		if !strings.Contains(out.String(), want) || strings.Contains(out.String(), "choice") {
			t.Errorf("got %q, want %q and nothing on choices", out.String(), want)
		}
	}
}
