package explore

import (
	"cmp"
	"context"
	"slices"
	"time"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/store"
)

// A Part is the report of a range of seeds, as JSON. Parts of one hunt can be added up in any order.
type Part struct {
	From uint64 `json:"from"`
	judge.Tally
	Failures  []store.Failure `json:"failures,omitempty"`
	Unknown   []uint64        `json:"unknown,omitempty"`
	Undecided reason.Reason   `json:"undecided,omitzero"` // why the first of them is unknown

	Error   string `json:"error,omitempty"`   // of the run that has ended the part
	Skipped uint64 `json:"skipped,omitempty"` // seeds of the range that have no run because of that

	Workers int  `json:"-"` // programs that are making runs now; 0 if that is not known
	Earlier bool `json:"-"` // made before somebody began to collect the parts

	Idle time.Duration `json:"-"` // for how long no program has been making runs
}

// Part returns the report as a part of a larger one.
func (r *Report) Part() *Part {
	return &Part{From: r.From, Tally: r.Tally, Failures: r.Failures, Unknown: r.Unknown, Undecided: r.undecided}
}

// Collect returns the report of a hunt whose runs are made elsewhere. The parts end when all are there, or with ctx.
func (h Hunt) Collect(ctx context.Context, parts <-chan *Part) *Report {
	report := newReport(h)
	for p := range parts {
		report.addPart(&h, p)
		if p.Earlier {
			report.before += p.Runs
		}
		report.Workers = cmp.Or(p.Workers, report.Workers)
		if report.Idle = p.Idle; p.Idle > 0 {
			report.Workers = 0
		}
		if h.Progress != nil {
			h.Progress(report)
		}
	}
	report.finish(ctx)
	h.negativeControl(ctx, report)
	return report
}

// addPart adds the report of other seeds. Failures stay in the order of their seeds.
func (r *Report) addPart(h *Hunt, p *Part) {
	r.Tally.Add(&p.Tally)
	if len(p.Unknown) > 0 && (len(r.Unknown) == 0 || p.Unknown[0] < r.Unknown[0]) {
		r.undecided = p.Undecided
	}
	r.Unknown = append(r.Unknown, p.Unknown...)
	sorted.Func(r.Unknown, cmp.Compare)
	for _, f := range p.Failures {
		f.AfterRuns = f.Seed - h.From + 1
		at, _ := slices.BinarySearchFunc(r.Failures, f, func(a, b store.Failure) int { return cmp.Compare(a.AfterRuns, b.AfterRuns) })
		r.Failures = slices.Insert(r.Failures, at, f)
		r.Stuck = r.Failures[0].Stuck
	}
}
