package runner

import "seedbed.example/checkers"

// The freezes of a rest may also repair a service, or keep it from going wrong. A ready workload has made its checks before
// the rest, and the runs without one show Setup.Check what no freeze has touched. That leaves what needs time to show: a
// check that allows each job some minutes, or a bug that needs many polls. Nothing tells which runs those are, and waiting in
// all of them would cost many times as much. So a sample of the runs that hold is made again with a rest that skips no time.

const (
	// One of so many runs with a rest is in the sample.
	restsPerSample = 8

	// Its rest may have sampleFactor times as many events as the whole hasty run, and sampleEvents in any case. Those are enough
	// for a job that polls ten times a second.
	sampleFactor = 2
	sampleEvents = 20_000
)

func (s *series) passesInHaste(r *Result) bool {
	isSampled := r.rest.sampled && r.rest.over && !s.restSampled
	return isSampled && r.Verdict == checkers.Holds && r.skipped > 0 && !s.latest.patient && !r.hurried
}

// sampleRest returns the hasty run that it has got, unless a patient one finds something.
func (s *series) sampleRest(hasty *Result) (*Result, error) {
	s.restSampled = true
	patient := s.latest
	patient.patient, patient.restLimit = true, hasty.rest.length
	patient.restEvents = min(max(sampleFactor*hasty.Counts.Events, sampleEvents), restEvents)
	trial, err := s.aside(patient.unread(), untilSettled)
	if err != nil {
		return nil, err
	}
	if trial.Verdict == checkers.Holds {
		if trial.rest.isCutShort() {
			hasty.evidence.Omit("what needs many polls of the settle period, since the servers are too busy to wait for all " +
				"of it, and are frozen for a part. Let them poll less often in the test, or shorten Setup.Rest")
		}
		return hasty, nil
	}
	s.latest = patient
	return s.again()
}
