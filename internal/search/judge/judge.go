// Package judge gives the verdict on a recorded history: its linearizability, or its level of isolation.
package judge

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

// A Judgement is the result of checking a history.
type Judgement struct {
	Verdict    checkers.Verdict
	Violations []checkers.Violation
	Keys       int
	Undecided  []string
	Level      string
	Strongest  []string
	Summary    string
}

// Reason returns why the verdict is unknown; "" if it is not.
func (j Judgement) Reason() string {
	if j.Verdict != checkers.Unknown {
		return ""
	}
	return j.Summary
}

// Recording judges the history of a file. If its times and its lines are in different orders, it
// judges both, and returns an error if they disagree.
func Recording(ctx context.Context, r *history.Recording, model models.Model, want isolation.Level,
	budget time.Duration,
) (Judgement, error) {
	j := judge(ctx, r.History, model, want, budget)
	answered := func(op history.Operation) bool { return op.Outcome == history.OK }
	if j.Verdict == checkers.Holds && !slices.ContainsFunc(r.History.Operations(), answered) {
		j.Verdict, j.Strongest, j.Summary = checkers.Unknown, nil, "none of which succeeded: there is nothing to check"
	}
	if r.ByTime == nil || j.Verdict == checkers.Unknown {
		return j, nil
	}
	switch other := judge(ctx, r.ByTime, model, want, budget); other.Verdict {
	case j.Verdict:
		if !slices.Equal(j.Strongest, other.Strongest) {
			j.Summary += "; with the events in the order of their times, " + other.Summary
		}
		return j, nil
	case checkers.Unknown:
		other.Summary += ", with the events in the order of their times, which is not that of the lines"
		return other, nil
	default:
		proof := slices.Concat(j.Violations, other.Violations)[0]
		return j, fmt.Errorf("the times contradict the order of the lines. The verdict is %q by the lines and %q by "+
			"the times (%s). Sort the events by :time, or remove the times if they are of different clocks",
			j.Verdict, other.Verdict, proof.Message)
	}
}

// isolationWithin is [isolation.JudgeContext] with a limit. It returns nil if the time has ended before it
// could decide the level.
func isolationWithin(
	ctx context.Context, h *history.History, want isolation.Level, budget time.Duration,
) *isolation.Result {
	if budget > 0 {
		var stop context.CancelFunc
		ctx, stop = context.WithTimeout(ctx, budget)
		defer stop()
	}
	r, err := isolation.JudgeContext(ctx, h, isolation.Options{Want: want})
	if err != nil {
		panic("judge: " + err.Error()) // the model has accepted the history
	}
	if ctx.Err() != nil && r.Verdict(want) == checkers.Unknown {
		return nil
	}
	return r
}

// judge checks transactions for an isolation level, and other operations for linearizability.
func judge(
	ctx context.Context, h *history.History, model models.Model, want isolation.Level, budget time.Duration,
) Judgement {
	linearizable := func() Judgement {
		r := checkers.Linearizable(ctx, h, model, budget)
		return Judgement{Verdict: r.Verdict, Violations: r.Violations(), Keys: r.Keys, Undecided: r.Undecided,
			Summary: r.String()}
	}
	if model.ID != "transactions" {
		return linearizable()
	}
	r := isolationWithin(ctx, h, want, budget)
	if r == nil {
		return Judgement{
			Verdict: checkers.Unknown, Keys: len(models.Partition(h)), Level: want.String(),
			Summary: "undecided: out of time",
		}
	}
	j := Judgement{Verdict: r.Verdict(want), Violations: r.Violations(want), Keys: len(models.Partition(h)),
		Summary: r.String()}
	strongest := r.Strongest()
	if j.Verdict == checkers.Unknown { // linearizability of the whole database is to be strict serializable
		l := linearizable()
		if l.Verdict == checkers.Holds {
			strongest = []isolation.Level{isolation.StrictSerializable}
		}
		if l.Verdict == checkers.Holds || l.Verdict == checkers.Violated && want == isolation.StrictSerializable {
			j = l
		}
	}
	j.Level = want.String()
	for _, level := range strongest {
		j.Strongest = append(j.Strongest, level.String())
	}
	return j
}
