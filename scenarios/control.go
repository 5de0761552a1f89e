package scenarios

import (
	"context"
	"fmt"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/sim/faults"
)

// The search gives some runs long values or minutes of time, for which the test has not asked. A correct system may cut
// names short, or let things expire. So the failure of such a run counts only if its control holds: a run with the same
// values and at least as much time, but without faults. Otherwise the seed gets an ordinary run, unless the
// failure is one that no control can excuse.

// settleWithControl is settleOffers, and checks a failure against its control. It changes config to that of the result.
func (s *Scenario) settleWithControl(ctx context.Context, config *Config, around surroundings.Run) (*Result, surroundings.Run, error) {
	result, built, err := s.settleOffers(ctx, *config, around)
	if err != nil || config.Plan != nil || result.Verdict == checkers.Holds || isInexcusable(result) {
		return result, built, err
	}
	plan, unasked := controlPlan(result)
	if plan == nil {
		return result, built, nil
	}

	controlConfig, calm := *config, around
	controlConfig.Plan, controlConfig.Record, controlConfig.Decisions, controlConfig.Sweep = plan, false, nil, 0
	calm.Control = true
	control, _, err := s.settleSkips(ctx, controlConfig, calm)
	if err != nil {
		return nil, built, err
	}

	account, excused := friend.Of(result).ExcusedBy(control)
	switch {
	case excused:
		config.SearchVersion = 1
		result, built, err = s.settleSkips(ctx, *config, around)
		if err == nil {
			result.evidence.Omit(unasked + ", with which the test fails even without a fault")
			result.excuse = fmt.Sprintf("seed %d has not had %s. %s", config.Seed, unasked, account)
		}
		return result, built, err
	case control.Verdict == checkers.Holds:
		return result, built, nil
	case result.overtime.lasted > 0: // no plan describes a run in which the time of an outage passes without it
		friend.Of(result).SetUnknown(reason.New(reason.Blind, "the system breaks when minutes pass. "+account))
		return result, built, nil
	default: // the control is the simpler failure
		config.Plan = plan
		return s.settleSkips(ctx, *config, around)
	}
}

// controlPlan returns the plan of a run's control and says what it is about, or returns nil if the run needs none.
func controlPlan(r *Result) (plan faults.Plan, unasked string) {
	if r.overtime.lasted > 0 {
		e := r.overtime.entry
		outage := e.Fault.(faults.Outage)
		outage.Events = 0
		// Things may also have expired during the backoff that followed.
		return faults.Plan{{At: e.At, For: 4 * r.overtime.lasted, Fault: outage}}, "runs of minutes"
	}
	length := longestValue(r.Plan)
	if length == 0 {
		return nil, ""
	}
	return faults.Plan{{Fault: faults.LongValues{Bytes: length}}}, "writes of more data"
}
