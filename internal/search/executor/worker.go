package executor

import (
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/runspec"
)

// A worker makes the runs of a pool, one at a time. Whether a world has machines shows only when it runs, so a worker
// begins in this process, and starts its own once any run of the pool has had some.
type worker struct {
	pool    *Pool
	command *exec.Cmd      // nil if all its runs are made in this process
	process *workerProcess // nil unless the command is running
}

func (w *worker) work() {
	p := w.pool
	defer w.dropProcess()
	for p.ctx.Err() == nil {
		select {
		case t := <-p.tasks:
			w.do(t)
		case <-p.ctx.Done():
		}
	}
}

func (w *worker) do(t *task) {
	t.outcome = w.execute(t.config)
	t.outcome.Config = t.config
	select {
	case w.pool.finished <- t:
	case <-w.pool.ctx.Done():
	}
}

// joinWhenReady starts the process, and works once that has done a first job. Trials come in short sequences, so all
// other workers would soon wait for a task that this one took earlier. Without it, the pool is only slower.
func (w *worker) joinWhenReady(first job) {
	defer w.dropProcess()
	if _, err := w.ask(first); err == nil {
		w.work()
	}
}

// warmUp returns the first job of a process for trials. Its first run with programs or a database takes seconds, so it
// makes one whose result nobody needs.
func warmUp(original *runner.Result) job {
	if len(original.Inventory().Programs) == 0 && original.Inventory().Postgres == "" {
		return job{Ping: true}
	}
	config := original.Config
	config.Plan = faults.Plan{}
	return job{RunSpec: runspec.Of(original.Scenario, config), Trial: true, Hasty: true}
}

// execute makes a run in the worker process if it can, and otherwise in this one.
func (w *worker) execute(config runner.Config) *Outcome {
	p := w.pool
	if w.command == nil || !p.machines.Load() {
		return w.runHere(config, nil)
	}
	if !canSend(&config) {
		p.note(runNotSent, "Runs with machines whose choices the strategy records were made on one core.")
		return w.runHere(config, nil)
	}
	sent, err := w.ask(job{
		RunSpec: runspec.Of(p.executor.Scenario.ID, config), Cover: config.Cover, Trial: p.forTrials(), Hasty: p.executor.Hasty,
		Sabotage: p.executor.Sabotage,
	})
	switch {
	case err != nil:
		return w.afterLoss(config, err)
	case sent.Test != "" && !p.forTrials():
		return w.repeatForTest(config, sent)
	case sent.Verdict == checkers.Holds, p.forTrials() && sent.Verdict != "":
		return sent
	default:
		// A worker process only looks for trouble. What is reported has happened in this one.
		return w.runHere(config, sent.Violations)
	}
}

// ask gives a job to the worker process, which it starts first if it must.
func (w *worker) ask(j job) (*Outcome, error) {
	if w.process == nil {
		process, err := startWorkerProcess(w.command)
		if err != nil {
			return nil, err
		}
		w.process = process
	}
	return w.process.do(j)
}

// afterLoss returns the outcome of a run whose worker process has ended, or could not start.
func (w *worker) afterLoss(config runner.Config, err error) *Outcome {
	p := w.pool
	hadWorked := w.process != nil && w.process.answered
	w.dropProcess()
	// If this run has ended a process that worked, it might end this one too, and with it the report.
	if p.ctx.Err() != nil || hadWorked && !p.forTrials() {
		return &Outcome{Err: err}
	}
	// The set-up of a test may fail in a second process, for example because a port is in use.
	p.note(processNotStarted, "A worker process could not start, so the hunt used fewer cores: "+
		strings.TrimSpace(err.Error()))
	return w.runHere(config, nil)
}

// dropProcess makes the worker do without a process from now on.
func (w *worker) dropProcess() {
	if w.process != nil {
		w.process.close()
		w.pool.keepEnded(w.process)
	}
	w.command, w.process = nil, nil
}

// runHere makes a run in this process. Expected are the violations that it has had in the worker process, if any.
func (w *worker) runHere(config runner.Config, expected []checkers.Violation) *Outcome {
	p := w.pool
	done := p.takeTurn()
	defer done()
	around := surroundings.Run{Purpose: p.currentPurpose()}
	repeats := len(expected) > 0
	if repeats {
		around = inNewProcesses
		around.AllVariables = !p.repeated.Swap(true) // the first failure needs such a run anyway
	}
	began := time.Now()
	result, err := p.executor.run(p.ctx, config, around)
	if err != nil {
		return w.withoutResult(config.Seed, err, expected)
	}
	if result.Inventory().Machines {
		p.machines.Store(true)
	}
	if repeats && result.Verdict == checkers.Holds {
		result.SetUnknown(reason.New(reason.NotRepeatable, "the run failed in a worker process, "+
			"and held when it was repeated: it depends on something outside of its world"))
	}
	if p.executor.Observe != nil && !result.Inventory().Hurried {
		p.executor.Observe(result)
	}

	o := outcomeOf(result, p.forTrials())
	o.Took = time.Since(began)
	o.Test = p.executor.testState()
	// The shrinker goes on from a trial that fails, and begins with a run that has failed twice.
	needed := p.forTrials() || repeats || result.IsRepetition()
	if needed && result.Verdict == checkers.Violated {
		o.result = result
	}
	return o
}

// withoutResult returns the outcome of a run that has returned an error.
func (w *worker) withoutResult(seed uint64, err error, expected []checkers.Violation) *Outcome {
	p := w.pool
	if p.forTrials() {
		return &Outcome{Err: err}
	}
	if stuck, ok := errors.AsType[*StuckError](err); ok {
		return stuckOutcome(stuck)
	}
	if len(expected) > 0 && p.ctx.Err() != nil { // there was no time to repeat it: see [Pool.PendingFailures]
		return &Outcome{Tally: judge.Tally{Runs: 1}, Verdict: checkers.Violated, Violations: expected}
	}
	blocker, blocked := errors.AsType[*StuckError](Blocked())
	if !blocked || blocker.pool != p {
		return &Outcome{Err: err}
	}
	// Another run of this pool keeps the machines for ever. That is the failure to report, and if it comes later in the
	// order, an error here would hide it.
	if len(expected) > 0 {
		p.note(failureNotRepeated, fmt.Sprintf(
			"Run seed %d alone: it failed in a worker process, and could not be repeated here. %s: %s",
			seed, expected[0].Checker, expected[0].Message))
	}
	return unknownOutcome(reason.New(reason.Incomplete, err.Error()))
}
