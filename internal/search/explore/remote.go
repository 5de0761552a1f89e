package explore

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"seedbed.example/internal/guest/child"
	"seedbed.example/scenarios"
)

// Programs on simulated machines share their package variables' addresses, so a process runs one
// world with machines at a time. To use all cores, a hunt starts further processes: see
// [Hunt.Process]. They only look for failures. What they find runs again in the hunt's own process.
// A shrink does the same.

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

// Process returns the command for [Hunt.Process]: this program with other arguments.
func Process(ctx context.Context, served string, args ...string) *exec.Cmd {
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	process := exec.CommandContext(ctx, program, args...)
	process.Env = append(os.Environ(), fmt.Sprintf("%s=%d %s", ServedVariable, os.Getpid(), served),
		"GOMAXPROCS=1") // the others have the other cores
	return process
}

// commands returns n commands for worker processes, which are nil if process is. Call it before any run begins: while
// a machine runs, the environment and the flags of this process are those of the machine.
func commands(ctx context.Context, process func(context.Context) *exec.Cmd, n int) []*exec.Cmd {
	all := make([]*exec.Cmd, n)
	for i := 0; process != nil && i < n; i++ {
		all[i] = process(ctx)
	}
	return all
}

// A remoteJob is a run for another process.
type remoteJob struct {
	RunSpec
	Cover bool // as in [scenarios.Config]
	Ping  bool // it is no run, and only asks for an answer
}

// remotable reports whether another process can do a run: whether all that matters of it can be
// sent.
func remotable(c *scenarios.Config) bool {
	return c.Source == nil && !c.Record && c.Decisions == nil && c.Sweep == 0
}

// A remote is another process that runs a scenario.
type remote struct {
	process *exec.Cmd
	jobs    *json.Encoder
	results *json.Decoder
	input   io.Closer
	output  io.Closer
	errors  strings.Builder

	serves   atomic.Bool // it has called Serve
	answered bool        // it has made a run
}

// cleanUpTime is how long a process may take to end by itself: a test has cleanups, and may write coverage counters.
const cleanUpTime = 10 * time.Second

// startRemote starts a process with pipes as its descriptors 3 and 4. They are closed when the context of the command
// ends, which tells the process to end.
func startRemote(process *exec.Cmd) (*remote, error) {
	theirInput, jobs, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	results, theirOutput, err := os.Pipe()
	if err != nil {
		return nil, errors.Join(err, theirInput.Close(), jobs.Close())
	}
	r := &remote{process: process, jobs: json.NewEncoder(jobs), results: json.NewDecoder(results), input: jobs, output: results}
	process.ExtraFiles = []*os.File{theirInput, theirOutput}
	process.Stdout, process.Stderr = &r.errors, &r.errors
	process.WaitDelay, process.Cancel = cleanUpTime, func() error {
		if !r.serves.Load() { // it would first finish the set-up of its test, however long that takes
			time.AfterFunc(stopTime, func() { _ = process.Process.Kill() })
		}
		return errors.Join(jobs.Close(), results.Close())
	}
	err = errors.Join(process.Start(), theirInput.Close(), theirOutput.Close())
	if err != nil {
		err = errors.Join(err, jobs.Close(), results.Close())
	}
	return r, err
}

// await waits until the process serves.
func (r *remote) await() error {
	if r.serves.Load() {
		return nil
	}
	err := r.ask(remoteJob{Ping: true}, new(summary))
	r.serves.Store(err == nil)
	return err
}

func (r *remote) ask(j remoteJob, answer *summary) error {
	if err := r.jobs.Encode(j); err != nil {
		return err
	}
	return r.results.Decode(answer)
}

// run does a run. It reports false if the run cannot be sent, or has no verdict.
func (r *remote) run(scenario string, j job) (o outcome, ok bool, err error) {
	if !remotable(&j.config) {
		return o, false, nil
	}
	o.job = j
	if err = r.await(); err == nil {
		err = r.ask(remoteJob{SpecOf(scenario, j.config), j.config.Cover, false}, &o.summary)
	}
	if err != nil {
		r.close()
		return o, false, fmt.Errorf("seed %d: the process of this run has ended: %v\n%s", j.config.Seed,
			r.process.ProcessState, r.errors.String())
	}
	r.answered = true
	return o, o.Verdict != "", nil
}

// close ends the process.
func (r *remote) close() {
	r.input.Close()
	r.output.Close()
	_ = r.process.Wait()
}

// Serve runs a scenario for a hunt in another process, until that has no more jobs.
func Serve(ctx context.Context, s *scenarios.Scenario) error {
	defer child.Keep()()
	ctx, stop := context.WithCancel(unconfirmed(ctx)) // the hunt repeats a run that fails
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
		var j remoteJob
		if err := json.Unmarshal(line, &j); err != nil {
			return err
		}
		if err := results.Encode(j.answer(ctx, s)); err != nil && ctx.Err() == nil {
			return err
		}
	}
	return nil
}

// answer makes the run. After an error the answer has no verdict, and the other process makes the run itself.
func (j *remoteJob) answer(ctx context.Context, s *scenarios.Scenario) (answer summary) {
	if j.Ping {
		return answer
	}
	config := j.Config()
	config.Cover = j.Cover
	if r, err := Run(ctx, s, config); err == nil {
		answer = sentSummaryOf(r)
	}
	return answer
}
