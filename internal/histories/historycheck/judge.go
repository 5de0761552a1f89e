// Package historycheck gives the verdict on a recorded history: its linearizability, its level of isolation, or a
// property of package workload.
package historycheck

import (
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/checkers/workload"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/checklog"
	"seedbed.example/internal/histories/historyfile"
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
	Counts     []workload.Count
	Latencies  []workload.Latency
}

// Reason returns why the verdict is unknown; "" if it is not.
func (j Judgement) Reason() string {
	if j.Verdict != checkers.Unknown {
		return ""
	}
	return j.Summary
}

// Recording judges the history of a file. If its times and its lines are in different orders, it
// judges both, and returns an error if they disagree. All checks together have the budget, unless that is 0.
// A verdict that depends on what the reader has left out becomes unknown.
func Recording(ctx context.Context, r *historyfile.Recording, q *Question, budget time.Duration) (Judgement, error) {
	j, err := inBothOrders(ctx, r, q, limit{time.Now(), budget})
	doubts := r.Doubts
	doubt := map[checkers.Verdict]string{checkers.Holds: doubts.Holds, checkers.Violated: doubts.Violated}[j.Verdict]
	if err == nil && doubt != "" {
		j = Judgement{Verdict: checkers.Unknown, Keys: j.Keys, Level: j.Level,
			Summary: fmt.Sprintf("with the verdict %q, but they may not be what the file means (%s)", j.Verdict, doubt)}
	}
	if ofJepsen(r) {
		j.Summary = inFileNotation(j.Summary)
		for i := range j.Violations {
			j.Violations[i].Message = inFileNotation(j.Violations[i].Message)
		}
	}
	return j, err
}

func inBothOrders(ctx context.Context, r *historyfile.Recording, q *Question, limit limit) (Judgement, error) {
	j, err := q.judge(ctx, r.History, limit)
	if err != nil {
		return j, err
	}
	answered := func(op history.Operation) bool { return op.Outcome == history.OK }
	if j.Verdict == checkers.Holds && !slices.ContainsFunc(r.History.Operations(), answered) {
		j.Verdict, j.Strongest, j.Summary = checkers.Unknown, nil, "none of which succeeded: there is nothing to check"
	}
	if j.Verdict == checkers.Holds && !q.needsADelivery() && nothingWritten(r.History) {
		j.Verdict, j.Strongest = checkers.Unknown, nil
		j.Summary = "but no update succeeded, and no read saw one: there is nothing to check"
	}
	if j.Verdict == checkers.Holds && q.restsOnEmptyReads(r.History) {
		j.Verdict, j.Summary = checkers.Unknown, "but no read follows an update or shows one: there is nothing to check"
	}
	if r.ByTime == nil || j.Verdict == checkers.Unknown {
		return j, nil
	}
	other, err := q.judge(ctx, r.ByTime, limit)
	if err != nil {
		return j, err
	}
	switch other.Verdict {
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

// needsADelivery reports whether the property holds only if a value has come out of a log or a queue. That shows an update,
// even if none was acknowledged.
func (q *Question) needsADelivery() bool {
	switch q.Property.(type) {
	case workload.Kafka, workload.Queue, workload.TotalQueue:
		return true
	default:
		return false
	}
}

// nothingWritten reports whether a history can't be told from that of a system which refuses every update.
func nothingWritten(h *history.History) bool {
	tried, succeeded := checklog.Of(h).Updates()
	return tried && !succeeded && !showsAnUpdate(h)
}

func showsAnUpdate(h *history.History) bool {
	for range checklog.Of(h).Telling(false) {
		return true
	}
	return false
}

// restsOnEmptyReads reports whether all reads of a counter, set or bank came before it had any content. One run of a hunt
// may be like that, since a hunt adds up its evidence. A file has no other runs.
func (q *Question) restsOnEmptyReads(h *history.History) bool {
	switch q.Property.(type) {
	case workload.Counter, workload.Set:
		tried, _ := checklog.Of(h).Updates() // without any, Jepsen too accepts an empty one
		return tried && !showsAnUpdate(q.Prepared(h))
	default:
		return q.Property == nil && q.Model.ID == "bank" && !showsAnUpdate(q.Prepared(h))
	}
}

// A limit is a budget of real time that began at some moment.
type limit struct {
	began  time.Time
	budget time.Duration // 0 for none
}

// left returns what is left of the budget. It is 0 only if there is no limit.
func (l limit) left() time.Duration {
	if l.budget == 0 {
		return 0
	}
	return max(l.budget-time.Since(l.began), 1)
}

// context returns a context that also ends with the budget.
func (l limit) context(ctx context.Context) (context.Context, context.CancelFunc) {
	if l.budget == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, l.began.Add(l.budget))
}

// countKeys returns the number of keys of a history, without the copy that models.Partition makes.
func countKeys(h *history.History) int {
	keys := make(map[string]bool)
	for _, op := range h.Operations() {
		keys[inputOf(op).Key] = true
	}
	return len(keys)
}

func (q *Question) judge(ctx context.Context, h *history.History, limit limit) (Judgement, error) {
	if q.Property == nil {
		return q.byModel(ctx, h, limit)
	}
	ctx, stop := limit.context(ctx)
	defer stop()
	r, err := workload.Check(ctx, q.Prepared(h), q.Property)
	j := Judgement{Verdict: r.Verdict, Violations: r.Violations, Keys: r.Keys, Summary: r.Reason, Counts: r.Counts,
		Latencies: r.Latencies}
	if r.Verdict != checkers.Unknown {
		j.Summary = "on " + prose.Count(r.Keys, "object") // one database or broker has many keys
	}
	return j, err
}

// byModel checks transactions for an isolation level, and other operations for linearizability.
func (q *Question) byModel(ctx context.Context, h *history.History, limit limit) (Judgement, error) {
	model, want := q.Model, q.level
	linearizable := func() Judgement {
		r := checkers.Linearizable(ctx, q.Prepared(h), model, limit.left())
		return Judgement{Verdict: r.Verdict, Violations: r.Violations(), Keys: r.Keys, Undecided: r.Undecided,
			Summary: r.String()}
	}
	if model.ID != "transactions" {
		return linearizable(), nil
	}
	options := isolation.Options{Want: want}
	if len(q.initial.operations) > 0 {
		options.Initial = q.initial.single
	}
	within, stop := limit.context(ctx)
	defer stop()
	r, err := isolation.JudgeContext(within, h, options)
	if err != nil {
		return Judgement{}, err
	}
	if within.Err() != nil && r.Verdict(want) == checkers.Unknown {
		return Judgement{
			Verdict: checkers.Unknown, Keys: countKeys(h), Level: want.String(),
			Summary: "undecided: out of time",
		}, nil
	}
	j := Judgement{Verdict: r.Verdict(want), Violations: r.Violations(want), Keys: countKeys(h),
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
	return j, nil
}
