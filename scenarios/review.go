package scenarios

import (
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/sim/faults"
)

// A review lets a ready workload test its own violation with further runs. It returns the result that counts.
type review = func(failed *Result, again rerun) (*Result, error)

// A rerun makes the failed run again with a [surroundings.Run.Brief].
type rerun = func(brief any, how friend.Rerun) (*Result, error)

// AskReview has the violation reviewed that the client is about to report.
func (c friendClient) AskReview(r review) { c.workload.run.review = r }

func (s *series) needsReview(r *Result) bool {
	if s.reviewed || !s.counts(r) || r.run == nil || r.run.review == nil {
		return false
	}
	around := &s.latest.around
	return around.Purpose.ReviewsFailure() && around.Processes.DebugStart == 0 // nobody asks for the verdict of other runs
}

func (s *series) review(failed *Result) (*Result, error) {
	s.reviewed = true
	counting, err := failed.run.review(failed, func(brief any, how friend.Rerun) (*Result, error) {
		retrial := s.latest
		retrial.around.Brief = brief
		switch how {
		case friend.WithoutFaults:
			return s.aside(positiveControl(failed, retrial.around), untilSettled)
		case friend.InHaste:
			retrial = retrial.unread()
			retrial.patient = false
		}
		return s.aside(retrial, untilSettled)
	})
	if err != nil || counting == failed {
		return counting, err
	}
	s.confirmed = false // the retrial may have a failure of its own
	return s.adopt(counting)
}

// positiveControl returns the run without faults in which a workload makes the changes of a failed run again.
func positiveControl(failed *Result, around surroundings.Run) attempt {
	control := attempt{config: failed.Config, patient: true}.unread()
	control.config.Plan, control.config.Guard, control.config.EventLimit = faults.Plan{}, false, 0
	control.around = surroundings.Run{Purpose: surroundings.Review, Brief: around.Brief, Watch: around.Watch, Script: around.Script}
	control.around.Processes.WithoutC = around.Processes.WithoutC
	return control
}
