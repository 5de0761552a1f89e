package runner

import (
	"fmt"
	"math"
	"sort"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/guests"
)

// A run that skips time freezes its machines, which may break correct code: see skip.go. So if it does not hold, a patient
// run takes its place. Waiting is costly, and that run waits only for as long as the first one has needed to go wrong.

func (s *series) failsInHaste(r *Result) bool {
	return r.Verdict != checkers.Holds && !s.latest.patient && !s.latest.around.Purpose.TrustsSkips() && !r.hurried
}

// waitForReal returns the patient run that counts in place of a hasty one.
func (s *series) waitForReal(hasty *Result) (*Result, error) {
	inHaste := s.latest
	withoutRest := inHaste
	withoutRest.patient, withoutRest.restLimit = true, noRest

	var patient *Result
	var err error
	switch {
	case hasty.rest.began > 0:
		patient, err = restTrial{s, hasty}.decide(withoutRest)
	case hasty.skipped > 0 || hasty.rest.waiter != 0:
		patient, err = s.aside(withoutRest, untilSettled) // if it got further now, it would have to wait for its whole rest
	default: // it has been as patient as any run
		s.latest = withoutRest
		return hasty, nil
	}
	if err != nil {
		return nil, err
	}

	// The skipped time is to blame only if the run fails whenever it skips that time.
	if hasty.Verdict == checkers.Violated && patient.Verdict == checkers.Holds {
		again, err := s.aside(inHaste.unread(), untilSettled)
		if err != nil {
			return nil, err
		}
		if failsOnlyOnce(hasty, again) {
			setNotRepeatable(patient, hasty, guests.DependsOnOutside)
		}
	}
	return s.adopt(patient)
}

// A restTrial is about a hasty run that has gone wrong during its rest or after it.
type restTrial struct {
	series *series
	hasty  *Result
}

// decide returns the patient run that counts in place of the hasty one.
func (t restTrial) decide(withoutRest attempt) (*Result, error) {
	hasty := t.hasty
	// Setup.Check is called only after the rest, and mostly fails without one too. A ready workload, which asks for a
	// review, has made its checks before the rest already.
	if hasty.rest.over && hasty.run.review == nil {
		prompt, err := t.series.aside(withoutRest, untilSettled)
		if err != nil || prompt.Verdict != checkers.Holds {
			return prompt, err
		}
	}

	length, err := t.shortestRest()
	if err != nil {
		return nil, err
	}
	events := uint64(restEvents)
	if !ability.Any(hasty.World, ability.RunThreads) { // nothing was frozen, so the hasty run has had all those events too
		events = math.MaxUint64 / 2
	}
	patient, err := t.wait(length, events)
	switch {
	case err != nil || patient.Verdict != checkers.Holds || patient.rest.began == 0:
		return patient, err
	case patient.rest.isCutShort():
		patient.SetUnknown(whyUnconfirmed(hasty, length))
		return patient, nil
	case !hasty.rest.thorough || length >= hasty.rest.length:
		return patient, nil
	}

	// The service fails whenever it skips time, as one does that checks its heartbeats. That would hide all that comes
	// later in its rest, so some of its runs wait for the whole of it.
	patient, err = t.wait(hasty.rest.length, patientEvents)
	if err == nil && patient.rest.isCutShort() {
		patient.evidence.Omit("what happens long after the clients have finished, since a run fails if it skips that time, " +
			"and the servers are too busy to wait for it. Shorten their leases and retries in the test, and Setup.Rest")
	}
	return patient, err
}

// wait makes the run with a rest that skips no time, and that ends early if it has so many events.
func (t restTrial) wait(length time.Duration, events uint64) (*Result, error) {
	patient := t.series.latest
	patient.patient, patient.restLimit, patient.restEvents = true, length, events
	return t.series.aside(patient, untilSettled)
}

// whyUnconfirmed is for a hasty run whose failure could be neither confirmed nor refuted.
func whyUnconfirmed(hasty *Result, length time.Duration) reason.Reason {
	failure := hasty.Reason
	if hasty.Verdict == checkers.Violated {
		failure = hasty.Violations[0].Checker + ": " + hasty.Violations[0].Message
	}
	text := fmt.Sprintf("the run fails if it skips %v after the clients have finished, and the servers are too busy "+
		"to wait that long for real: %s\nShorten their leases and retries in the test. If the system need not be "+
		"right for that long, set Setup.Rest to a shorter time, or to -1 for none",
		length, redact.Text(prose.FirstLines(failure, 1)))
	return reason.New(reason.Endless, text)
}

// shortestRest returns how much of its rest the hasty run needs to go wrong. Waiting is costly, and skipping is not.
func (t restTrial) shortestRest() (length time.Duration, err error) {
	const shortest = 2 * time.Second
	hasty := t.hasty
	if !hasty.rest.over { // it has not come to the checks at the end, and will stop by itself
		return hasty.rest.lasted.Truncate(time.Second) + shortest, nil
	}
	lengths := growing(2*shortest, 2, hasty.rest.length)
	goesWrong := func(i int) bool {
		if err != nil {
			return true
		}
		shorter := t.series.latest.unread()
		shorter.restLimit = lengths[i]
		var result *Result
		result, err = t.series.aside(shorter, untilSettled)
		return err != nil || result.Verdict != checkers.Holds
	}
	first := sort.Search(len(lengths)-1, goesWrong)
	return lengths[first], err
}
