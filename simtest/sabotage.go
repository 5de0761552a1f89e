package simtest

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sabotage"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
)

// sabotage makes the runs of a hunt that has passed again, under each kind of sabotage that the environment asks for,
// and says whether the test would have failed. Nothing is shrunk or saved, and the test's own result stays as it is.
func (p *property) sabotage(t *testing.T, h explore.Hunt) {
	t.Helper()
	if len(p.settings.sabotage) == 0 || t.Failed() {
		return
	}
	ctx, stop := huntContext(t, 0)
	defer stop()
	h.Guarded = 0 // the first hunt has looked for changed messages
	for _, kind := range p.settings.sabotage {
		h.Sabotage = kind
		report, err := h.Run(ctx)
		var reaction string
		switch {
		case err != nil:
			reaction = "not tried: " + err.Error()
		case ctx.Err() != nil && len(report.Failures) == 0:
			reaction = "out of time after " + prose.LargeCount(report.Runs, "run") + ": add -timeout 0"
		default:
			reaction = p.describeReaction(kind, report)
		}
		inform(t, fmt.Sprintf("sabotage %s (%s): %s", kind, kind.Describe().Effect, reaction))
	}
}

// sabotageSeed is sabotage for a single seed. With -v it prints the traces, which show why a test has missed something.
func (p *property) sabotageSeed(t *testing.T, seed uint64) {
	t.Helper()
	h := p.newHunt()
	h.From, h.Seeds = seed, 1
	if testing.Verbose() {
		h.Config.Record = true
		h.Observe = func(r *scenarios.Result) { t.Logf("trace of seed %d under sabotage:\n%v", seed, r.World.Trace()) }
	}
	p.sabotage(t, h)
}

func (p *property) describeReaction(kind sabotage.Kind, r *explore.Report) string {
	facts := r.Facts()
	switch facts.Reaction() {
	case judge.Noticed:
		f := r.Failures[0]
		v := f.Violations[0]
		firstLine, _, _ := strings.Cut(v.Message, "\n")
		return fmt.Sprintf("the test fails, at seed %d (run %d)\n%s: %.200s", f.Seed, f.AfterRuns, v.Checker, firstLine)
	case judge.Doubted:
		_, why := facts.Verdict()
		return "the test fails, but only as unknown\n" + why.Text
	case judge.NotApplied:
		return "does not apply, since " + kind.Describe().Needs
	default:
		return fmt.Sprintf("the test STILL PASSES after %s\n%s", prose.LargeCount(r.Runs, "run"), kind.Describe().Missed)
	}
}

// inform prints what the user has asked for, also without -v.
func inform(t testing.TB, text string) {
	t.Helper()
	if testing.Verbose() {
		t.Log(text)
		return
	}
	fmt.Printf("%s: %s\n", t.Name(), strings.ReplaceAll(text, "\n", "\n    "))
}
