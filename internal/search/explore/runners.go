package explore

import (
	"context"
	"sync"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// runners make the runs of a shrink. Only the goroutine of the shrink calls their methods.
type runners struct {
	attempts chan *attempt
	finished chan finishedAttempt
	free     int
	stop     context.CancelFunc
	working  sync.WaitGroup
}

type finishedAttempt struct {
	*attempt
	result *scenarios.Result
}

// startRunners starts one runner for each worker. A process runs one world with machines at a time, so then all
// runners but the first have a process of their own.
func startRunners(ctx context.Context, s Shrink, machines bool, warmUp remoteJob) *runners {
	r := &runners{attempts: make(chan *attempt, s.Workers), finished: make(chan finishedAttempt, s.Workers)}
	ctx, r.stop = context.WithCancel(ctx)
	for i := range s.Workers {
		if !machines || i == 0 {
			r.free++
			r.working.Go(func() { r.work(ctx, s, nil) })
		} else if s.Process != nil {
			r.working.Go(func() { r.workApart(ctx, s, warmUp) })
		}
	}
	return r
}

// workApart starts a process, and takes part when that has done a first job. Without it the shrink is only slower.
func (r *runners) workApart(ctx context.Context, s Shrink, warmUp remoteJob) {
	alive, kill := context.WithCancel(context.WithoutCancel(ctx))
	defer kill()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(stopTime, kill) })() // a test has to clean up
	elsewhere, err := startRemote(s.Process(alive))
	if err != nil {
		return
	}
	defer elsewhere.close()
	if elsewhere.ready(warmUp) {
		r.finished <- finishedAttempt{attempt: new(attempt)}
		r.work(ctx, s, elsewhere)
	}
}

// work makes runs in another process, or in this one if that is nil or gives no verdict.
func (r *runners) work(ctx context.Context, s Shrink, elsewhere *remote) {
	for a := range r.attempts {
		var result *scenarios.Result
		if elsewhere != nil && ctx.Err() == nil {
			if o, ok, err := elsewhere.run(s.Scenario.ID, job{config: a.config}); ok {
				result = o.result()
			} else if err != nil {
				elsewhere = nil
			}
		}
		if result == nil && ctx.Err() == nil {
			result, _ = run(ctx, s.Scenario, a.config, s.StuckAfter) // the plan may not fit the parameters
		}
		r.finished <- finishedAttempt{a, result}
	}
}

// warmUp returns the first job of another process. Its first run with programs or a database takes seconds, in which
// the shrink would wait for that candidate, so it makes one whose result nobody needs.
func (sh *shrinker) warmUp() remoteJob {
	if !sh.programs && !sh.database {
		return remoteJob{Ping: true}
	}
	config := sh.best
	config.Plan = faults.Plan{}
	return remoteJob{RunSpec: SpecOf(sh.Scenario.ID, config)}
}

func (r *runners) idle() bool { return r.free > 0 }

// begin gives an attempt to an idle runner.
func (r *runners) begin(a *attempt) {
	r.free--
	r.attempts <- a
}

// await waits until a runner becomes free. Its attempt may be one that is no longer needed.
func (r *runners) await() {
	f := <-r.finished
	f.attempt.result, f.done = f.result, true
	r.free++
}

// close ends the runs in progress and the processes.
func (r *runners) close() {
	r.stop()
	close(r.attempts)
	r.working.Wait()
}
