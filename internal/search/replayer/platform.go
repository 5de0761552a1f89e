package replayer

import (
	"slices"

	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
)

// foreignOrigin returns that of the saved failure if the platform may be why a replay is another run, and otherwise nil.
func (r savedRun) foreignOrigin(result *runner.Result, now store.Versions) *origin.Origin {
	saved := origin.Origin{Platform: r.Versions.Platform, Sources: r.Versions.Sources}
	isForeign := saved.ForeignToNodes()
	if result.Inventory().HasCode() {
		isForeign = saved.Foreign(now.Platform)
	}
	if !isForeign || result.Hash == r.TraceHash || r.Violation == nil {
		return nil
	}
	return &saved
}

// samePrograms reports whether the programs of a run have the code of the saved ones.
func (r savedRun) samePrograms(now store.Versions) bool {
	return slices.EqualFunc(r.Versions.Programs, now.Programs, func(a, b guests.Build) bool {
		return a.Sources == b.Sources && a.Version == b.Version && a.Modules == b.Modules
	})
}

// needsItsPlatform reports whether a replay that holds can't be that of a fix: the failure is from another platform, and
// the code is the same.
func (r savedRun) needsItsPlatform(replay *Replay) bool {
	if replay.foreign == nil || !replay.foreign.Foreign(origin.Platform()) {
		return false
	}
	samePrograms := r.samePrograms(store.VersionsOf(replay.Result))
	if r.Versions.Sources == "" { // the file knows only the code of its programs
		return samePrograms && len(r.Versions.Programs) > 0
	}
	return samePrograms && r.Versions.Sources == origin.OwnSources()
}
