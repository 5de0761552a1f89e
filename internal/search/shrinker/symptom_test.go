//go:build long || slow

// A test inside the package makes go test compile the package a second time, which takes seconds.

package shrinker

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/store"
)

func TestSymptomsTellBugsApartButNotValues(t *testing.T) {
	const exits, waits = "a program keeps exiting", "at 35s: faults ended at 5s\nclient 1 waits in Sleep\n"
	var failures []store.Failure
	for _, v := range []checkers.Violation{
		{Checker: "always", Kind: "sorted", Message: "at 1s: at a"},
		{Checker: "always", Kind: "sorted", Message: "at 2s: at b"},
		{Checker: "ledger", Message: "at 1.5s: order r1-5 is charged 2 times"},
		{Checker: "ledger", Message: "at 20ms: order r2-0 is charged 3 times"},
		{Checker: "ledger", Message: "at 3s: order r2-0 is missing"},
		{Checker: "panic", Kind: "f", Message: "at 1s: a (node 1) panicked: index 3 is out of range\n  f"},
		{Checker: "panic", Kind: "f", Message: "at 1s: b (node 2) panicked: index 4 is out of range\n  f"},
		{Checker: "panic", Kind: "f", Message: "at 1s: b (node 2) panicked: nil map\n  f"},
		{Checker: "liveness", Message: waits + "a: up"},
		{Checker: "liveness", Message: waits + "a: down, it halted: bad record 7\nb: up"},
		{Checker: "liveness", Kind: exits, Message: "a keeps exiting\nIts last output:\n  starts\n  log 12 is corrupt\nIf that"},
		{Checker: "liveness", Kind: exits, Message: "b keeps exiting\nIts last output:\n  log 13 is corrupt"},
		{Checker: "liveness", Kind: exits, Message: "b keeps exiting\nIts last output:\n  starts\n  no time zone"},
	} {
		brief := checkers.Violation{Checker: v.Checker, Kind: v.Kind, Message: Brief(&v)}
		if SymptomOf(&brief) != SymptomOf(&v) {
			t.Errorf("%q has another symptom than %q", brief.Message, v.Message)
		}
		failures = append(failures, store.Failure{Violations: []checkers.Violation{v}})
	}
	got := make(map[Symptom]int)
	for _, u := range BySymptom(failures) {
		got[u.Symptom] = u.Count
	}
	want := map[Symptom]int{
		{"always", "sorted", ""}:                     2,
		{"ledger", "", "order N is charged N times"}: 2,
		{"ledger", "", "order N is missing"}:         1,
		{"panic", "f", "index N is out of range"}:    2,
		{"panic", "f", "nil map"}:                    1,
		{"liveness", "", ""}:                         1,
		{"liveness", "", "bad record N"}:             1,
		{"liveness", exits, "log N is corrupt"}:      2,
		{"liveness", exits, "no time zone"}:          1,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestManyNamesInOneMessageHideNoOtherBug(t *testing.T) {
	var failures []store.Failure
	add := func(message string) {
		failures = append(failures, store.Failure{Violations: []checkers.Violation{{Checker: "ledger", Message: message}}})
	}
	for i := range 100 {
		add("no account for " + strings.Repeat("x", 1+i))
	}
	add("money is lost")
	classes := BySymptom(failures)
	if last := classes[len(classes)-1]; last.Count != 1 || last.First.Violations[0].Message != "money is lost" {
		t.Errorf("the last class is %+v", last)
	}
}
