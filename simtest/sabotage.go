package simtest

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
)

// sabotage makes the runs of a hunt that has passed again, under each kind of sabotage that the environment asks for,
// and says whether the test would have failed. Nothing is shrunk or saved, and the test's own result stays as it is.
func (p *property) sabotage(t *testing.T, h explore.Hunt) {
	t.Helper()
	if len(p.settings.sabotage) == 0 || t.Failed() {
		return
	}
	ctx, stop := p.huntContext(t, 0)
	defer stop()
	for _, kind := range p.settings.sabotage {
		h.Sabotage = kind
		report, err := h.Run(ctx)
		var reaction string
		switch {
		case t.Failed():
			p.note(t, fmt.Sprintf("sabotage %s: NOTICED by t.Error or t.Fatal, which has failed this test for good. "+
				"Other kinds can't be tried after that", kind))
			return
		case err != nil:
			reaction = "not tried: " + err.Error()
		case ctx.Err() != nil && len(report.Failures) == 0:
			reaction = "out of time after " + prose.LargeCount(report.Runs, "run") + ": add -timeout 0"
		default:
			reaction = p.describeReaction(kind, report)
		}
		p.note(t, fmt.Sprintf("sabotage %s (%s): %s", kind, kind.Describe().Effect, indented(reaction)))
	}
}

// sabotageSeed is sabotage for a single seed. With -v it prints the traces, which show why a test has missed something.
func (p *property) sabotageSeed(t *testing.T, seed uint64) {
	t.Helper()
	h := p.newHunt()
	h.From, h.Seeds = seed, 1
	if testing.Verbose() {
		h.Config.Record = true
		h.Observe = func(r *runner.Result) { t.Logf("trace of seed %d under sabotage:\n%s", seed, wholeTrace(r)) }
	}
	p.sabotage(t, h)
}

func (p *property) describeReaction(kind sabotage.Kind, r *explore.Report) string {
	facts, runs := r.Facts(), prose.LargeCount(r.Runs, "run")
	switch facts.Reaction() {
	case judge.Noticed:
		f := r.Failures[0]
		v := f.Violations[0]
		firstLine, _, _ := strings.Cut(v.Message, "\n")
		return fmt.Sprintf("NOTICED, the test would fail at seed %d (run %d)\n%s: %.200s", f.Seed, f.AfterRuns, v.Checker, firstLine)
	case judge.Doubted:
		_, why := facts.Verdict()
		return "the test would fail, but only as unknown\n" + why.Text
	case judge.NotApplied:
		return fmt.Sprintf("no effect in %s. It needs %s.", runs, kind.Describe().Needs)
	}
	why := kind.Describe().Missed
	if r.Ignored > 0 {
		why = fmt.Sprintf("%d of them fail, but as %s says.", r.Ignored, p.settings.ignoredBy)
	} else if r.Runs < judge.CoverageRuns {
		why += " So few runs can also miss it by chance."
	}
	return fmt.Sprintf("MISSED, the test would pass all %s\n%s", runs, why)
}
