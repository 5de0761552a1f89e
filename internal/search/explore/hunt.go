package explore

import (
	"cmp"
	"context"
	"iter"
	"os/exec"
	"regexp"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/strategy"
)

// A Hunt runs a scenario many times and looks for failures.
type Hunt struct {
	Scenario   *runner.Scenario
	Config     runner.Config    // of every run; the strategy sets the rest, such as the seed
	From       uint64           // first seed
	Seeds      uint64           // number of seeds, or max runs of a strategy; 0 means no limit
	Strategy   string           // ID of one of [strategy.All]; "" runs one seed after another
	Depth      int              // priority changes (pct), deviations (exhaustive) or passes (sweep); 0 means the default
	Domains    []string         // domains of choices that exhaustive varies; nil means [strategy.DefaultDomains]
	Corpus     *replayer.Corpus // repros that run first; the strategy replay runs nothing else
	Workers    int              // concurrent runs; 0 means one per core
	KeepGoing  bool             // continue after the first failure
	Ignore     *regexp.Regexp   // go on after failures whose violations all match: as "CHECKER: MESSAGE"; nil ignores none
	StuckAfter time.Duration    // as [executor.Executor.StuckAfter]
	Sabotage   sabotage.Kind    // as [executor.Executor.Sabotage]

	// Enough, unless it is 0, is the real time after which no further run begins. It counts from the end of the first
	// run, which builds the programs. Runs in progress are finished, since one of them may be about to fail.
	Enough time.Duration

	// StopIfUnsupported ends the hunt at a run that needs what the simulation does not have. It is for slow runs, of
	// which the others would end in the same way.
	StopIfUnsupported bool

	// Process, if not nil, returns a command that calls [executor.Serve] with the scenario. It is used if the
	// scenario has machines, of which a process can run one world at a time.
	Process func(ctx context.Context) *exec.Cmd

	// Test is as in [executor.Executor].
	Test func() executor.TestState

	// Observe, if not nil, is called with the result of each run that this process makes, from any goroutine.
	Observe func(*runner.Result)

	// Slow is as in [executor.Executor].
	Slow func(notice string)

	// Progress, if not nil, is called after every run, in the order of the runs
	// and from a single goroutine.
	Progress func(*Report)

	isPart    bool // of the hunt of a fleet, which needs the verdict of each seed
	resumable bool // its runs are saved as a number, so it must not count one out of order
}

// Run hunts until all runs are done, one fails (unless KeepGoing is set), or
// ctx ends, and returns what it found so far. An error means that the hunt is
// not possible as configured, or that a run had no verdict. It comes with a report
// if failures had been found by then.
func (h Hunt) Run(ctx context.Context) (*Report, error) {
	if h.Corpus != nil {
		return h.runAfterCorpus(ctx)
	}
	return h.runStrategy(ctx)
}

// After returns the rest of a hunt whose first runs are made elsewhere, or have been. It leaves Seeds as it is.
func (h Hunt) After(runs uint64) Hunt {
	h.From += runs
	return h
}

// runAfterCorpus runs all repro files of the corpus, and then hunts, unless one of them has failed.
func (h Hunt) runAfterCorpus(ctx context.Context) (*Report, error) {
	if err := h.Corpus.Renew(ctx, h.Replays()); err != nil {
		return nil, err
	}
	replays := h
	replays.Strategy, replays.Seeds, replays.KeepGoing = "replay", 0, true
	replays.Enough = 0 // the time is for new runs
	saved, err := replays.runStrategy(ctx)
	if err != nil || h.Strategy == "replay" || len(saved.Failures) > 0 && !h.KeepGoing {
		return saved, err
	}
	report, err := h.runStrategy(ctx)
	if err != nil {
		return cmp.Or(report, saved.ifFailed()), err
	}
	if len(report.Failures) == 0 && len(saved.Failures) > 0 { // the report must be one that has a failure
		saved.Notes = append(saved.Notes,
			"The hunt after the repro files found no failure in "+prose.LargeCount(report.Runs, "run")+".")
		return saved, nil
	}
	report.Doubt(h.Corpus.Doubt())
	return report, nil
}

