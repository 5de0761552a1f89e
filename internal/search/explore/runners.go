package explore

import (
	"context"
	"sync"

	"seedbed.example/scenarios"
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
func startRunners(ctx context.Context, s Shrink, machines bool) *runners {
	r := &runners{free: s.Workers}
	if machines && s.Process == nil {
		r.free = 1
	}
	r.attempts, r.finished = make(chan *attempt, r.free), make(chan finishedAttempt, r.free)
	ctx, r.stop = context.WithCancel(ctx)
	for i := range r.free {
		r.working.Go(func() { r.work(ctx, s, machines && i > 0) })
	}
	return r
}

func (r *runners) work(ctx context.Context, s Shrink, apart bool) {
	var elsewhere *remote
	if apart {
		elsewhere, _ = startRemote(s.Process(ctx)) // without it the shrink is only slower
	}
	for a := range r.attempts {
		var result *scenarios.Result
		if elsewhere != nil {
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
	if elsewhere != nil {
		elsewhere.close()
	}
}

func (r *runners) idle() bool { return r.free > 0 }

// begin gives an attempt to an idle runner.
func (r *runners) begin(a *attempt) {
	r.free--
	r.attempts <- a
}

// await waits until any attempt is done. It may be one that is no longer needed.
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
