package crossingtest

import (
	"fmt"
	"regexp"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
)

// tryChanges searches both systems of a pair after each change.
func tryChanges(t *testing.T, p pair) {
	for _, c := range changes {
		if !p.has(c.needs) {
			continue
		}
		for _, v := range bothOf(c.style) {
			t.Run(c.name+"/"+v.name(), func(t *testing.T) {
				verdict, why := c.search(t, p.scenario(v), "", p.seedsFor(v))
				p.check(t, v, verdict, why)
			})
		}
	}
}

// tryWays runs both systems of a pair in each of some ways.
func tryWays(t *testing.T, p pair, ways []verdictWay) {
	for _, way := range ways {
		if !p.has(way.needs) {
			continue
		}
		for _, v := range bothOf(variant{}) {
			t.Run(way.name+"/"+v.name(), func(t *testing.T) {
				verdict, output := way.run(&child{T: t, pair: p, variant: v, dir: t.TempDir()})
				p.check(t, v, verdict, output)
			})
		}
	}
}

func bothOf(correct variant) []variant {
	broken := correct
	broken.broken = true
	return []variant{correct, broken}
}

func (v variant) name() string {
	if v.broken {
		return "broken"
	}
	return "correct"
}

// seedsFor returns the length of a search. That of a correct system is shorter, since it goes on to its end.
func (p pair) seedsFor(v variant) uint64 {
	const mostOfCorrect = 40
	if v.broken {
		return p.seeds
	}
	return min(p.seeds, mostOfCorrect)
}

func (p pair) check(t *testing.T, v variant, verdict checkers.Verdict, why string) {
	t.Helper()
	switch {
	case verdict != p.verdict(v):
		t.Errorf("the verdict is %s, want %s:\n%.3000s", verdict, p.verdict(v), why)
	case v.broken && !regexp.MustCompile(p.because).MatchString(why):
		t.Errorf("the verdict is %s, but not because of %q:\n%.3000s", verdict, p.because, why)
	}
}

// search hunts in a scenario after the change. It returns the verdict, and the first violation or the reason.
func (c change) search(t *testing.T, s *runner.Scenario, mistake string, seeds uint64) (verdict checkers.Verdict, why string) {
	t.Helper()
	h := explore.Hunt{Scenario: c.apply(s), Config: runner.Config{Mixed: true, Mistake: mistake}, Seeds: seeds, Workers: 1}
	if c.config != nil {
		c.config(&h.Config)
	}
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if len(report.Failures) == 0 {
		return report.Verdict(), report.Reason()
	}
	first := report.Failures[0]
	return checkers.Violated, fmt.Sprintf("seed %d: %s: %s", first.Seed, first.Violations[0].Checker, first.Violations[0].Message)
}
