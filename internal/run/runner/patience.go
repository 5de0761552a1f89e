package runner

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/guests"
)

// A system that may be late is not blamed at its deadline. But waiting until the horizon costs many times as much as a run, and
// adds nothing to the report of a system that never recovers. So ending a wait at the deadline is a shortcut. If the run then
// fails, it is made again without that shortcut.

// A patience decides how long the waits of a run last, and measures the recovery.
type patience struct {
	*basis
	overtime *overtime

	isExtended bool // a wait has gone beyond its deadline

	ranOut  bool          // a wait has ended at its deadline, although the system may be late
	wasLate bool          // a wait has succeeded after its deadline
	slowest time.Duration // of the waits that have succeeded
}

// length returns how long the system may go without progress after the faults.
func (p *patience) length() time.Duration { return p.claims.Deadline(p.aftermath()) }

func (p *patience) aftermath() claims.Aftermath {
	return claims.Aftermath{
		ClockOffset: p.injector.UndoneOffset(),
		Overtime:    p.overtime.faulty(),
		DeadClient:  p.injector.DeadClient().Client != 0,
		SilentLoss:  guests.Of(p.world).NeedsTimeouts(),
		ProbeDelay:  guests.Of(p.world).ProbeDelay(),
	}
}

// An Extension is the part of a wait that follows its deadline.
type Extension struct {
	overtime *overtime
	began    time.Duration
	cost     uint64 // of the run by then
}

// extend begins an extension.
func (p *patience) extend() *Extension {
	p.isExtended = true
	if p.claims.MayBeLate {
		// A system does not recover by itself if it hangs until its kernel gives up on a connection.
		guests.Of(p.world).KeepConnections()
	}
	return &Extension{overtime: p.overtime, began: p.world.Now(), cost: p.overtime.cost()}
}

// atDeadline is called when a wait has come to its deadline in vain. It returns nil if the wait ends there.
func (p *patience) atDeadline() *Extension {
	if !p.claims.MayBeLate {
		return nil
	}
	if !p.waitsToHorizon {
		p.ranOut = true
		return nil
	}
	return p.extend()
}

// Length returns how long the extension has lasted so far.
func (e *Extension) Length() time.Duration { return e.overtime.world.Now() - e.began }

// GoesOn reports whether the extension has not come to the horizon yet.
func (e *Extension) GoesOn() bool {
	return claims.IsWithinHorizon(e.Length(), e.overtime.cost()-e.cost)
}

// stride returns how long to wait before asking GoesOn again. The strides grow, so that an idle hour takes few of them.
func (e *Extension) stride() time.Duration { return max(5*time.Second, e.Length()/8) }

// noteRecovery is called when a wait has succeeded after some time without progress.
func (p *patience) noteRecovery(took time.Duration) { p.slowest = max(p.slowest, took) }

// longestGap returns the longest time from since to end without any of some moments.
func longestGap(since, end time.Duration, moments []time.Duration) (longest time.Duration) {
	slices.Sort(moments)
	for _, moment := range moments {
		if since < moment && moment < end {
			longest, since = max(longest, moment-since), moment
		}
	}
	return max(longest, end-since)
}

// mayBeLate reports whether a run has failed after a wait that has ended at its deadline.
func (s *series) mayBeLate(r *Result) bool {
	return r.run != nil && r.run.patience.ranOut && s.counts(r)
}

// waitToHorizon makes such a run again with waits that go on. It returns the run that it has got if those change nothing.
func (s *series) waitToHorizon(short *Result) (*Result, error) {
	if s.waitedInVain == 0 { // otherwise this run only confirms an earlier one
		extended := s.latest
		extended.waitsToHorizon = true
		long, err := s.aside(extended.unread(), untilSettled)
		if err != nil {
			return nil, err
		}
		if long.run.patience.wasLate || !endsAlike(short, long) {
			s.latest = extended
			return s.again()
		}
		s.waitedInVain = (long.Simulated - short.Simulated).Round(time.Second)
	}

	short.run.patience.ranOut = false
	if s.waitedInVain <= 0 { // the violation has another cause
		return short, nil
	}
	note := fmt.Sprintf("\nIt is no better %v later.", s.waitedInVain)
	short.Violations[0].Message += note
	if short.World.Trace() != nil {
		finding := &record.Of(short.World).Sketches.Finding
		if finding.Text != "" {
			finding.Text += note
		}
	}
	return short, nil
}

// endsAlike reports whether a longer wait has ended in the same violation, or at the limit of events that its run was given.
func endsAlike(short, long *Result) bool {
	if long.Verdict != checkers.Violated {
		return false
	}
	found := &long.Violations[0]
	return found.SameKind(&short.Violations[0]) || checkname.Is(found.Checker, checkname.EventLimit)
}
