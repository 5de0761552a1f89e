package simtest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestSometimesThatNoRunCallsIsNamed(t *testing.T) {
	p := newProperty(t, func(w *sim.World) scenarios.Setup {
		w.Serve("server", func(*sim.Process) {})
		w.Optional("a third server joins")
		w.Sometimes("there is a server", true)
		if len(w.Servers()) > 1 {
			w.Sometimes("a second server joins", true)
			w.Sometimes("a third server joins", len(w.Servers()) > 2)
		}
		return scenarios.Setup{Faults: "calm"}
	})
	report, err := explore.Hunt{Scenario: p.scenario, Seeds: 100}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	p.conclude(t, report.Facts()) // which fails the test if the verdict is unknown

	want := regexp.MustCompile(`^no run has called Sometimes for "a second server joins" \(counts_test.go:\d+\)\. `)
	if !slices.ContainsFunc(p.summary.Counts, want.MatchString) {
		t.Errorf("the summary has:\n%s", strings.Join(p.summary.Counts, "\n"))
	}
}
