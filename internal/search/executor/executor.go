// Package executor makes runs. It alone knows about workers, their processes and the watchdog: the other stages of the
// pipeline give it configurations, and get outcomes back in the same order.
//
// An [Executor] makes one run at a time, and a [Pool] many on all cores. Machines share the package variables of their
// process, so a process runs one world with machines at a time. For such worlds, all workers of a pool but the first
// start this program again as a worker process, which calls [Serve].
package executor

import (
	"cmp"
	"context"
	"os/exec"
	"time"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/realcode/seeded"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/run/surroundings"
)

// An Executor says how the runs of a scenario are made. Only Sabotage changes a run that ends.
type Executor struct {
	Scenario   *runner.Scenario
	Workers    int           // concurrent runs of a pool; 0 means one per core
	StuckAfter time.Duration // time without an event after which a run is given up; 0 means [DefaultStuckAfter]

	// Sabotage breaks each run on purpose, unless it is "". It is no part of a run's description, so that no such failure
	// can be saved.
	Sabotage sabotage.Kind

	// Hasty makes each trial a [surroundings.Candidate], whose failure may be none.
	Hasty bool

	// Echo is how many lines that the nodes of a recorded run print go to the terminal, besides its report.
	Echo int

	// Process returns a command that calls [Serve] with the scenario: see the function [Process]. If it is nil, runs
	// with machines are made on one core.
	Process func(context.Context) *exec.Cmd

	// Test, if not nil, returns the state of the Go test that the runs belong to. In a pool for a hunt, the run that
	// changes it has a [TestError].
	Test func() TestState

	// Observe, if not nil, is called with each result that a pool gets in this process, from any goroutine.
	Observe func(*runner.Result)

	// Slow, if not nil, gets a sentence about each run in this process that takes long, from any goroutine.
	Slow func(notice string)

	pool *Pool // that makes its runs with this executor, or nil
}

// Run makes one run with the default settings.
func Run(ctx context.Context, s *runner.Scenario, config runner.Config) (*runner.Result, error) {
	return Executor{Scenario: s}.Run(ctx, config)
}

// Repeat makes a run again that has failed, in order to report it. If ctx has ended already, it still takes up to a
// second: a command that was interrupted reports what it has found.
func Repeat(ctx context.Context, s *runner.Scenario, config runner.Config) (*runner.Result, error) {
	return Executor{Scenario: s}.Repeat(ctx, config)
}

// Repeat is the function [Repeat] with the settings of e.
func (e Executor) Repeat(ctx context.Context, config runner.Config) (*runner.Result, error) {
	if ctx.Err() != nil {
		last, stop := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer stop()
		ctx = last
	}
	return e.run(ctx, config, inNewProcesses)
}

// inNewProcesses is for a run that is expected to fail. In used processes it would have to be made twice.
var inNewProcesses = surroundings.Run{Processes: surroundings.Processes{New: true}}

// Run makes one run, like [runner.Scenario.Run]. It returns a [StuckError] if the run does not end, and returns
// soon after ctx has ended in any case.
func (e Executor) Run(ctx context.Context, config runner.Config) (*runner.Result, error) {
	return e.run(ctx, config, surroundings.Run{})
}

// Try makes a [surroundings.Trial]. Its failure must pass [Executor.Confirm] before it is reported.
func (e Executor) Try(ctx context.Context, config runner.Config) (*runner.Result, error) {
	return e.run(ctx, config, surroundings.Run{Purpose: surroundings.Trial})
}

// Confirm returns a result of [Executor.Try] or of a pool for trials in the form that may be reported. It repeats the
// run if that was made in a worker process or in haste, or if a program had the process of an earlier start.
func (e Executor) Confirm(ctx context.Context, tried *runner.Result) (*runner.Result, error) {
	if tried.World != nil && !tried.Inventory().ReusedProcess && !e.Hasty {
		return tried, nil
	}
	return e.run(ctx, tried.Config, inNewProcesses)
}

