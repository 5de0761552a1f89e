package simtest

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/runner"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/internal/search/testverdict"
)

// SameRun fails the test if two runs of one seed differ, and prints where. They differ if
// they depend on something outside of the world: the order of a map, the real clock, a
// package variable.
func SameRun(t testing.TB, world World, seed uint64) {
	t.Helper()
	newProperty(t, world).sameRun(t, seed)
}

// sameRun runs a seed twice, compares, and returns the first run.
func (p *property) sameRun(t testing.TB, seed uint64) *runner.Result {
	t.Helper()
	var runs [2]*runner.Result
	for i := range runs {
		var err error
		config := runner.Config{Seed: seed, Record: true, Mixed: true}
		if runs[i], err = p.scenario.Run(t.Context(), config); err != nil {
			t.Fatal(withKnownNames(err))
		}
	}
	first, second := lines(runs[0]), lines(runs[1])
	if at := firstDifference(first, second); at >= 0 {
		t.Errorf("two runs of seed %d differ from event %d on (-first +second):\n%s", seed, at+1, redact.Text(cmp.Diff(around(first, at), around(second, at))))
	} else if runs[0].Hash != runs[1].Hash {
		t.Errorf("two runs of seed %d have the same trace, but different hashes: %v and %v", seed, runs[0].Hash, runs[1].Hash)
	}
	return runs[0]
}

func lines(r *runner.Result) []string {
	return strings.Split(strings.TrimSuffix(r.World.Trace().String(), "\n"), "\n")
}

// firstDifference returns the index of the first line that differs, -1 if none does.
func firstDifference(a, b []string) int {
	for i := range max(len(a), len(b)) {
		if i >= len(a) || i >= len(b) || a[i] != b[i] {
			return i
		}
	}
	return -1
}

// around returns the lines around one, as a text.
func around(lines []string, at int) string {
	const before, after = 3, 4
	from := min(max(0, at-before), len(lines))
	return strings.Join(lines[from:min(at+after, len(lines))], "\n")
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
