package web

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/run/surroundings"
)

// An ending is that of a server, as it counts for the promise of the service.
type ending struct {
	life.Ending
	hung   bool // it was killed because it had not used its 30 seconds to shut down
	gaveUp bool // it has exited with an error, which counts as a kill
}

// gracePeriod is the time to shut down that [Service.Survives] grants.
const gracePeriod = 30 * time.Second

// allEndings returns those of all servers.
func (l *workload) allEndings() (all []ending) {
	w := l.world
	for _, id := range w.Servers() {
		for _, e := range life.Of(w.World, id).Endings() {
			gaveUp := e.How == life.ByExit && e.Err != nil
			if gaveUp { // it has had no more time than after a kill
				e.How = life.ByKill
			}
			hung := w.GraceSpent(id, e) >= gracePeriod && !surroundings.Of(w.World).Driver.HasInjected(delays...)
			all = append(all, ending{e, hung, gaveUp})
		}
	}
	return all
}

// endingsBetween returns the ways in which servers have ended in a period.
func (l *workload) endingsBetween(from, to time.Duration) (ways []string) {
	for _, e := range l.allEndings() {
		if e.At < from || e.At > to || e.How == life.ByExit { // such as that of a job, which is not started again
			continue
		}
		ways = append(ways, e.How)
		if e.hung {
			ways = append(ways, life.ByStop)
		}
	}
	return ways
}

// noteEndings tells the judge whether the run could have tested the promise.
func (s *session) noteEndings() {
	w, c := s.world, s.client
	if !c.MayDraw(faultkind.ID(s.Survives)) {
		return
	}
	s.count("", evidence.MayEnd)
	for _, id := range c.Unreliable() {
		if s.Survives == life.ByStop && versions.Count(w.World, id) == 0 && w.Database(int(id)) == nil {
			w.Examined.Omit("stops of " + w.Name(id) + ", since only servers that World.MachineWith or World.Program has added get SIGTERM")
		}
	}
}

// excused reports whether the last change of a thing need not have survived what has happened to the servers.
func (l *workload) excused(r *record) bool {
	return l.mayBeForgotten(r) || slices.ContainsFunc(l.allEndings(), func(e ending) bool { return l.mayHaveSharedID(e, r) })
}

// mayBeForgotten reports whether a server has ended since the last change of a thing, in a way that allows its loss.
func (l *workload) mayBeForgotten(r *record) bool {
	return slices.ContainsFunc(l.allEndings(), func(e ending) bool { return l.excuses(e, r.last()) })
}

// excuses reports whether the way in which a server has ended allows the loss of a change.
func (l *workload) excuses(e ending, c change) bool {
	if e.At < c.began || e.How == life.ByStop || e.How == life.ByExit {
		return false
	}
	tooSoon := l.SavesWithin > 0 && e.At < c.ended+l.SavesWithin
	return tooSoon || l.tooBad(e)
}

// tooBad reports whether an ending is worse than the service promises to survive. One that the service has brought
// on itself never is.
func (l *workload) tooBad(e ending) bool {
	if e.hung || e.gaveUp || e.How == life.ByCrash && l.disksAreSabotaged() {
		return false
	}
	return slices.Index(endings, e.How) > slices.Index(endings, l.Survives)
}

func (l *workload) endedBadlySince(t time.Duration) bool {
	return slices.ContainsFunc(l.allEndings(), func(e ending) bool { return e.At >= t && l.tooBad(e) })
}

// disksAreSabotaged reports whether the crashes of the run are those with which a saboteur replaces disks. The test is
// meant to notice that.
func (l *workload) disksAreSabotaged() bool {
	kind := surroundings.Of(l.world.World).Sabotage
	return kind == sabotage.Wipe || kind == sabotage.OldDisk
}

// mayHaveSharedID reports whether a deletion that was meant for another thing may have hit this one. A service that has
// rightly forgotten a thing may give its ID to the next.
func (l *workload) mayHaveSharedID(e ending, r *record) bool {
	if r.deleted || r.Created+r.Location == "" || r.creation.ended < e.At {
		return false
	}
	return slices.ContainsFunc(l.records, func(old *record) bool {
		deletedLater := old.doubtful || old.deleted && old.deletion.ended >= r.creation.began
		return deletedLater && l.excuses(e, old.creation)
	})
}
