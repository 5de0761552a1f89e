package runner

import (
	"fmt"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
)

// After the faults, a client of a ready workload waits until its check passes. Whether it does must not depend on frozen
// machines, so a run whose result counts really waits. Only after an outage, when the deadline may be an hour away, does it
// skip a part of a costly wait. If that may have decided the run, it is made again with a larger budget.

// A waitStyle says how much of their waits the clients of a run skip.
type waitStyle int

const (
	usualWaits waitStyle = iota // skip after patientEvents
	hastyWaits                  // skip all that they can
	longWaits                   // skip after restEvents
)

// A skippedWaits says what has followed the time that the clients of a run have skipped.
type skippedWaits struct {
	happened   bool
	passed     bool // a check that had failed before that time has passed after it
	passedLate bool // and after its deadline
}

// A Wait is that of a client for servers to converge, after the faults.
type Wait struct {
	client   *Client
	began    time.Duration
	deadline time.Duration
	events   uint64        // of the world, when it began
	skipped  time.Duration // by the run, when it began
}

// BeginWait returns a wait whose check is made at a deadline.
func (c *Client) BeginWait(deadline time.Duration) *Wait {
	r := c.workload.run
	return &Wait{client: c, began: r.world.Now(), deadline: deadline, events: r.world.Counts().Events, skipped: r.skipper.skipped}
}

// IsHasty reports whether the run skips all of a wait that it can.
func (w *Wait) IsHasty() bool {
	r := w.client.workload.run
	return r.maySkip && r.waits == hastyWaits
}

// Pause is like [sim.Process.Sleep], but skips as much of the time as the run may.
func (w *Wait) Pause(length time.Duration) {
	// A job may need several polls, so a long pause has several freezes.
	const pieces = 4
	r := w.client.workload.run
	if length < time.Second || !r.maySkip {
		w.client.Sleep(length)
		return
	}
	end := r.world.Now() + length
	for left := time.Duration(pieces); left > 0; left-- {
		piece := max(end-r.world.Now(), 0) / left
		skippable := w.skippable(piece)
		r.skipper.skip(r.servers, skippable)
		if skippable >= shortestSkip {
			r.skipper.inWaits.happened = true
		}
		// It is the client that waits, so the service is not taken to be stuck.
		r.progress.note(r.world.Now() + piece)
		w.client.Sleep(piece)
	}
}

// AtDeadline is called when the check has failed at the deadline. It returns nil if the wait ends there. If the system may be
// late, a run that then fails is made again, and gets an extension.
func (w *Wait) AtDeadline() *Extension { return w.client.workload.run.patience.atDeadline() }

// Extend returns an extension in any case. It is for a workload that reviews its own failures.
func (w *Wait) Extend() *Extension { return w.client.workload.run.patience.extend() }

// Pass tells the run that the check has passed.
func (w *Wait) Pass() {
	r := w.client.workload.run
	r.patience.noteRecovery(r.world.Now() - w.began)
	if r.world.Now() > w.deadline {
		r.patience.wasLate = true
	}
	if r.skipper.skipped == w.skipped {
		return
	}
	r.skipper.inWaits.passed = true
	if r.world.Now() > w.deadline {
		r.skipper.inWaits.passedLate = true
	}
}

// skippable returns how much of the coming time may be skipped.
func (w *Wait) skippable(length time.Duration) time.Duration {
	r := w.client.workload.run
	if w.IsHasty() {
		return length
	}
	budget := uint64(patientEvents)
	if r.waits == longWaits {
		budget = restEvents
	}
	if r.world.Counts().Events-w.events < budget {
		return 0
	}
	// The servers still get the whole bound before the deadline.
	return min(length, w.deadline-r.claims.Bound-r.world.Now())
}

// mayDependOnWait reports whether a run may have its verdict only because its clients have skipped time.
func (s *series) mayDependOnWait(r *Result) bool {
	if r.run == nil || r.hurried || r.Verdict == checkers.Unknown {
		return false
	}
	skipped := r.run.skipper.inWaits
	if r.Verdict == checkers.Holds {
		return skipped.passed
	}
	// The check of a workload that asks for a review has failed before that time too. But what it calls late may be lost.
	if r.run.review != nil {
		return skipped.passedLate && s.latest.waits != longWaits
	}
	return skipped.happened && !s.latest.around.Purpose.TrustsSkips()
}

// waitLonger makes the run again with waits that skip less, or gives it up.
func (s *series) waitLonger(r *Result) (*Result, error) {
	switch s.latest.waits {
	case hastyWaits:
		s.latest.waits = usualWaits
	case usualWaits:
		s.latest.waits = longWaits
	case longWaits:
		r.SetUnknown(whyWaitIsUnconfirmed(r))
		return r, nil
	}
	return s.again()
}

func whyWaitIsUnconfirmed(r *Result) reason.Reason {
	outcome := "a check passes only after the machines were frozen to skip time"
	if r.Verdict == checkers.Violated {
		v := &r.Violations[0]
		failure := redact.Text(prose.FirstLines(v.Checker+": "+v.Message, 1))
		outcome = fmt.Sprintf("the run fails after the machines were frozen to skip time (%s)", failure)
	}
	return reason.New(reason.Endless, outcome+", and the servers are too busy to wait that long for real.\n"+
		`Shorten their leases and backoffs in the test, let them poll less often, or add "outage" to Setup.Without`)
}
