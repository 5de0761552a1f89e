package web

import (
	"slices"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/sabotage"
	"seedbed.example/sim"
)

// excused reports whether the last change of a thing need not have survived what has happened to the servers.
func (l *workload) excused(r *record) bool {
	for _, id := range l.world.Servers() {
		for _, ending := range l.world.Endings(id) {
			if l.excuses(ending, r.last()) || l.mayHaveSharedID(ending, r) {
				return true
			}
		}
	}
	return false
}

// excuses reports whether the way in which a server has ended allows the loss of a change.
func (l *workload) excuses(e sim.Ending, c change) bool {
	how := e.How
	if how == "exit" && e.Err != nil { // it has had no more time than after a kill
		how = "kill"
	}
	if e.At < c.began || how == "stop" || how == "exit" {
		return false
	}
	tooSoon := l.SavesWithin > 0 && e.At < c.acknowledged+l.SavesWithin
	tooBad := slices.Index(endings, how) > slices.Index(endings, l.Survives)
	return tooSoon || tooBad && !(how == "crash" && l.disksAreSabotaged())
}

// disksAreSabotaged reports whether the crashes of the run are those with which a saboteur replaces disks. The test is
// meant to notice that.
func (l *workload) disksAreSabotaged() bool {
	kind := friend.Of(l.world).Surroundings().Sabotage
	return kind == sabotage.Wipe || kind == sabotage.OldDisk
}

// mayHaveSharedID reports whether a deletion that was meant for another thing may have hit this one. A service that has
// rightly forgotten a thing may give its ID to the next.
func (l *workload) mayHaveSharedID(e sim.Ending, r *record) bool {
	if r.deleted || r.Created == "" || r.creation.acknowledged < e.At {
		return false
	}
	return slices.ContainsFunc(l.records, func(old *record) bool {
		deletedLater := old.doubtful || old.deleted && old.deletion.acknowledged >= r.creation.began
		return deletedLater && l.excuses(e, old.creation)
	})
}
