package store

import (
	"reflect"
	"strings"
	"testing"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

func TestStepsAreReadAsTheyWereWritten(t *testing.T) {
	listed := &ListedRun{TraceHash: 7, Plan: faults.Plan{{Fault: faults.ClockDrift{Node: 2, PPM: 5}}}, List: []steplist.Step{
		{ID: 3, Do: steplist.Timer, Node: 1, Name: "tick", Draws: []steplist.Draw{{Domain: "rand", Subject: "a\nb", Value: 9}}},
		{ID: 5, Do: steplist.Deliver, Node: 2, From: 1, Name: "Vote", By: 3, N: 1, Again: true, At: 1_000_000_001},
		{ID: 6, Do: steplist.Crash, Node: 2, N: 2, Within: steplist.During},
	}}
	want := &Repro{Version: 5, Listed: listed}
	want.Scenario, want.Stated = "any", map[string]string{"bound": "1s"}
	want.Overrides = []choice.Override{{Key: choice.Key{Domain: "network loss", Subject: "1->2 Vote"}}}
	var file strings.Builder
	if err := want.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	got, err := ReadRepro(strings.NewReader(file.String()))
	if err != nil || got.Version != 5 || !reflect.DeepEqual(got.Listed, listed) || got.Config().Steps != nil {
		t.Fatalf("%v, %+v from\n%s", err, got, &file)
	}

	for _, c := range []struct{ old, edited, want string }{
		{`"deliver"`, `"send"`, `steps: entry 2 of the list: do: "send": want deliver,`},
		{`"node":1`, `"node":-1`, "entry 1 of the list: node: -1: want a number from 1"},
		{`"from":1,`, ``, "want the sender and the type"},
		{`"id":6`, `"id":3`, "entry 3 of the list: id: 3: want one that no other step has"},
		{`"during"`, `"in"`, "want before, during or after"},
		{`"1.000000001s"`, `"soon"`, `"soon" is not a time`},
		{`"again"`, `"twice"`, "twice"},
		{`"do":"crash"`, `"do":"restart"`, "entry 3 of the list: within: the step has the action restart"},
		{`"do":"deliver"`, `"do":"timer"`, "want those fields only for deliver and drop"},
		{`"domain":"rand",`, ``, `entry 1 of the list: draws: missing field "domain"`},
		{`"value":9`, `"n":-1`, "draws: n: -1"},
		{`"domain":"network loss",`, ``, `overrides: entry 1: missing field "domain"`},
		{`1->2`, `a->b`, `overrides: entry 1: subject: "a->b Vote": want the numbers of two nodes`},
		{`"bound"`, `"bounds"`, `setup: "bounds": want some of bound, clients, faults`},
	} {
		_, err := ReadRepro(strings.NewReader(strings.Replace(file.String(), c.old, c.edited, 1)))
		if err == nil || !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), "line ") {
			t.Errorf("%s: got %v, want %q and its line", c.edited, err, c.want)
		}
	}
}
