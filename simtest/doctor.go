package simtest

import (
	"fmt"
	"os"
	"testing"
	"testing/synctest"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/internal/search/testverdict"
)

// SameRun fails the test if two runs of one seed differ, and prints where. They differ if
// they depend on something outside of the world: the order of a map, the real clock, a
// package variable.
func SameRun(t testing.TB, world World, seed uint64) {
	t.Helper()
	examination := doctor.Examination{
		Scenario: newProperty(t, world).scenario, Config: runner.Config{Mixed: true}, From: seed, Seeds: 1,
	}
	if test, ok := t.(*testing.T); ok && !inBubble() {
		examination.StopClock = func(f func()) { synctest.Test(test, func(*testing.T) { f() }) }
	}
	report, err := examination.Run(t.Context())
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	if report.Finding != nil {
		t.Error(readable(fmt.Sprint(report.Finding)))
	}
}

// doctor checks that each seed gives the same run every time, and reports the cause if
// one doesn't.
func (p *property) doctor(t *testing.T) {
	t.Helper()
	if os.Getenv("SEEDBED_INTERNAL_TRACE_HASHES") != "" {
		p.logTraceHashes(t)
		return
	}
	examination := doctor.Examination{
		Scenario: p.scenario, Seeds: 1, // at a time, since a strategy can give each seed other parameters
		StopClock: func(f func()) { synctest.Test(t, func(*testing.T) { f() }) },
		FirstRun: func(line doctor.Line) {
			line.Name = t.Name()
			if err := doctor.AppendLine(line); err != nil {
				t.Error(err)
			}
		},
	}
	if !p.settings.bySeed() {
		p.note(t, fmt.Sprintf("not tested: later runs of the strategy %s. Each seed is checked as the first run of a hunt",
			p.settings.strategy))
	}
	for i := range p.settings.doctor {
		examination.From = p.settings.from + i
		examination.Config = p.firstRun(t, examination.From)
		report, err := examination.Run(t.Context())
		switch {
		case err != nil:
			t.Fatal(withKnownNames(err))
		case report.Finding != nil:
			sendVerdict(t, testverdict.Determinism, checkers.Violated)
			t.Error(readable(fmt.Sprint(report.Finding)))
			return
		}
	}
	sendVerdict(t, testverdict.Determinism, checkers.Holds)
	p.summary.Verdict = "The runs are deterministic. Whether they hold was not checked."
	p.note(t, fmt.Sprintf("the doctor has run each of %d seeds three times in this process, with the same result",
		p.settings.doctor))
}

// logTraceHashes logs those of the doctor's seeds, whether they hold or not. Unlike the doctor's own hashes, they are the
// same on amd64 and arm64.
func (p *property) logTraceHashes(t *testing.T) {
	for i := range p.settings.doctor {
		seed := p.settings.from + i
		result, err := p.runAlone(t, p.firstRun(t, seed))
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("seed %d: %v, %d events, trace hash %v", seed, result.Verdict, result.Counts.Events, result.Hash)
	}
}
