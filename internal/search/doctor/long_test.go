//go:build long || slow

package doctor_test

import (
	"slices"
	"testing"
	"testing/synctest"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/doctor"
)

func TestNondeterminismIsFoundWithItsCause(t *testing.T) {
	for _, p := range allPlanted {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			report := examine(t, doctor.Examination{Scenario: p.scenario(p.wrong), From: 7, Seeds: 5, Command: p.command(false)})
			f := report.Finding
			if f == nil {
				t.Fatal("no finding")
			}
			if !slices.Contains(p.causes, f.Cause) || report.Verdict() != checkers.Violated {
				t.Errorf("cause %q, want one of %q; %v\n%v", f.Cause, p.causes, report.Verdict(), f)
				for _, s := range f.Samples {
					t.Log(s.Conditions, s.Hashes)
				}
			}
		})
	}
}

// In one process fewer causes can be distinguished, but none is wrong.
func TestCausesInOneProcess(t *testing.T) {
	for name, want := range map[string][]doctor.Cause{
		"the order of a map":                  {doctor.RandomOrder},
		"the order of a sync.Map":             {doctor.RandomOrder},
		"the real clock in a decision":        {doctor.RealClock},
		"goroutines":                          {doctor.Goroutines, doctor.RandomOrder},
		"a package variable that is set once": {doctor.KeptState},
		"a package variable":                  {doctor.Unknown},
		"math/rand/v2":                        {doctor.Unknown},
		"a log argument with a side effect":   {doctor.Recording},
		"an address in a message":             {doctor.Address},
	} {
		t.Run(name, func(t *testing.T) {
			ranBefore.Store(false)
			p := allPlanted[slices.IndexFunc(allPlanted, func(p planted) bool { return p.name == name })]
			var first []doctor.Line
			report := examine(t, doctor.Examination{
				Scenario: p.scenario(p.wrong), Seeds: 20, FirstRun: func(l doctor.Line) { first = append(first, l) },
				StopClock: func(f func()) { synctest.Test(t, func(*testing.T) { f() }) },
			})
			if f := report.Finding; f == nil || !slices.Contains(want, f.Cause) {
				t.Errorf("want %q:\n%v", want, f)
			}
			if uint64(len(first)) != report.Seeds+1 {
				t.Errorf("first runs: %v", first)
			}
		})
	}
}

func TestCorrectVersionsHaveNoFinding(t *testing.T) {
	for _, p := range allPlanted {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			report := examine(t, doctor.Examination{Scenario: p.scenario(p.right), From: 7, Seeds: 5, Command: p.command(true)})
			if report.Finding != nil || report.Verdict() != checkers.Holds || report.Seeds != 5 || len(report.Processes) != 3 {
				t.Errorf("%+v", report)
			}
		})
	}
}
