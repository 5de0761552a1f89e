package explore

import (
	"context"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A Mismatch is a run that has held, and was another run when it was repeated. So the code is not deterministic.
type Mismatch struct {
	Seed      uint64
	Violation *checkers.Violation // of the second run, or nil
	RealCode  bool                // the world has machines or programs
}

// What a hunt spends on repeating its runs.
const (
	runsPerRepeat   = 40
	mostRepeats     = 10
	percentOfEvents = 3

	// A run of nodes with so few events takes less time than the start of a test, so even a short hunt can repeat one.
	negligibleEvents = 20_000
)

// A sample is a run that may be repeated.
type sample struct {
	config scenarios.Config
	hash   sim.Hash
	events uint64
}

// samples are the first runs of a hunt that hold. They are more than are repeated, since some may be too long.
type samples []sample

func (s *samples) offer(o *executor.Outcome) {
	if o.Verdict != checkers.Holds || len(*s) == 4*mostRepeats {
		return
	}
	config := o.Config
	config.Guard, config.Decisions, config.Sweep = false, nil, 0 // they only watch a run
	*s = append(*s, sample{config, o.Hash, o.Counts.Events})
}

// Repeat makes a few of the runs again that have held on this computer, and returns the first that differs, or nil.
func (h *Hunt) Repeat(ctx context.Context, report *Report) *Mismatch {
	runs := min(report.Runs/runsPerRepeat, mostRepeats)
	events := report.Counts.Events * percentOfEvents / 100
	if !report.realCode {
		runs, events = max(runs, 1), max(events, negligibleEvents)
	}
	for _, s := range report.held {
		if runs == 0 {
			break
		}
		if s.events > events {
			continue
		}
		runs--
		events -= s.events

		again, err := h.executor().Run(ctx, s.config)
		if err != nil { // the hunt was ended, or has no time left
			return nil
		}
		found := &Mismatch{Seed: s.config.Seed, RealCode: report.realCode}
		if again.Verdict == checkers.Violated && !judge.Known(h.Ignore, again.Violations) {
			found.Violation = &again.Violations[0]
		}
		if again.Hash != s.hash || found.Violation != nil {
			return found
		}
	}
	return nil
}
