package checkers_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

func TestObjectives(t *testing.T) {
	var h history.History
	for i := range 100 { // one a second; the first ten are slow, and every 20th fails
		at := time.Duration(i) * time.Second
		id := h.Invoke(1, at, "page")
		outcome, took := history.OK, 50*time.Millisecond
		if i < 10 {
			took = 300 * time.Millisecond
		}
		if i%20 == 19 {
			outcome = history.Failed
		}
		h.Return(id, at+took, outcome, nil)
	}
	h.Invoke(1, 200*time.Second, "page") // never answered
	for _, test := range []struct {
		objective checkers.Objective
		want      string
	}{
		{checkers.Objective{PerMille: 950, Within: time.Second, To: 100 * time.Second}, ""},
		{checkers.Objective{PerMille: 961, Within: time.Second, To: 100 * time.Second}, "95 of 100 operations were answered within 1s, 95%; want 96.1%"},
		{checkers.Objective{PerMille: 950, Within: 100 * time.Millisecond, To: 100 * time.Second}, "85 of 100 operations were answered within 100ms, 85%; want 95%"},
		{checkers.Objective{PerMille: 950, Within: 100 * time.Millisecond, From: 10 * time.Second, To: 50 * time.Second}, ""},
		{checkers.Objective{PerMille: 999, Within: time.Second, From: 150 * time.Second}, ""}, // one may be bad
		{checkers.Objective{PerMille: 1000, Within: time.Second, From: 150 * time.Second}, "0 of 1 operations were answered within 1s, 0%; want 100%"},
		{checkers.Objective{PerMille: 1000, Within: time.Second, From: 150 * time.Second, Allowed: 1}, ""},
		{checkers.Objective{PerMille: 999, Within: time.Second, From: 300 * time.Second}, ""},
	} {
		got := ""
		if found := checkers.Objectives(&h, test.objective); len(found) > 0 {
			got = found[0].Message
		}
		if got != test.want {
			t.Errorf("%+v: got %q, want %q", test.objective, got, test.want)
		}
	}
}

// Without an excess, the failure would be shrunk to a list of lost messages, with which any system misses an objective.
func TestObjectiveThatIsBarelyMissedHasAnExcess(t *testing.T) {
	var h history.History
	for i := range 5000 {
		at := time.Duration(i) * time.Second
		h.Return(h.Invoke(1, at, "page"), at, history.OK, nil)
	}
	h.Invoke(1, 5000*time.Second, "page") // never answered
	found := checkers.Objectives(&h, checkers.Objective{PerMille: 1000, Within: time.Second})
	if len(found) != 1 || found[0].Excess != 1 {
		t.Errorf("got %+v, want one violation with the excess 1", found)
	}
}
