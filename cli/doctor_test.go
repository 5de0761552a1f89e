package cli

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/sim"
)

// All scenarios are deterministic, so the test makes up a report.
func TestDoctorPrintsAFinding(t *testing.T) {
	var out strings.Builder
	a := &app{out: &out, paint: terminal.NewPalette(&out)}
	event := func(node sim.NodeID) []sim.TraceEvent {
		return []sim.TraceEvent{{ID: 2, Cause: 1, Kind: sim.SendEvent, Node: node, Peer: 3, Name: "Vote", Detail: "term 1"}}
	}
	report := &doctor.Report{Scenario: "toy", From: 5, Wanted: 10, Seeds: 2, Finding: &doctor.Finding{
		Seed: 7, Where: "in this process", Cause: doctor.RandomOrder, Why: "A reason.",
		Difference: &doctor.Difference{Same: 1, Before: []sim.TraceEvent{{ID: 1, Kind: sim.BootEvent, Node: 1, Name: "a"}}, First: event(1), Second: event(2)},
	}}
	a.exitWith(report.Verdict())
	a.doctorText(report)
	want := `toy, determinism: violated
2 seeds had the same run in this process.

Seed 7 is not deterministic: a run in this process was different.
Likely cause: random order. A reason.
Look for a range over a map or a sync.Map, a select statement with several ready channels, and rand.Shuffle. Sort the keys first.

The traces of two runs differ from event 2 on (- first run, + second run):
            0s  1  boot a
-           0s  1 -> 3  send Vote: term 1
+           0s  2 -> 3  send Vote: term 1
`
	if diff := cmp.Diff(want, out.String()); diff != "" || a.code != exitViolated {
		t.Errorf("exit code %d (-want +got):\n%s", a.code, diff)
	}
}

func TestDoctorPrintsTheNumbersOfThreads(t *testing.T) {
	var out strings.Builder
	a := &app{out: &out, paint: terminal.NewPalette(&out)}
	a.doctorTestsText("./consensus", &doctor.TestsReport{Runs: 1, Processes: []doctor.Conditions{{Threads: 1}, {Threads: 2}}})
	want := "./consensus, determinism: holds\n1 run had the same result with 1 thread, with 2 threads.\n"
	if out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}
