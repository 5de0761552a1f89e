package explore

import (
	"cmp"
	"context"
	"errors"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
)

// A Mismatch is a run that has held, and was another run when it was repeated. So the code is not deterministic.
type Mismatch struct {
	Seed     uint64
	RealCode bool // the world has machines or programs

	// At most one of these is set, and then the second run has not held.
	Violation *checkers.Violation
	Unknown   string // why its verdict is unknown
	Err       error  // why it has no verdict, as when it is stuck or has ended its goroutine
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
	config runner.Config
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
	config.Guard, config.Decisions = false, nil // they only watch a run, whereas a sweep may reorder the calls of a program
	*s = append(*s, sample{config, o.Hash, o.Counts.Events})
}

// Repeat makes a few of the runs again that have held on this computer, and returns the first that differs or does
// not hold, or nil.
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
		found := &Mismatch{Seed: s.config.Seed, RealCode: report.realCode}
		switch {
		case interrupted(ctx, err):
			return nil
		case err != nil:
			found.Err = err
		case again.Verdict == checkers.Violated && !judge.Known(h.Ignore, again.Violations):
			found.Violation = &again.Violations[0]
		case again.Verdict == checkers.Unknown:
			found.Unknown = cmp.Or(again.Reason, "no reason was given")
		case again.Hash == s.hash:
			continue
		}
		return found
	}
	return nil
}

// interrupted reports whether a run has an error only because the hunt was ended, or has no time left.
func interrupted(ctx context.Context, err error) bool {
	_, stuck := errors.AsType[*executor.StuckError](err)
	_, exited := errors.AsType[*executor.TestError](err)
	return err != nil && ctx.Err() != nil && !stuck && !exited
}
