package explore

import (
	"cmp"
	"context"
	"os/exec"
	"regexp"
	"runtime"
	"sync"
	"time"

	"seedbed.example/internal/base/garbage"
	"seedbed.example/scenarios"
)

// A Hunt runs a scenario many times and looks for failures.
type Hunt struct {
	Scenario   *scenarios.Scenario
	Config     scenarios.Config // of every run; the strategy sets the rest, such as the seed
	From       uint64           // first seed
	Seeds      uint64           // number of seeds, or max runs of a strategy; 0 means no limit
	Strategy   string           // ID of one of [Strategies]; "" runs one seed after another
	Depth      int              // priority changes (pct), deviations (exhaustive) or passes (sweep); 0 means the default
	Domains    []string         // domains of choices that exhaustive varies; nil means [DefaultDomains]
	Corpus     *Corpus          // repros that the strategy replay runs
	Workers    int              // concurrent runs; 0 means one per core
	KeepGoing  bool             // continue after the first failure
	Ignore     *regexp.Regexp   // go on after failures whose violations all match: as "CHECKER: MESSAGE"; nil ignores none
	Guarded    uint64           // number of first runs with [scenarios.Config.Guard]
	StuckAfter time.Duration    // real time without an event after which a run counts as stuck; 0 means [DefaultStuckAfter]

	// Process, if not nil, returns a command that calls [Serve] with the scenario. It is used if the
	// scenario has machines, of which a process can run one world at a time.
	Process func(ctx context.Context) *exec.Cmd

	// Observe, if not nil, is called with the result of each run that this process makes, from any goroutine.
	Observe func(*scenarios.Result)

	// Progress, if not nil, is called after every run, in the order of the runs
	// and from a single goroutine.
	Progress func(*Report)
}

// Run hunts until all runs are done, one fails (unless KeepGoing is set), or
// ctx ends, and returns what it found so far. An error means that the hunt is
// not possible as configured.
func (h Hunt) Run(ctx context.Context) (*Report, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	garbage.CollectRarely()
	workers := h.Workers
	if workers == 0 {
		workers = runtime.GOMAXPROCS(0)
	}
	search, err := h.search()
	if err != nil {
		return nil, err
	}
	if h.Strategy == "replay" {
		if err := h.Corpus.renew(ctx, Renew{Scenario: h.Scenario, Ignore: h.Ignore}); err != nil {
			return nil, err
		}
	}
	jobs := make(chan job)
	outcomes := make(chan outcome, workers)
	failed := make(chan error, workers)
	var working sync.WaitGroup
	var shared sharedByWorkers
	for _, process := range commands(ctx, h.Process, workers) {
		working.Go(func() {
			if err := h.work(ctx, process, jobs, outcomes, &shared); err != nil {
				failed <- err
				stop()
			}
		})
	}
	go func() {
		working.Wait()
		close(outcomes)
	}()
	report := h.coordinate(ctx, search, jobs, outcomes)
	stop()
	for range outcomes { // wait for the current runs, which end early
	}
	if len(failed) > 0 {
		return nil, <-failed
	}
	report.Notes = append(report.Notes, shared.notes()...)
	return report, nil
}

// coordinate sends jobs to the workers and processes their outcomes. Outcomes
// are processed in the order of the jobs, so that the first failure is that of
// the first failing job.
func (h Hunt) coordinate(ctx context.Context, search search, jobs chan<- job, outcomes <-chan outcome) *Report {
	report := newReport(h)
	scheduler := newScheduler(search, h.From, h.Seeds)
	defer func() {
		scheduler.stop()
		close(jobs)
		report.finish(ctx)
		report.Figures = search.figures()
		if s, ok := search.(concluder); ok && report.Runs > 0 {
			s.conclude(report)
		}
	}()
	early := make(map[uint64]outcome) // by job number, until the jobs before are done; never iterated
	for !scheduler.done() && ctx.Err() == nil {
		var ready chan<- job // nil, which blocks, if no job is ready
		var next job
		if j := scheduler.next(); j != nil {
			ready, next = jobs, *j
		}
		select {
		case ready <- next:
			scheduler.started()
		case o := <-outcomes:
			early[o.number] = o
			if h.process(report, scheduler, early) {
				return report
			}
		case <-ctx.Done():
		}
	}
	return report
}

// process adds to the report the outcomes whose turn it is, and reports whether
// the hunt is over.
func (h Hunt) process(report *Report, scheduler *scheduler, early map[uint64]outcome) (over bool) {
	for {
		next, ok := early[h.From+report.Runs]
		if !ok {
			return false
		}
		delete(early, next.number)
		report.add(next)
		scheduler.learn(&next)
		if s, ok := scheduler.search.(*sweep); ok {
			report.Sweep = s.coverage()
			report.Wanted = min(cmp.Or(h.Seeds, report.Sweep.Runs), report.Sweep.Runs)
		}
		if h.Progress != nil {
			h.Progress(report)
		}
		if next.stuck || len(report.Failures) > 0 && !h.KeepGoing {
			return true
		}
	}
}
