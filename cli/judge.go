package cli

import (
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A judgement is the result of checking a history.
type judgement struct {
	verdict    checkers.Verdict
	violations []checkers.Violation
	keys       int
	undecided  []string
	level      string
	strongest  []string
	summary    string
}

// reason returns why the verdict is unknown; "" if it is not.
func (j judgement) reason() string {
	if j.verdict != checkers.Unknown {
		return ""
	}
	return j.summary
}

// judgeRecording judges the history of a file. If its times and its lines are in different orders, it
// judges both, and returns an error if they disagree.
func judgeRecording(ctx context.Context, r *history.Recording, model models.Model, want isolation.Level,
	budget time.Duration,
) (judgement, error) {
	j := judge(ctx, r.History, model, want, budget)
	answered := func(op history.Operation) bool { return op.Outcome == history.OK }
	if j.verdict == checkers.Holds && !slices.ContainsFunc(r.History.Operations(), answered) {
		j.verdict, j.strongest, j.summary = checkers.Unknown, nil, "none of which succeeded: there is nothing to check"
	}
	if r.ByTime == nil || j.verdict == checkers.Unknown {
		return j, nil
	}
	switch other := judge(ctx, r.ByTime, model, want, budget); other.verdict {
	case j.verdict:
		if !slices.Equal(j.strongest, other.strongest) {
			j.summary += "; with the events in the order of their times, " + other.summary
		}
		return j, nil
	case checkers.Unknown:
		other.summary += ", with the events in the order of their times, which is not that of the lines"
		return other, nil
	default:
		proof := slices.Concat(j.violations, other.violations)[0]
		return j, fmt.Errorf("the times contradict the order of the lines. The verdict is %q by the lines and %q by "+
			"the times (%s). Sort the events by :time, or remove the times if they are of different clocks",
			j.verdict, other.verdict, proof.Message)
	}
}

// isolationWithin is [isolation.Judge], which can't be stopped, with a limit. It returns nil when that is
// reached or ctx ends. The command is then about to exit.
func isolationWithin(ctx context.Context, h *history.History, budget time.Duration) *isolation.Result {
	if budget > 0 {
		var stop context.CancelFunc
		ctx, stop = context.WithTimeout(ctx, budget)
		defer stop()
	}
	done := make(chan *isolation.Result, 1)
	if ctx.Err() == nil {
		go func() { done <- isolation.Judge(h) }()
	}
	select {
	case r := <-done:
		return r
	case <-ctx.Done():
		return nil
	}
}

// judge checks transactions for an isolation level, and other operations for linearizability.
func judge(
	ctx context.Context, h *history.History, model models.Model, want isolation.Level, budget time.Duration,
) judgement {
	linearizable := func() judgement {
		r := checkers.Linearizable(ctx, h, model, budget)
		return judgement{verdict: r.Verdict, violations: r.Violations(), keys: r.Keys, undecided: r.Undecided,
			summary: r.String()}
	}
	if model.ID != "transactions" {
		return linearizable()
	}
	r := isolationWithin(ctx, h, budget)
	if r == nil {
		return judgement{
			verdict: checkers.Unknown, keys: len(models.Partition(h)), level: want.String(),
			summary: "undecided: out of time",
		}
	}
	j := judgement{verdict: r.Verdict(want), violations: r.Violations(want), keys: len(models.Partition(h)),
		summary: r.String()}
	strongest := r.Strongest()
	if j.verdict == checkers.Unknown { // linearizability of the whole database is to be strict serializable
		l := linearizable()
		if l.verdict == checkers.Holds {
			strongest = []isolation.Level{isolation.StrictSerializable}
		}
		if l.verdict == checkers.Holds || l.verdict == checkers.Violated && want == isolation.StrictSerializable {
			j = l
		}
	}
	j.level, j.strongest = want.String(), each(strongest, isolation.Level.String)
	return j
}
