package simtest

import (
	"encoding/json"
	"testing"
	"time"
)

// measure hunts several times, each time from another first seed, and logs how many runs and how much time it took to
// find a failure. The last line is the result as JSON.
func (p *property) measure(t *testing.T) {
	t.Helper()
	ctx, stop := huntContext(t, p.settings.length)
	defer stop()
	h := p.newHunt()
	h.Seeds = p.settings.seeds
	found, err := h.Measure(ctx, int(min(p.settings.hunts, 10_000)), nil)
	if err != nil && ctx.Err() == nil {
		t.Fatal(withKnownNames(err))
	}
	if runs, seconds, ok := found.Quartile(2); ok {
		t.Logf("%d of %d hunts found a failure: median %d runs, %v", len(found.Runs), found.Hunts, runs, time.Duration(seconds*float64(time.Second)).Round(time.Millisecond))
	} else {
		t.Logf("%d of %d hunts found a failure", len(found.Runs), found.Hunts)
	}
	text, err := json.Marshal(struct {
		Hunts   int       `json:"hunts"`
		Runs    []uint64  `json:"runs"` // until the failure, for each hunt that found one, ascending
		Seconds []float64 `json:"seconds"`
	}{found.Hunts, found.Runs, found.Seconds})
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%s", text)
}
