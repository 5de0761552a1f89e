package replayer

import (
	"slices"

	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/pipeline/store"
)

// foreignOrigin returns that of the saved failure if the platform may be why a replay is another run, and otherwise nil.
func (r savedRun) foreignOrigin(now store.Versions, sameTrace bool) *origin.Origin {
	saved := origin.Origin{Platform: r.Versions.Platform, Sources: r.Versions.Sources}
	onlyNodes := now.Platform == ""
	if onlyNodes || sameTrace || r.Violation == nil || !saved.Foreign(now.Platform) {
		return nil
	}
	return &saved
}

// needsItsPlatform reports whether a replay that holds can't be that of a fix: the failure is from another platform, and
// the code is the same.
func (r savedRun) needsItsPlatform(replay *Replay) bool {
	if replay.foreign == nil {
		return false
	}
	samePrograms := slices.EqualFunc(r.Versions.Programs, store.VersionsOf(replay.Result).Programs, func(a, b child.Build) bool {
		return a.Sources == b.Sources && a.Version == b.Version && a.Modules == b.Modules
	})
	if r.Versions.Sources == "" { // the file knows only the code of its programs
		return samePrograms && len(r.Versions.Programs) > 0
	}
	return samePrograms && r.Versions.Sources == origin.OwnSources()
}