// runStrategy makes the runs that the strategy chooses.
func (h Hunt) runStrategy(ctx context.Context) (*Report, error) {
	search, err := h.search()
	if err != nil {
		return nil, err
	}
	report := newReport(h)
	setup := h.newSetupCheck(report)
	pool := setup.startPool(ctx)
	defer pool.Close()

	for o := range h.outcomes(ctx, search, pool) {
		o = setup.screen(ctx, o)
		if o == nil {
			break
		}
		err = o.Err
		if err != nil {
			break
		}
		h.count(o, report, search)
		report.held.offer(o)
		if h.endsAt(o, report) {
			break
		}
		if h.Enough > 0 && time.Since(report.firstEnded) >= h.Enough {
			pool.Drain()
		}
	}

	report.finish(ctx) // before the wait for worker processes, which is no part of the hunt's time
	if err == nil {
		report.conclude(search)
		setup.conclude(ctx)
		h.negativeControl(ctx, report)
	}
	pool.Close()
	report.Notes = append(report.Notes, pool.Notes()...)
	if err == nil {
		err = cmp.Or(h.countPending(pool, report), pool.CleanupError())
	}
	if err != nil {
		return report.ifFailed(), err
	}
	report.realCode = pool.HadMachines()
	return report, nil
}

// countPending adds the failures that were waiting behind a slower run when the hunt was ended.
func (h *Hunt) countPending(pool *executor.Pool, report *Report) error {
	if h.resumable { // these runs will be made again
		return nil
	}
	inOrder := report.Runs
	for ahead, o := range pool.PendingFailures() {
		if o.Err != nil {
			return o.Err
		}
		if judge.Known(h.Ignore, o.Violations) {
			continue
		}
		report.add(o)
		report.Failures[len(report.Failures)-1].AfterRuns = inOrder + uint64(ahead) + 1
		report.Interrupted = false
		if h.endsAt(o, report) {
			break
		}
	}
	return nil
}

// outcomes yields those of all runs of the hunt, in order. It asks the search for a generation only when the caller has
// seen all outcomes of the one before, so the choice of runs does not depend on the speed of the workers.
func (h *Hunt) outcomes(ctx context.Context, search strategy.Search, pool *executor.Pool) iter.Seq[*executor.Outcome] {
	return func(yield func(*executor.Outcome) bool) {
		for made := uint64(0); h.wants(made) && ctx.Err() == nil && !pool.Draining(); {
			generation := search.Generation()
			if generation == nil {
				return
			}
			for o := range pool.Run(h.limited(generation, made), nil) {
				made++
				if !yield(o) {
					return
				}
			}
		}
	}
}

// wants reports whether the hunt has a run with this number, counted from 0.
func (h *Hunt) wants(number uint64) bool { return h.Seeds == 0 || number < h.Seeds }

// limited yields those runs of a generation that the hunt wants. Number is that of the generation's first run.
func (h *Hunt) limited(generation iter.Seq[runner.Config], number uint64) iter.Seq[runner.Config] {
	return func(yield func(runner.Config) bool) {
		for config := range generation {
			number++
			if !yield(config) || !h.wants(number) {
				return
			}
		}
	}
}

// count gives the next outcome to the report and the search.
func (h *Hunt) count(o *executor.Outcome, report *Report, search strategy.Search) {
	report.add(o)
	search.Learn(o)
	report.Sweep = strategy.CoverageOf(search)
	if report.Sweep != nil { // it knows how many runs it needs
		report.Wanted = min(cmp.Or(h.Seeds, report.Sweep.Runs), report.Sweep.Runs)
	}
	if h.Progress != nil {
		h.Progress(report)
	}
}

// endsAt reports whether an outcome that has been counted is the last one.
func (h *Hunt) endsAt(o *executor.Outcome, report *Report) bool {
	switch {
	case o.Stuck: // it keeps its core, and so would each further one
		return true
	case o.Reason.Kind == reason.Unsupported:
		return h.StopIfUnsupported
	case o.Reason.Kind == reason.Blind: // other seeds would say the same about the set-up
		return !h.KeepGoing && !h.isPart
	default:
		return len(report.Failures) > 0 && !h.KeepGoing
	}
}
