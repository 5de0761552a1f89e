package replayer

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/pipeline/store"
)

// To show that a rare failure is fixed takes thousands of runs. That is done once. From then on the runs of the file stand
// guard: they fail again if the bug returns.

// NewFix returns what later replays of a repro should get as [Options.Fix], or nil if this one has shown nothing new.
func (r *Replay) NewFix(repro *store.Repro) *store.Fix {
	if !r.Fixed() || r.fix != nil || r.searched.runs == 0 {
		return nil
	}
	return &store.Fix{Version: store.FixVersion, Of: repro.TraceHash, Runs: r.hashes, Conclusion: r.ownConclusion()}
}

// budgetAfterFix reports whether an earlier search still counts, and returns the runs that are made in its place.
func (s *search) budgetAfterFix() (b budget, trusted bool) {
	fix := s.how.Fix
	switch {
	case fix == nil || fix.Of != s.TraceHash || s.replay.foreign != nil:
		return budget{}, false
	case slices.Equal(fix.Runs, s.replay.hashes):
		return budget{}, true
	case s.replay.Stale: // the runs of the file no longer guard anything
		return budget{}, false
	case isCostly(s.replay.Result):
		return budget{runs: 2, events: nearbyEvents}, true
	}
	// The code has changed since, perhaps in its timeouts. The first runs of a search try that.
	return budget{runs: 16, events: 20_000}, true
}

// earlierConclusion is the conclusion of a replay that has relied on a fix.
func (r *Replay) earlierConclusion() string {
	today := "its own runs are the same as then"
	if r.searched.runs > 0 {
		today = fmt.Sprintf("its own runs hold, and none of %s near them has the violation", prose.Count(r.searched.runs, "run"))
	}
	return r.fix.Conclusion + ". That search was made earlier; today " + today
}
