package runner

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
)

// aboutCode are the checkers whose violations are bugs whatever the disks have lost.
var aboutCode = []checkname.Name{checkname.Panic, checkname.RecoveredPanic, checkname.EventLimit, checkname.Aliasing}

// excuse returns why a violation may not be a bug: disks have ignored syncs, or the plan has damaged the
// disks of more servers than the system can lose. Otherwise there is no reason. Profiles draw no such plans.
func (j *judge) excuse(found checkers.Violation) reason.Reason {
	damaged, servers := j.injector.DamagedDisks(), len(j.servers)
	spare := servers - j.setup.core(servers)
	switch {
	case checkname.Is(found.Checker, aboutCode...):
		return reason.Reason{}
	case j.injector.IgnoredSyncs():
		return reason.Newf(reason.Unsurvivable,
			"%s was violated, but disks have ignored syncs, and no system is durable then", found.Checker)
	case len(damaged) == 0 || len(damaged) <= spare && j.cluster.initialGroups == nil:
		return reason.Reason{}
	case j.cluster.initialGroups != nil:
		if j.cluster.haveQuorums(j.cluster.initialGroups, except(j.servers, damaged...)) {
			return reason.Reason{}
		}
		return reason.Newf(reason.Unsurvivable,
			"%s was violated, but the plan damages synced data on more servers of a group than that can lose", found.Checker)
	}
	return reason.Newf(reason.Unsurvivable,
		"%s was violated, but the plan damages synced data on %d of %d servers, and the system can lose that of %d",
		found.Checker, len(damaged), servers, spare)
}
