package replayer

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/pipeline/store"
)

// To show that a rare failure is fixed takes thousands of runs. That is done once. From then on the runs of the file stand
// guard: they fail again if the bug returns.

// eventsAfterFix limits the search for a fixed failure whose runs have changed, to some hundredths of a second.
const eventsAfterFix = 40_000

// NewFix returns what later replays of a repro should get as [Options.Fix], or nil if this one has shown nothing new.
func (r *Replay) NewFix(repro *store.Repro) *store.Fix {
	if !r.Fixed() || r.fix != nil || r.searched.runs == 0 {
		return nil
	}
	return &store.Fix{Version: store.FixVersion, Of: repro.Checksum(), Runs: r.hashes, Stale: r.partial, Conclusion: r.ownConclusion()}
}

// budgetAfterFix reports whether an earlier search still counts, and returns the runs that are made in its place.
func (s *search) budgetAfterFix() (b budget, trusted bool) {
	fix := s.how.Fix
	switch {
	case fix == nil || s.replay.foreign != nil:
		return budget{}, false
	case slices.Equal(fix.Runs, s.replay.hashes):
		return budget{}, true
	case s.replay.Stale && !fix.Stale: // a rename may have left the runs of the file without effect
		return budget{}, false
	case isCostly(s.replay.Result):
		return budget{runs: 2, events: nearbyEvents}, true
	}
	// The code has changed since, and may have the bug with other timeouts. The search begins again, for a moment.
	b = s.budget(false, false)
	b.events, b.wide = eventsAfterFix, false
	return b, true
}

// earlierConclusion is the conclusion of a replay that has relied on a fix.
func (r *Replay) earlierConclusion() string {
	if r.searched.runs == 0 {
		return r.fix.Conclusion + ". That search was made earlier, and its own runs are the same as then"
	}
	return fmt.Sprintf("probably fixed: its own runs hold, and none of %s near them has the violation. A long search has not "+
		"found it in earlier code; to repeat that, remove the file *%s", prose.Count(r.searched.runs, "run"), store.FixSuffix)
}
