package faults_test

import (
	"strings"
	"testing"

	"seedbed.example/internal/run/faults"
)

func TestPlanMayStateItsVersion(t *testing.T) {
	const entries = `[{"at":"1s","fault":"pause","node":2}]`
	for _, text := range []string{
		entries,
		`{"seedbed-plan": 1, "faults": ` + entries + `}`,
		`{"faults": ` + entries + `, "seedbed-plan": 1}`,
		`{"faults": ` + entries + `}`,
	} {
		plan, err := faults.ReadPlan(strings.NewReader(text))
		if err != nil || len(plan) != 1 || plan[0].Fault != (faults.Pause{Node: 2}) {
			t.Errorf("%s: got %v, %v", text, plan, err)
		}
	}
	for text, want := range map[string]string{
		`{"faults": {"new": 1}, "seedbed-plan": 2}`:         "plan format version 2 is too new",
		`{"seedbed-plan": 0, "faults": []}`:                 "seedbed-plan is 0: want the version of the format",
		`{"seedbed-plan": [1], "faults": []}`:               "seedbed-plan is [1]: want the version of the format",
		`{"seedbed-plan": 1}`:                               `line 1: missing field "faults"`,
		`{"seedbed-plan": 1, "faults": null}`:               "line 1: found <nil>: want a JSON array of faults",
		`{"seedbed-plan": 1, "faults": [], "more": 1}`:      `line 1: unknown field "more"`,
		`{"seedbed-plan": 1, "faults": [], "faults": []}`:   "line 1: faults: repeated field",
		`{"seedbed-plan": 1, "faults": []} []`:              "line 1: invalid character",
		"{\"seedbed-plan\": 1,\n\"faults\": [":              "line 2: unexpected end of file",
		"{\"seedbed-plan\": 1,\n\"faults\": [\n\"crash\"]}": "line 3: entry 1: ",
	} {
		if plan, err := faults.ReadPlan(strings.NewReader(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got %v, %v; want %q", text, plan, err, want)
		}
	}
}
