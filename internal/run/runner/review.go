package runner

import (
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/surroundings"
)

// A review lets a ready workload test its own violation with further runs. It returns the result that counts.
type review = func(failed *Result, again retrial) (*Result, error)

// A retrial makes the failed run again with a [surroundings.Run.Brief].
type retrial = func(brief any, how Rerun) (*Result, error)

// A Rerun says how a workload that reviews a failure has its run made again.
type Rerun int

const (
	WithoutFaults Rerun = iota
	InHaste             // with its faults and with all shortcuts, so that its result must not be reported
	Exactly             // with its faults, and as the failed run was made
)

// AskReview has the violation reviewed that the client is about to report.
func (c *Client) AskReview(r review) { c.workload.run.review = r }

func (s *series) needsReview(r *Result) bool {
	if s.reviewed || !s.counts(r) || r.run == nil || r.run.review == nil {
		return false
	}
	around := &s.latest.around
	return around.Purpose.ReviewsFailure() && around.Processes.DebugStart == 0 // nobody asks for the verdict of other runs
}

func (s *series) review(failed *Result) (*Result, error) {
	s.reviewed = true
	counting, err := failed.run.review(failed, func(brief any, how Rerun) (*Result, error) {
		repeated := s.latest
		repeated.around.Brief = brief
		switch how {
		case WithoutFaults:
			return s.aside(positiveControl(failed, repeated.around), untilSettled)
		case InHaste:
			repeated = repeated.unread()
			repeated.patient, repeated.waits = false, hastyWaits
		}
		return s.aside(repeated, untilSettled)
	})
	if err != nil || counting == failed {
		return counting, err
	}
	s.forgetConfirmations() // the retrial may have a failure of its own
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
