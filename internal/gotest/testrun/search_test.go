package testrun

import (
	"strings"
	"testing"

	"seedbed.example/internal/gotest/schedules"
)

func TestTestThatHasNotRunAsWithGoTestIsUnknown(t *testing.T) {
	var out strings.Builder
	p := &packageTest{out: &out, binary: new(schedules.Binary)}
	p.printSearch([]*schedules.Test{{Name: "TestStatus", Runs: 20, Interrupted: "testdata/state"}}, new(schedules.Plain))
	if p.Code != Unknown || !strings.Contains(out.String(), "testdata/state") {
		t.Errorf("got the code %d and %q, want unknown and the file", p.Code, out.String())
	}
}
