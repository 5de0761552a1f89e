package store

import (
	"reflect"
	"strings"
	"testing"

	"seedbed.example/sim/faults"
)

func TestSearchIsReadAsItWasWritten(t *testing.T) {
	original := &Original{Seed: 1<<63 + 1, Plan: faults.Plan{{Fault: faults.Pause{Node: 2}}}}
	want := &Repro{Version: listedVersion, Search: &Search{Runs: 900, Failures: 5, Original: original}}
	want.Scenario = "any"
	var file strings.Builder
	if err := want.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	got, err := ReadRepro(strings.NewReader(file.String()))
	if err != nil || got.Version != listedVersion || !reflect.DeepEqual(got.Search, want.Search) {
		t.Fatalf("%v, %+v from\n%s", err, got, &file)
	}

	for _, c := range []struct{ old, edited, want string }{
		{`"runs":900`, `"runs":0`, "search: runs: 0: want 1 to"},
		{`"failures":5`, `"failures":-1`, "search: failures: -1: want 0 to 900"},
		{`"pause"`, `"nap"`, "nap"},
	} {
		_, err := ReadRepro(strings.NewReader(strings.Replace(file.String(), c.old, c.edited, 1)))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.edited, err, c.want)
		}
	}
}
