package runner

import (
	"time"

	"seedbed.example/internal/base/checkname"
)

// A run that loops is busy for all of [Setup.Bound], which can cost a minute of CPU time. These limits end it early.
const (
	// A replica loops if it restores so many snapshots in at least so much time without getting further, while it is
	// behind or no client gets an answer.
	loopRestores = 100
	loopTime     = time.Second
)

// watchReplicas begins anew to count the snapshots that replicas restore, from a time on.
func watchReplicas(sequences []*Replicas, calm time.Duration) {
	for _, replicas := range sequences {
		replicas.calm, replicas.looping = calm, nil
		for _, s := range replicas.all {
			s.best, s.restores = replicas.position(s), 0
		}
	}
}

// furthest returns the report with the highest position.
func (r *Replicas) furthest() (highest report) {
	for _, s := range r.all {
		if s.furthest.position > highest.position {
			highest = s.furthest
		}
	}
	return highest
}

// countRestore notes that a replica has restored a snapshot.
func (r *Replicas) countRestore(s *replica) {
	now := r.world.Now()
	if now < r.calm {
		return
	}
	if s.restores++; s.restores == 1 {
		s.restored, s.lagged = now, s.best < r.furthest().position
	}
	if s.restores >= loopRestores && now-s.restored >= loopTime {
		r.looping = s
	}
}

// looping returns a sequence with a replica that loops, or nil.
func (j *replicaJudge) looping() *Replicas {
	for _, replicas := range j.setup.CatchUp {
		if replicas.looping != nil {
			return replicas
		}
	}
	return nil
}

// judgeLoop reports a replica that loops. A server outside the core, which may be half cut off, could be the reason. So
// the loop counts only if it goes on after that one has been healed, or if it is down. A replica that is excused here
// and stays behind is counted by [replicaJudge.judgeChase].
func (j *replicaJudge) judgeLoop() {
	w, replicas := j.world, j.looping()
	s := replicas.looping
	stalled := !j.catchingUp && !j.progress.clientsFinished() && w.History().Len() > 0 && j.progress.lastAnswer() < s.restored
	if !s.lagged && !stalled { // it may get the whole state regularly
		replicas.looping, s.restores = nil, 0
		return
	}
	healed := j.core.healOthers()
	if healed || j.exemption(s) != "" || j.obstacle(nil) != "" {
		replicas.looping, s.restores = nil, 0
		return
	}
	meanwhile := ", and no client got an answer"
	if s.lagged {
		meanwhile = replicas.lead(replicas.furthest())
	}
	w.Violate(checkname.Liveness, "a replica keeps restoring snapshots",
		"%s after it has restored %d snapshots in %v without a fault%s\n%s", replicas.where(s), s.restores,
		(w.Now() - s.restored).Round(time.Millisecond), meanwhile, replicas.table())
}
