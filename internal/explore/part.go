package explore

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"seedbed.example/sim"
)

// A Part is the report of a range of seeds, as JSON. Parts of one hunt can be added up in any order.
type Part struct {
	From       uint64          `json:"from"`
	Runs       uint64          `json:"runs"`
	Failures   []SavedFailure  `json:"failures,omitempty"`
	Ignored    uint64          `json:"ignored,omitempty"`
	Unknown    []uint64        `json:"unknown,omitempty"`
	Undecided  string          `json:"undecided,omitempty"` // why the first of them is unknown
	Digest     sim.Hash        `json:"digest"`
	Counts     sim.Counts      `json:"counts"`
	Operations uint64          `json:"operations"`
	Answered   uint64          `json:"answered"`
	Late       uint64          `json:"late"`
	Simulated  time.Duration   `json:"simulated"`
	Situations []sim.Situation `json:"situations,omitempty"`
	Injected   map[string]int  `json:"injected,omitempty"`
	Missed     map[string]int  `json:"missed,omitempty"`

	Workers int  `json:"-"` // programs that are making runs now; 0 if that is not known
	Earlier bool `json:"-"` // made before somebody began to collect the parts
}

// Part returns the report as a part of a larger one.
func (r *Report) Part() *Part {
	p := &Part{
		From: r.From, Runs: r.Runs, Ignored: r.Ignored, Unknown: r.Unknown, Undecided: r.undecided, Digest: r.Digest, Counts: r.Counts,
		Operations: r.Operations, Answered: r.Answered, Late: r.Late, Simulated: r.Simulated, Situations: r.Situations, Injected: r.Injected, Missed: r.Missed,
	}
	for i := range r.Failures {
		p.Failures = append(p.Failures, r.Failures[i].Saved())
	}
	return p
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
		if h.Progress != nil {
			h.Progress(report)
		}
	}
	report.finish(ctx)
	return report
}

// addPart adds the report of other seeds. Failures stay in the order of their seeds.
func (r *Report) addPart(h *Hunt, p *Part) {
	r.Runs += p.Runs
	r.Ignored += p.Ignored
	r.Digest ^= p.Digest
	r.Counts.Events += p.Counts.Events
	r.Counts.Messages += p.Counts.Messages
	r.Counts.Dropped += p.Counts.Dropped
	r.Operations += p.Operations
	r.Answered += p.Answered
	r.Late += p.Late
	r.Simulated += p.Simulated
	r.addCoverage(p.Situations, p.Injected)
	for _, kind := range slices.Sorted(maps.Keys(p.Missed)) {
		r.Missed[kind] += p.Missed[kind]
	}
	if len(p.Unknown) > 0 && (len(r.Unknown) == 0 || p.Unknown[0] < r.Unknown[0]) {
		r.undecided = p.Undecided
	}
	r.Unknown = append(r.Unknown, p.Unknown...)
	slices.Sort(r.Unknown)
	for i := range p.Failures {
		f := p.Failures[i].Failure(h)
		f.AfterRuns = f.Seed - h.From + 1
		at, _ := slices.BinarySearchFunc(r.Failures, f, func(a, b Failure) int { return cmp.Compare(a.AfterRuns, b.AfterRuns) })
		r.Failures = slices.Insert(r.Failures, at, f)
		r.Stuck = r.Failures[0].Stuck
	}
}

// addCoverage adds what has occurred in other runs.
func (r *Report) addCoverage(situations []sim.Situation, injected map[string]int) {
	for _, kind := range slices.Sorted(maps.Keys(injected)) {
		r.Injected[kind] += injected[kind]
	}
	for _, s := range situations {
		all := r.situations[s.Name]
		if all == nil {
			all = &sim.Situation{Name: s.Name}
			r.situations[s.Name] = all
		}
		all.Asked += s.Asked
		all.Held += s.Held
	}
}
