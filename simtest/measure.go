package simtest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
)

// measure hunts several times, each time from another first seed, and logs how many runs and how much time it took to
// find a failure. The last line is the result as JSON.
func (p *property) measure(t *testing.T) {
	t.Helper()
	ctx, stop := p.huntContext(t, p.settings.length)
	defer stop()
	h := p.newHunt()
	h.Seeds = p.settings.seeds
	if p.settings.length > 0 {
		_, _ = h.Builds(ctx) // before the time begins; the hunts report an error
		ctx, stop = context.WithTimeout(ctx, p.settings.length)
		defer stop()
	}
	var unknown []*explore.Report
	var why reason.Reason // of the first of those
	found, err := h.Measure(ctx, int(min(p.settings.hunts, 10_000)), func(r *explore.Report) {
		doubt := doubtAbout(r, r.From == h.From)
		if doubt.Exists() {
			unknown, why = append(unknown, r), cmp.Or(why, doubt)
		}
	})
	if err != nil && ctx.Err() == nil {
		p.endWithError(t, err, p.commandAfter(err, explore.SeedDistance))
	}
	result := fmt.Sprintf("%d of %d hunts found a failure", len(found.Runs), found.Hunts)
	if runs, seconds, ok := found.Quartile(2); ok {
		median := time.Duration(seconds * float64(time.Second))
		result += fmt.Sprintf(": median %d runs, %v", runs, median.Round(time.Millisecond))
	}
	p.summary.Verdict = "The search was measured, so the test has no verdict."
	p.note(t, result)
	if ctx.Err() != nil || uint64(found.Hunts) < p.settings.hunts {
		p.note(t, fmt.Sprintf("the measurement ended early, in hunt %d of %d", found.Hunts, p.settings.hunts))
	}
	text, err := json.Marshal(struct {
		Hunts   int       `json:"hunts"`
		Runs    []uint64  `json:"runs"` // until the failure, for each hunt that found one, ascending
		Seconds []float64 `json:"seconds"`
	}{found.Hunts, found.Runs, found.Seconds})
	if err != nil {
		t.Fatal(err)
	}
	announce(t, string(text))

	// Such a hunt has not shown that the failure is rare, so the figures must not pass for a measurement.
	if len(unknown) > 0 {
		first := unknown[0]
		p.summary.Verdict = "The verdict on " + prose.Count(len(unknown), "hunt") + " is unknown."
		p.failWith(t, fmt.Sprintf("unknown: %d of %d hunts have no verdict. The first has ended after %s: %s\nRun again: %s",
			len(unknown), found.Hunts, prose.Count(first.Runs, "run"), readable(why.String()), p.commandForRuns(first.From, first.Runs)))
	}
}

// sample counts the verdicts of the test's seeds, and writes them to a file. No failure is shrunk or saved.
func (p *property) sample(t *testing.T, seeds Seeds, file string) {
	t.Helper()
	h := p.newHunt()
	h.Seeds = p.numberOfSeeds(t, seeds)
	counted, err := h.Sample(p.ending.ctx)
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(counted)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, text, 0o666); err != nil {
		t.Fatal(err)
	}
}

// doubtAbout returns why the verdict of one hunt of a measurement is unknown, if it is. The end of the time for the measurement is
// no reason, and a note says so.
func doubtAbout(r *explore.Report, isFirst bool) reason.Reason {
	facts := r.Facts()
	wasCutShort := facts.Interrupted
	facts.Interrupted = false
	verdict, why := facts.Verdict()

	// A hunt that had just begun lacks evidence by chance, and the earlier ones have shown what the test does.
	hadJustBegun := wasCutShort && (r.Runs == 0 || !isFirst && r.Runs < judge.CoverageRuns)
	if verdict != checkers.Unknown || hadJustBegun && len(r.Unknown) == 0 {
		return reason.Reason{}
	}
	return why
}
