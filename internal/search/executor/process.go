package executor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/runspec"
)

// Process returns the command for [Executor.Process]: this program with other arguments.
func Process(ctx context.Context, served string, args ...string) *exec.Cmd {
	program, err := executable()
	if err != nil {
		program = os.Args[0]
	}
	process := exec.CommandContext(ctx, program, args...)
	process.Env = append(os.Environ(), fmt.Sprintf("%s=%d %s", ServedVariable, os.Getpid(), served),
		"GOMAXPROCS=1") // the others have the other cores
	return process
}

// executable returns a path of this program. Another go test may have replaced the file that it was started from.
func executable() (string, error) {
	const self = "/proc/self/exe"
	target, _ := os.Readlink(self) // only Linux has it
	if strings.HasSuffix(target, " (deleted)") {
		return self, nil
	}
	return os.Executable()
}

// A job is a run for a worker process.
type job struct {
	runspec.RunSpec
	Cover bool // as in [runner.Config]
	Trial bool // see [Executor.StartTrials]
	Hasty bool // as in [Executor]
	Ping  bool // it is no run, and only asks for an answer

	Sabotage sabotage.Kind // as in [Executor]
}

// canSend reports whether a job and its outcome have all that matters of a run.
func canSend(c *runner.Config) bool {
	return c.Source == nil && !c.Record && c.Decisions == nil && c.Sweep == 0
}

// A workerProcess reads jobs from its descriptor 3, and answers each with an [Outcome] on descriptor 4. It ends when
// these pipes are closed.
type workerProcess struct {
	command  *exec.Cmd
	jobs     *os.File
	outcomes *os.File
	decoder  *json.Decoder // of outcomes
	output   tail          // its standard output and error; to be read only after it has ended

	mergeInputs func() // makes what it has read count for the cached result of go test

	serves   atomic.Bool // it has called Serve
	answered bool        // it has done a job
}

// cleanUpTime is how long a process may take to end by itself: a test has cleanups, and may write coverage counters.
const cleanUpTime = 10 * time.Second

// startWorkerProcess starts a process, which ends with the context of its command.
func startWorkerProcess(command *exec.Cmd) (*workerProcess, error) {
	theirJobs, jobs, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer theirJobs.Close()
	outcomes, theirOutcomes, err := os.Pipe()
	if err != nil {
		return nil, errors.Join(err, jobs.Close())
	}
	defer theirOutcomes.Close()

	p := &workerProcess{command: command, jobs: jobs, outcomes: outcomes, decoder: json.NewDecoder(outcomes)}
	p.mergeInputs = testinputs.Follow(command)
	command.ExtraFiles = []*os.File{theirJobs, theirOutcomes}
	command.Stdout, command.Stderr = &p.output, &p.output
	command.Cancel, command.WaitDelay = p.cancel, cleanUpTime
	if err := command.Start(); err != nil {
		return nil, errors.Join(err, p.closePipes())
	}
	return p, nil
}

func (p *workerProcess) cancel() error {
	if !p.serves.Load() { // it would first finish the set-up of its test, however long that takes
		time.AfterFunc(stopTime, func() { _ = p.command.Process.Kill() })
	}
	return p.closePipes()
}

func (p *workerProcess) closePipes() error { return errors.Join(p.jobs.Close(), p.outcomes.Close()) }

// close ends the process, and waits for it. It may be called again.
func (p *workerProcess) close() {
	_ = p.closePipes()
	_ = p.command.Wait()
}

// do returns the outcome of a job. After an error the process has ended.
func (p *workerProcess) do(j job) (*Outcome, error) {
	o := new(Outcome)
	err := p.await()
	if err == nil {
		err = p.exchange(j, o)
	}
	if err != nil {
		p.close()
		return nil, fmt.Errorf("seed %d: the process of this run has ended: %v\n%v", j.Seed, p.command.ProcessState, &p.output)
	}
	p.answered = true
	if len(o.Violations) > 0 {
		o.Violations[0].Excess = o.Excess
	}
	return o, nil
}

// await waits until the process serves.
func (p *workerProcess) await() error {
	if p.serves.Load() {
		return nil
	}
	err := p.exchange(job{Ping: true}, new(Outcome))
	p.serves.Store(err == nil)
	return err
}

func (p *workerProcess) exchange(j job, answer *Outcome) error {
	if err := json.NewEncoder(p.jobs).Encode(j); err != nil {
		return err
	}
	return p.decoder.Decode(answer)
}
