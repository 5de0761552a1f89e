package claims

import (
	"cmp"
	"fmt"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Facts are all that the judge knows of a run.
type Facts struct {
	// Stopped has the violations that have ended the run, such as a panic, an assertion or a lack of progress.
	Stopped []checkers.Violation

	// Check is what the check of the test has returned. It is the zero value if that was not called.
	Check Check

	// Overruns has a violation for each figure that is beyond its budget.
	Overruns []checkers.Violation

	History     []history.Operation
	ClockSpread time.Duration // by how much wrong clocks may make data seem older than it is

	Servers      []sim.NodeID
	Groups       [][]sim.NodeID // that the servers have formed at first; nil if the test states none
	Damaged      []sim.NodeID   // the servers whose synced data the faults have damaged
	Emptied      []sim.NodeID   // those that have lost their whole disks
	IgnoredSyncs bool           // disks have lied about their syncs
}

// A Check is the result of the check of a test.
type Check struct {
	Verdict    checkers.Verdict
	Violations []checkers.Violation
	Undecided  string // why the verdict is unknown, if the check has said that
}

// A Judgement is the verdict of one run.
type Judgement struct {
	Verdict    checkers.Verdict
	Violations []checkers.Violation // if and only if the verdict is violated
	Reason     reason.Reason        // why it is unknown

	// Expired says that the check has missed only data that may have expired. It has stopped there, so it has shown nothing.
	Expired bool
}

// outOfTime is the reason after a check that could not decide.
const outOfTime = "the check could not decide: its work is limited, and it decides more " +
	"if there are fewer operations on one key, or if all written values differ"

// Judge returns the verdict of a run.
func Judge(c *Claims, f *Facts) Judgement {
	check := f.Check.reconciled()
	expired := c.excusesByLifetime(check.Violations, f)

	var found []checkers.Violation
	switch {
	case len(f.Stopped) > 0:
		found = f.Stopped
	case len(check.Violations) > 0 && !expired:
		found = check.Violations
	case len(f.Overruns) > 0: // a wrong answer matters more than its cost
		found = f.Overruns
	case check.Verdict == checkers.Unknown:
		return Judgement{Verdict: checkers.Unknown, Reason: reason.New(reason.Undecided, cmp.Or(check.Undecided, outOfTime))}
	default:
		return Judgement{Verdict: checkers.Holds, Expired: expired}
	}

	doubt := c.excusesByDamage(&found[0], f)
	if doubt.Exists() {
		return Judgement{Verdict: checkers.Unknown, Reason: doubt, Expired: expired}
	}
	return Judgement{Verdict: checkers.Violated, Violations: found, Expired: expired}
}

// reconciled makes the two results of a user's check agree with each other.
func (c Check) reconciled() Check {
	if len(c.Violations) > 0 {
		return Check{Verdict: checkers.Violated, Violations: c.Violations}
	}
	var mistake string
	switch c.Verdict {
	case "", checkers.Holds, checkers.Unknown:
		return c
	case checkers.Violated:
		mistake = "Setup.Check returned the verdict violated, without a violation"
	default:
		mistake = fmt.Sprintf("Setup.Check returned the verdict %q: want checkers.Holds, Violated or Unknown", c.Verdict)
	}
	return Check{Verdict: checkers.Violated, Violations: []checkers.Violation{{Checker: string(checkname.Check), Message: mistake}}}
}
