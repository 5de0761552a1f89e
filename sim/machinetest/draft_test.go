//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/scenarios/web"
)

// A shrink that is killed leaves the last of these runs as its file. The candidates of a service skip time, and a replay doesn't.
func TestRunsThatAShrinkOffersForSavingRepeat(t *testing.T) {
	s := pollerService(web.Service{}, func(p *poller) { p.world.Never("a retry", p.after(time.Minute)) }, nil)
	var offered []*runner.Result
	shrink := shrinker.Shrink{Scenario: s, Workers: 1, Runs: 20, Smaller: func(r *runner.Result) { offered = append(offered, r) }}
	if _, err := shrink.Run(t.Context(), resting()); err != nil {
		t.Fatal(err)
	}
	if len(offered) == 0 {
		t.Fatal("no run was offered")
	}
	for _, r := range offered {
		again := mustRun(t, s, r.Config)
		if again.Verdict != checkers.Violated || again.Hash != r.Hash {
			t.Errorf("the run with %d operations has the hash %v, and its replay %v and %s", r.Operations, r.Hash, again.Hash, again.Verdict)
		}
	}
}
