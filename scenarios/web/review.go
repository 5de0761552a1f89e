package web

import (
	"fmt"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
)

// The checks interpret a service of which they know only a few requests. So a run that they fail is reviewed with two more:
//
//   - The positive control makes the same changes without faults. If the checks fail it too, they can't see what they look
//     for. Otherwise it has shown how the service behaves.
//   - The retrial is the failed run again, with that knowledge. It asks more often, and goes on after the bound.
//
// Both depend only on the failed run, so the verdict remains a function of its choices.

// reviewState is the part of a workload that a review sets or reads.
type reviewState struct {
	inReview bool          // the run is a control or a retrial
	thorough bool          // it asks more often, and goes on after the bound
	original *workload     // whose control it is, or nil
	replayed int           // how many steps of that the control has made
	calls    []transcribed // of the control, so far
	taught   behavior      // by the control, so far
	usual    behavior      // of the service, in a retrial

	accusation   *accusation   // nil unless a check has ended the run
	firstWrong   time.Duration // when the latest check had its first wrong answer, or else when it began
	clockError   time.Duration // how much older than they are things may seem to the service
	waitedLonger time.Duration // by that check, after the bound
	late         *lateness     // the first one, or nil
}

// behavior is what a service does without faults.
type behavior struct {
	deniesDeletions bool // of things that can be read, such as jobs that are done
	limitsList      bool // it can't show the further things that make up for short names
}

// doubts reports whether the retrial may hold in spite of an accusation.
func (b behavior) doubts(a *accusation) bool {
	return a.mayRecover || a.kind == undeletable && b.deniesDeletions
}

// An accusation is a violation that has not been reviewed.
type accusation struct {
	checker    checkname.Name
	kind       string
	about      string  // see [sim.World.ViolateAbout]
	thing      *record // on whose acknowledgement it rests, or nil
	symptom    string  // a clause that does not mention faults
	mayBeLate  bool    // a longer wait could refute it
	mayRecover bool    // more requests could
}

// accuse ends the run with a violation, and returns false.
func (s *session) accuse(a accusation, format string, args ...any) bool {
	if len(s.world.Violations()) == 0 {
		s.accusation = &a
		s.client.AskReview(s.review)
	}
	s.world.ViolateAbout(a.about, a.checker, a.kind, "%s", abbreviate(fmt.Sprintf(format, args...)))
	return false
}

// A brief tells a run of a review what it is for, and brings back its workload.
type brief struct {
	original *workload // for a control
	usual    behavior  // for a retrial
	workload *workload // nil if the world could not be built
}

// joinReview reads the brief of the run, if it has one.
func (l *workload) joinReview() {
	around := surroundings.Of(l.world.World)
	b, ok := around.Brief.(*brief)
	// A candidate of the shrinker gets no review, and must tell late from lost by itself.
	l.thorough = ok || around.Purpose == surroundings.Candidate
	if !ok {
		return
	}
	b.workload = l
	l.inReview, l.original, l.usual = true, b.original, b.usual
}

// rerun is as in package scenarios.
type rerun = func(brief any, how runner.Rerun) (*runner.Result, error)

// review returns the result that counts in place of that of the workload's run.
func (l *workload) review(failed *runner.Result, rerun rerun) (*runner.Result, error) {
	if l.hasRested { // the checks have passed before the rest, so they can see what they look for
		return l.retry(failed, rerun, behavior{})
	}
	b := &brief{original: l}
	_, err := rerun(b, runner.WithoutFaults)
	if err != nil {
		return nil, err
	}
	control := b.workload
	var usual behavior
	if control != nil && !control.disturbed() {
		if control.accusation != nil && l.mayOverflowList() {
			return retryWithFewerThings(rerun)
		}
		if control.accusation != nil { // other violations say nothing about what these checks can see
			failed.SetUnknown(control.whyBlind())
			return failed, nil
		}
		usual = control.taught
	}
	return l.retry(failed, rerun, usual)
}

// retryWithFewerThings makes the run again with no more things than the test has asked for.
func retryWithFewerThings(rerun rerun) (*runner.Result, error) {
	b := &brief{usual: behavior{limitsList: true}}
	result, err := rerun(b, runner.Exactly)
	if err != nil || b.workload == nil || b.workload.accusation == nil {
		return result, err
	}
	return b.workload.review(result, rerun)
}

// retry makes the retrial, if that could end in another way.
func (l *workload) retry(failed *runner.Result, rerun rerun, usual behavior) (*runner.Result, error) {
	a := l.accusation
	doubted := usual.doubts(a)
	if l.inReview || !doubted && !a.mayBeLate {
		return failed, nil
	}
	// Nearly each retrial ends as the first run did, and a hasty one can show that.
	b := &brief{usual: usual}
	result, err := rerun(b, runner.InHaste)
	if err == nil && !b.workload.repeats(a) {
		result, err = rerun(b, runner.Exactly)
	}
	if err != nil {
		return nil, err
	}

	retrial := b.workload
	switch {
	case retrial == nil:
		return failed, nil
	case retrial.repeats(a):
		// The first run shows the same, without the long wait.
		if retrial.waitedLonger > 0 {
			failed.Violations[0].Message += fmt.Sprintf("; it is no better %v later", retrial.waitedLonger)
		}
		return failed, nil
	case !doubted && retrial.late == nil: // something else has ended the wait
		return failed, nil
	case retrial.accusation != nil && retrial.accusation.kind != "late": // it has got further than the control
		return retrial.review(result, rerun)
	default:
		return result, nil
	}
}

// repeats reports whether a workload, which may be nil, has made the same accusation.
func (l *workload) repeats(a *accusation) bool {
	return l != nil && l.accusation != nil && l.accusation.kind == a.kind && l.accusation.about == a.about
}
