// Package triage takes a failure from a hunt to its report: it reproduces the failure, shrinks it, saves it, and records
// the trace that explains it. Each front end only says where files go, and prints the result.
package triage

import (
	"context"
	"fmt"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
)

// A Triage says what is done with a failure.
type Triage struct {
	Shrink   shrinker.Shrink
	Unshrunk bool // keep the run as it was found

	// Deadline, unless it is zero, is when this process will be killed. The shrink ends early enough for a report.
	Deadline time.Time

	// For, unless it is 0, is the real time that a shrink may take.
	For time.Duration

	// Path returns the file for the repro of a run. If it is nil, none is written. While the run is shrunk, the smallest
	// one so far has a file.
	Path func(*store.Repro) string
}

// A Failure is a run that has failed.
type Failure struct {
	Config runner.Config

	// Repeated is its outcome if the executor has repeated it already, and otherwise nil.
	Repeated *executor.Outcome

	// Began is the shrink that has made Config from the run that was found, or nil.
	Began *shrinker.Shrunk

	// AfterRuns is how many runs a hunt has needed to find it, or 0.
	AfterRuns uint64
}

// A Case is a failure that is ready to be reported.
type Case struct {
	Seed    uint64           // with which it was found
	Result  *runner.Result   // the smallest run that has it
	Shrunk  *shrinker.Shrunk // nil with [Triage.Unshrunk]
	Path    string           // of its repro file; "" if there is none
	SaveErr error            // why that could not be written, with the text that it would have had
}

// Run returns the case of a failure. The error wraps [shrinker.ErrNothing] if the run does not fail again. When ctx ends,
// the case has the smallest run so far.
func (t Triage) Run(ctx context.Context, f Failure) (*Case, error) {
	result, took, err := t.reproduce(ctx, f)
	if err != nil {
		return nil, err
	}
	if result.Verdict != checkers.Violated {
		return nil, fmt.Errorf("%w: the run %s", shrinker.ErrNothing, result.Verdict)
	}
	c := &Case{Seed: f.Config.Seed, Result: result}
	interim := draft{found: result, pathOf: t.Path}
	if !t.Unshrunk {
		if t.Path != nil {
			interim.replace(result)
			t.Shrink.Smaller = interim.replace
		}
		ctx, stop := t.forShrink(ctx, took)
		defer stop()
		t.Shrink.Searched = f.AfterRuns
		c.Shrunk, err = t.Shrink.From(ctx, result)
		if err != nil {
			return nil, err
		}
		c.Result = c.Shrunk.Result
		if f.Began != nil {
			c.Shrunk.Before = f.Began.Before
			c.Shrunk.Runs += f.Began.Runs
		}
	}
	if t.Path != nil {
		c.Path, c.SaveErr = Save(c.Result, t.Path)
	}
	if c.Path != "" {
		interim.discardFor(c.Path)
	}
	return c, nil
}

// reproduce returns a second run of the failure, and the real time that it took. A failure that does not repeat can't
// be shrunk, and the report has to say so.
func (t Triage) reproduce(ctx context.Context, f Failure) (*runner.Result, time.Duration, error) {
	if f.Repeated == nil {
		began := time.Now()
		result, err := executor.Repeat(ctx, t.Shrink.Scenario, f.Config)
		return result, time.Since(began), err
	}
	// The hunt has watched that run in ways that the shrink must not inherit, such as the guard of its first runs. Only
	// the mode of the choices is the run's own decision.
	result := *f.Repeated.Result()
	f.Config.Choices = result.Config.Choices
	result.Config = f.Config
	return &result, f.Repeated.Took, nil
}

// forShrink returns a context that ends when the time of a shrink is up, and early enough for the report of a failure whose
// run took so long.
func (t Triage) forShrink(ctx context.Context, took time.Duration) (context.Context, context.CancelFunc) {
	// The runs that confirm and record the result are no longer than the failing one. Its neighbors may be, and are
	// left out when the deadline is near.
	reserve := time.Second + 4*took
	switch end := t.Deadline.Add(-reserve); {
	case !t.Deadline.IsZero() && (t.For == 0 || time.Until(end) < t.For):
		return context.WithDeadline(ctx, end)
	case t.For > 0:
		return context.WithTimeout(ctx, t.For)
	}
	return ctx, func() {}
}

// Record returns the run that the report of a failure tells, with its trace: that of its list of steps, if it has one.
// The run is made again unless it has a trace. If the code is not deterministic, that is another run.
func Record(ctx context.Context, s *runner.Scenario, r *runner.Result) (*runner.Result, error) {
	return RecordWith(ctx, executor.Executor{Scenario: s}, r)
}

// RecordWith is [Record] with the settings of an executor.
func RecordWith(ctx context.Context, runs executor.Executor, r *runner.Result) (*runner.Result, error) {
	planned, told := r.Planned(), r.Listed()
	if told.World.Trace() != nil {
		return told, nil
	}
	config := told.Config
	config.Record = true
	recorded, err := runs.Repeat(ctx, config)
	if err != nil {
		return nil, err
	}
	if told != planned {
		planned.Pair(recorded)
	}
	recorded.SetUnlisted(told.Unlisted())
	return recorded, nil
}

// Finding returns a case that was shrunk as the finding of a fleet.
func (c *Case) Finding(at store.Sighting) (store.Finding, error) {
	r, saved := c.Result, store.NewRepro(c.Result)
	v := saved.Violation
	var repro strings.Builder
	err := saved.WriteJSON(&repro)
	return store.Finding{
		Scenario: r.Scenario, Mistake: r.Config.Mistake,
		Checker: v.Checker, Kind: v.Kind, Message: v.Message, Families: shrinker.FamiliesOf(r),
		Seeds: []uint64{c.Seed}, Size: c.Shrunk.After.Faults + c.Shrunk.After.Operations, Repro: repro.String(),
		First: at, Last: at,
	}, err
}
