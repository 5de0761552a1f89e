package explore

import (
	"context"
	"os/exec"
	"sync"

	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// runners make the runs of a shrink. Only the goroutine of the shrink calls their methods.
type runners struct {
	shrinker *shrinker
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
func (sh *shrinker) startRunners() *runners {
	r := &runners{attempts: make(chan *attempt, sh.Workers), finished: make(chan finishedAttempt, sh.Workers)}
	ctx, stop := context.WithCancel(sh.ctx)
	r.shrinker, r.stop = sh, stop
	warmUp := sh.warmUp()
	for i, process := range commands(ctx, sh.Process, sh.Workers) {
		if !sh.machines || i == 0 {
			r.free++
			r.working.Go(func() { r.work(ctx, nil) })
		} else if process != nil {
			r.working.Go(func() { r.workApart(ctx, process, warmUp) })
		}
	}
	return r
}

// workApart starts a process, and takes part when that has done a first job. Without it the shrink is only slower.
func (r *runners) workApart(ctx context.Context, process *exec.Cmd, warmUp remoteJob) {
	elsewhere, err := startRemote(process)
	if err != nil {
		return
	}
	defer elsewhere.close()
	if elsewhere.await() == nil && elsewhere.ask(warmUp, new(summary)) == nil {
		r.finished <- finishedAttempt{attempt: new(attempt)}
		r.work(ctx, elsewhere)
	}
}

// work makes runs in another process, or in this one if that is nil or gives no verdict.
func (r *runners) work(ctx context.Context, elsewhere *remote) {
	for a := range r.attempts {
		var result *scenarios.Result
		if elsewhere != nil && ctx.Err() == nil {
			if o, ok, err := elsewhere.run(r.shrinker.Scenario.ID, job{config: a.config}); ok {
				result = o.result()
			} else if err != nil {
				elsewhere = nil
			}
		}
		if result == nil && ctx.Err() == nil {
			result, _ = r.shrinker.run(ctx, a.config) // the plan may not fit the parameters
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
