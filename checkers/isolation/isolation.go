package isolation

import (
	"context"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/checklog"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// Check returns a check that the transactions of a history have an isolation level, for the field Check of
// scenarios.Setup. It judges the history when it is called, at the end of the run:
//
//	Check: isolation.Check(w.History(), isolation.StrictSerializable),
func Check(h *history.History, want Level) func() (checkers.Verdict, []checkers.Violation) {
	return func() (checkers.Verdict, []checkers.Violation) {
		r := mustJudge(h, Options{Want: want}, false)
		return r.Verdict(want), r.Violations(want)
	}
}

// A Result is what [Judge] found out about a history.
type Result struct {
	verdicts  [len(levels)]checkers.Verdict
	anomalies []excluded
	unclear   string  // why levels are unknown
	named     []Level // those that Strongest and String choose from
}

// An excluded violation is one that a level and all stronger ones exclude.
type excluded struct {
	by        Level
	violation checkers.Violation
}

// Judge finds out which levels hold for the transactions of a history, operations with the function [history.Txn]. It panics if
// there are others, or if the model "transactions" does not accept them.
func Judge(h *history.History) *Result { return mustJudge(h, Options{}, true) }

func mustJudge(h *history.History, o Options, all bool) *Result {
	r, err := judge(context.Background(), h, o, all)
	if err != nil {
		panic("isolation: " + err.Error())
	}
	return r
}

// Options are the settings of [JudgeContext].
type Options struct {
	// Want is the level that the caller asks about. If it is ReadAtomic, CausalCerone or Causal, its check has
	// no limit on its work. It also says what [Result.Strongest] chooses from. The levels from MonotonicAtomicView
	// to StrongReadCommitted may stay unknown unless it is one of them.
	Want Level
	// Initial returns the value that a key has before all transactions, such as 0 for a register or [1 2] for
	// a list. If it is nil or ok is false, the key has none.
	Initial func(key string) (value string, ok bool)
}

// JudgeContext is like [Judge], but returns an error where that panics, and stops soon after ctx ends. The
// levels that are not decided by then are unknown.
func JudgeContext(ctx context.Context, h *history.History, o Options) (*Result, error) {
	return judge(ctx, h, o, false)
}

// judge is [JudgeContext]. If all is true, it examines all levels, whichever is wanted.
func judge(ctx context.Context, h *history.History, o Options, all bool) (*Result, error) {
	checklog.Of(h).NoteCheck(checklog.Check{Name: "isolation"})
	r := &Result{named: slices.DeleteFunc(AllLevels(), func(l Level) bool { return l.tier() > o.Want.tier() })}
	r.verdicts = every(checkers.Holds)
	model, _ := models.Find("transactions")
	if err := model.Accepts(h); err != nil {
		return nil, err
	}
	if ctx.Err() != nil {
		r.verdicts, r.unclear = every(checkers.Unknown), outOfTime
		return r, nil
	}
	clock := &clock{ctx: ctx}
	for _, operations := range databasesOf(h) {
		d := &database{clock: clock, verdicts: every(checkers.Unknown)}
		var err error
		finished := clock.run(func() {
			err = d.read(operations, o.Initial)
			if err == nil {
				d.judge(o.Want, all)
			}
		})
		if err != nil {
			return nil, err
		}
		if !finished {
			d.unclear = outOfTime
		}
		d.conclude()
		if d.unclear == "" && d.verdicts[o.Want] == checkers.Unknown {
			d.unclear = d.whyUnknown(o.Want)
		}
		r.add(d)
		if !finished && len(operations) < h.Len() { // others may be left
			r.add(&database{verdicts: every(checkers.Unknown)})
			break
		}
	}
	slices.SortStableFunc(r.anomalies, func(a, b excluded) int { return int(a.by) - int(b.by) })
	return r, nil
}

const outOfTime = "out of time"

// databasesOf is [models.Partition], but does not copy the operations if they are of one database.
func databasesOf(h *history.History) [][]history.Operation {
	all := h.Operations()
	for i := range all {
		if all[i].Input.(history.Input).Key != all[0].Input.(history.Input).Key {
			return models.Partition(h)
		}
	}
	return [][]history.Operation{all}
}

func every(v checkers.Verdict) (verdicts [len(levels)]checkers.Verdict) {
	for l := range verdicts {
		verdicts[l] = v
	}
	return verdicts
}

// add adds what was found out about one of the independent databases of a history.
func (r *Result) add(d *database) {
	for l, verdict := range d.verdicts {
		if verdict == checkers.Violated || verdict == checkers.Unknown && r.verdicts[l] == checkers.Holds {
			r.verdicts[l] = verdict
		}
	}
	for i := range d.anomalies {
		r.anomalies = append(r.anomalies, excluded{d.anomalies[i].level, d.violation(&d.anomalies[i])})
	}
	if d.unclear != "" {
		r.unclear = d.unclear
	}
}

// Verdict returns whether a level holds.
func (r *Result) Verdict(l Level) checkers.Verdict { return r.verdicts[l] }

// Strongest returns the levels that hold, except those that others of them imply. It chooses from
// the levels up to StrictSerializable if [Options.Want] was one of them,
// also from RepeatableRead, ReadAtomic, CausalCerone and Causal if it
// was one of these, and otherwise from [AllLevels].
func (r *Result) Strongest() []Level {
	var all []Level
	for _, l := range slices.Backward(r.named) {
		if r.verdicts[l] == checkers.Holds && !slices.ContainsFunc(all, func(m Level) bool { return m.Implies(l) }) {
			all = append(all, l)
		}
	}
	return all
}

// Violations returns the anomalies that a level excludes, the worst one first.
func (r *Result) Violations(l Level) []checkers.Violation {
	var all []checkers.Violation
	// Those of a later tier mostly repeat another one, and those of repeatable read always do.
	for t := l.tier(); t <= lastTier && all == nil; t++ {
		for _, a := range r.anomalies {
			if l.Implies(a.by) && a.by.tier() <= t && (a.by != RepeatableRead || l == RepeatableRead) {
				all = append(all, a.violation)
			}
		}
	}
	return all
}

// String returns the strongest levels that hold, and the weakest that are unknown:
//
//	snapshot isolation holds; unknown: serializable
func (r *Result) String() string {
	var unknown []Level
	for _, l := range r.named {
		if r.verdicts[l] == checkers.Unknown && !slices.ContainsFunc(unknown, l.Implies) {
			unknown = append(unknown, l)
		}
	}
	text := "no isolation level holds"
	if strongest := prose.Join(r.Strongest(), " and "); strongest != "" {
		text = strongest + " holds"
	} else if len(unknown) > 0 {
		text = "no isolation level is known to hold"
	}
	if len(unknown) > 0 {
		text += "; unknown: " + prose.Join(unknown, " and ")
	}
	if r.unclear != "" {
		text += " (" + r.unclear + ")"
	}
	return text
}
