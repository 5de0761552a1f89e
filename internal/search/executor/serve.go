package executor

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"

	"seedbed.example/internal/run/runner"
)

// ServedVariable names the variable of the environment that tells a process to call [Serve]. Its value is the
// process ID of the hunt, a space, and what [Served] returns.
const ServedVariable = "SEEDBED_INTERNAL_SERVE"

// parentProcess is read early, since it changes if the hunt ends.
var parentProcess = os.Getppid()

// Served returns for what this process must call [Serve], or "" if no hunt has started it. A process that has only
// inherited the variable, from a shell or from a worker that runs go test, does its usual work.
func Served() string {
	if served, ok := strings.CutPrefix(os.Getenv(ServedVariable), fmt.Sprint(parentProcess, " ")); ok {
		return served
	}
	return ""
}

// Serve runs a scenario for a hunt in another process, until that has no more jobs.
func Serve(ctx context.Context, s *runner.Scenario) error { return Executor{Scenario: s}.Serve(ctx) }

// Serve is like the function [Serve], and also tells the hunt the state of [Executor.Test] after each run.
func (e Executor) Serve(ctx context.Context) error {
	if e.testState() != "" {
		return errors.New("the test has failed before its first run, so it could not tell whether a run fails it")
	}
	defer KeepProcesses()()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	// A blocking read would keep the only processor from each run, until the runtime takes it away 10 ms later.
	if err := syscall.SetNonblock(3, true); err != nil {
		return fmt.Errorf("the pipe of jobs: %w", err)
	}
	jobs, results := make(chan []byte, 1), json.NewEncoder(os.NewFile(4, "results"))
	go func() { // the end of the input also ends the current run
		defer close(jobs)
		defer stop()
		for input := bufio.NewReader(os.NewFile(3, "jobs")); ; {
			line, err := input.ReadBytes('\n')
			if err != nil {
				return
			}
			jobs <- line
		}
	}()
	for line := range jobs {
		var j job
		if err := json.Unmarshal(line, &j); err != nil {
			return err
		}
		o := j.answer(ctx, e.Scenario)
		o.Test = e.testState()
		if err := results.Encode(o); err != nil && ctx.Err() == nil {
			return err
		}
	}
	return nil
}

// answer makes the run. After an error the outcome has no verdict, and the other process makes the run itself.
func (j *job) answer(ctx context.Context, s *runner.Scenario) *Outcome {
	if j.Ping {
		return new(Outcome)
	}
	config := j.Config()
	config.Cover = j.Cover
	// The other process repeats a failure before it reports it.
	result, err := Executor{Scenario: s, Sabotage: j.Sabotage, Hasty: j.Hasty}.Try(ctx, config)
	if err != nil {
		return new(Outcome)
	}
	return outcomeOf(result, j.Trial)
}
