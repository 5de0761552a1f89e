package claims

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/sim"
)

// This file has the excuses that follow from a Setup. Each rests on a claim, and covers no more than that claim says.

// MayHaveExpired reports whether data may be gone at some age. Wrong clocks may make it seem older by their spread.
func (c *Claims) MayHaveExpired(age, clockSpread time.Duration) bool {
	return c.Lifetime > 0 && age+clockSpread >= c.Lifetime
}

// excusesByLifetime reports whether a check has found violations, and each is only the absence of data that may have expired.
func (c *Claims) excusesByLifetime(found []checkers.Violation, f *Facts) bool {
	if c.Lifetime == 0 {
		return false
	}
	absence, isAbsence := AbsenceIn(found, f.History)
	return isAbsence && c.MayHaveExpired(absence.Age(), f.ClockSpread)
}

// aboutCode are the checkers whose violations are bugs whatever the disks have lost.
var aboutCode = []checkname.Name{checkname.Panic, checkname.RecoveredPanic, checkname.EventLimit, checkname.Aliasing}

// excusesByDamage returns why a violation may not be a bug: disks have ignored syncs, or more servers have lost data than the
// system can do without. The verdict is then unknown. The default search draws no such plans.
func (c *Claims) excusesByDamage(found *checkers.Violation, f *Facts) reason.Reason {
	spare := len(f.Servers) - c.Quorum(len(f.Servers))
	switch {
	case checkname.Is(found.Checker, aboutCode...):
		return reason.Reason{}
	case f.IgnoredSyncs:
		return reason.Newf(reason.Unsurvivable,
			"%s was violated, but disks have ignored syncs, and no system is durable then", found.Checker)
	case len(f.Emptied) > 0 && len(f.Emptied) == len(f.Servers):
		return reason.Newf(reason.Unsurvivable,
			"%s was violated, but every server has lost its disk, and no system is durable then", found.Checker)
	case len(f.Damaged) == 0:
		return reason.Reason{}
	case f.Groups != nil:
		isDamaged := func(id sim.NodeID) bool { return slices.Contains(f.Damaged, id) }
		if c.HaveQuorums(f.Groups, slices.DeleteFunc(slices.Clone(f.Servers), isDamaged)) {
			return reason.Reason{}
		}
		return reason.Newf(reason.Unsurvivable,
			"%s was violated, but the plan damages synced data on more servers of a group than that can lose", found.Checker)
	case len(f.Damaged) > spare:
		return reason.Newf(reason.Unsurvivable,
			"%s was violated, but the plan damages synced data on %d of %d servers, and the system can lose that of %d",
			found.Checker, len(f.Damaged), len(f.Servers), spare)
	}
	return reason.Reason{}
}

// A Replica has the facts about a server that is behind the others after the faults.
type Replica struct {
	ID      sim.NodeID
	Damaged bool // a fault has damaged the synced data on its disk
	Healed  bool // its faults have ended
}

// ExcusesReplica returns why a replica need not catch up, whatever the others do, or "". The words continue a sentence that
// ends with "catches up".
func (c *Claims) ExcusesReplica(r Replica) string {
	switch {
	case slices.Contains(c.MayExit, r.ID):
		return "if it is in Setup.MayExit"
	case r.Damaged:
		return "after its disk was damaged"
	case r.Healed:
		return ""
	case c.RestDown:
		return "if Setup.RestDown keeps it down"
	default:
		return "if it is outside the core that Setup.Heal gets. Setup.Core sets the least size of the core"
	}
}