// Debug makes a run in which one start of a program, counted from 1, is under a debugger. With start 0 none is.
func (e Executor) Debug(ctx context.Context, config runner.Config, program string, start int) (*runner.Result, error) {
	around := inNewProcesses
	around.Processes.Debug, around.Processes.DebugStart = program, start
	return e.run(ctx, config, around)
}

// Break makes a recorded run that stops its debugger before a handler: see [surroundings.Run.BreakAt].
func (e Executor) Break(ctx context.Context, config runner.Config, handler int) (*runner.Result, error) {
	config.Record = true
	return e.run(ctx, config, surroundings.Run{BreakAt: handler})
}

// RunForRemains makes a run whose world keeps what its servers have stored.
func (e Executor) RunForRemains(ctx context.Context, config runner.Config) (*runner.Result, error) {
	around := inNewProcesses
	around.AllVariables, around.KeepRemains = true, true
	return e.run(ctx, config, around)
}

// RunForDiagnosis makes a run without any fault, which shows whether the set-up works. It is not one that can be saved.
func (e Executor) RunForDiagnosis(ctx context.Context, config runner.Config) (*runner.Result, error) {
	config.Plan, config.Record, config.Guard = faults.Plan{}, false, false
	return e.run(ctx, config, surroundings.Run{Purpose: surroundings.Diagnosis})
}

// RunNegativeControl makes a run whose only fault is that all disks are wiped. It is not one that can be saved.
func (e Executor) RunNegativeControl(ctx context.Context, config runner.Config) (*runner.Result, error) {
	config.Plan, config.Record, config.Guard = faults.Plan{}, false, false
	e.Sabotage = sabotage.Wipe
	return e.run(ctx, config, surroundings.Run{Purpose: surroundings.NegativeControl})
}

// RunSteered makes a run with the [surroundings.Run.Script] and [surroundings.Run.RepairAfter] that are given.
func (e Executor) RunSteered(ctx context.Context, config runner.Config, script *steer.Script,
	repairAfter uint64) (*runner.Result, error) {
	return e.run(ctx, config, surroundings.Run{Script: script, RepairAfter: repairAfter})
}

// run makes a run in this process, on a goroutine of its own so that the watchdog can leave it behind.
func (e Executor) run(ctx context.Context, config runner.Config, around surroundings.Run) (*runner.Result, error) {
	around.Sabotage = e.Sabotage
	if e.Hasty && around.Purpose == surroundings.Trial {
		around.Purpose = surroundings.Candidate
	}
	if around.Watch == nil {
		around.Watch = host.NewWatch()
	}
	dog := &watchdog{
		pool: e.pool, seed: &config.Seed, watch: around.Watch,
		slow: e.Slow, stuckAfter: e.stuckAfter(), done: make(chan struct{}),
	}
	config.Monitor = &dog.monitor
	if around.BreakAt == 0 { // whoever steps through a handler wants to see what it prints
		around.Output = console.Divert(config.Record, e.Echo)
		defer around.Output.End()
	}

	var result *runner.Result
	var runErr error
	go func() {
		defer close(dog.done)
		result, runErr = e.Scenario.RunIn(ctx, config, around)
	}()
	if err := dog.await(ctx); err != nil {
		return nil, err
	}
	if result == nil && runErr == nil { // the call has not returned
		return nil, exitError(config.Seed, around.Watch)
	}
	if result != nil && host.Of(result.World).Endless() != "" {
		return nil, &StuckError{Seed: &config.Seed, Limit: host.Of(result.World).Endless(), pool: e.pool}
	}
	return result, runErr
}

func (e Executor) stuckAfter() time.Duration { return cmp.Or(e.StuckAfter, DefaultStuckAfter) }

// KeepProcesses lets later runs use the processes of programs again, and the files that they start with, until release is
// called.
func KeepProcesses() (release func()) {
	releaseChildren, releaseFiles := child.Keep(), seeded.Keep()
	return func() {
		releaseChildren()
		releaseFiles()
	}
}
