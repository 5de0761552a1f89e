package schedules

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// A Binary is a test binary that was built with the overlay. It runs in the current directory.
type Binary struct {
	Path string
	Args []string // such as -test.run=TestQueue

	Trimmed TrimmedFiles
	Verbose bool // the user has set -v; go test has it in every search
}

// A draw is where the choices of a run come from. The words are those of the overlay.
type draw string

const (
	listed        draw = ""               // from the schedule
	seeds         draw = "seeds"          // from its seed
	withoutPauses draw = "without-pauses" // the same, but a seed with pauses or another start passes without a run
)

// A request is what a process is to do.
type request struct {
	test     string // "" lists the tests
	schedule Schedule
	draw     draw
	count    int           // runs
	rounds   []round       // one for each run, if it draws
	keep     int           // how many events
	limit    time.Duration // for the watchdog
	unpaced  bool          // the watchdog also stops a run that may need a pace
	all      bool          // also keep choices whose answer is 0
	changes  bool          // the test changes files that all processes share
	silent   bool          // the output is dropped
	verbose  bool          // the result has a transcript

	ignoreLeaks bool
	reordering  reordering

	// Only such runs write where the flags of go test say. Thousands of others would add to that.
	keepsCoverage, keepsArtifacts bool
}

// firstRun returns the request for the first of its runs alone.
func (r request) firstRun() *request {
	r.count, r.rounds = 1, r.rounds[:min(len(r.rounds), 1)]
	r.keep, r.silent = 0, false
	return &r
}

// run runs a test in a new process.
func (b *Binary) run(ctx context.Context, r request) (found *result, err error) {
	dir, err := os.MkdirTemp("", "sb")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	// Each process has its own temporary directory, since a test that is stopped leaves its files behind. Its name is
	// short, because the path of a Unix socket has at most 107 bytes.
	temporary, err := os.MkdirTemp("", "")
	if err != nil {
		return nil, err
	}
	defer func() { found.keepOrRemove(temporary) }()

	schedule := filepath.Join(dir, "schedule")
	shared, err := os.Create(filepath.Join(dir, "events"))
	if err != nil {
		return nil, err
	}
	defer shared.Close()
	if err := errors.Join(shared.Truncate(int64(headerSize+notesSize+r.keep*eventSize)),
		os.WriteFile(schedule, []byte(r.schedule.Format()), 0o666)); err != nil {
		return nil, err
	}
	limited, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	cmd := b.command(limited, append(r.flags(), b.outputFlags(r, dir, temporary)...)...)
	cmd.Env = append(os.Environ(), "SEEDBED_SCHEDULE="+schedule, "SEEDBED_INTERNAL_EVENTS="+shared.Name(),
		"SEEDBED_INTERNAL_TEST="+r.test, "SEEDBED_INTERNAL_DRAW="+string(r.draw), "TMPDIR="+temporary,
		"GORACE="+strings.TrimSpace(os.Getenv("GORACE")+" atexit_sleep_ms=0"))
	// After a failure, rapid would write a file that makes each later process begin with other values.
	cmd.Env = append(cmd.Env, "RAPID_NOFAILFILE=true")
	if r.draw != listed {
		rounds := filepath.Join(dir, "rounds")
		if err := writeRounds(rounds, r.rounds); err != nil {
			return nil, err
		}
		cmd.Env = append(cmd.Env, "SEEDBED_INTERNAL_ROUNDS="+rounds)
	}
	if r.ignoreLeaks {
		cmd.Env = append(cmd.Env, ignoreLeaks)
	}
	if b.covers() && !r.keepsCoverage {
		cmd.Env = append(cmd.Env, "GOCOVERDIR="+dir) // for a process that ends with os.Exit
	}
	if len(r.reordering.iterations) > 0 {
		cmd.Env = append(cmd.Env, r.reordering.setting())
	}
	if r.all {
		cmd.Env = append(cmd.Env, "SEEDBED_INTERNAL_ALL=yes")
	}
	if r.schedule.Bubble == OfProcess {
		cmd.Env = append(cmd.Env, "GOMAXPROCS=1") // one goroutine runs at a time, and further threads would only spin
	} else {
		cmd.Env = append(cmd.Env, bubbleTimers())
	}
	var output bytes.Buffer
	if !r.silent {
		cmd.Stdout, cmd.Stderr = &output, &output
	}
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGQUIT) } // it prints the goroutines
	start := time.Now()
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	w := watchdog{limit: r.limit, unpaced: r.unpaced}
	go func() { stop(w.follow(limited, cmd.Process.Pid, shared)) }()
	err = cmd.Wait()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if cmd.ProcessState == nil {
		return nil, err
	}
	found = &result{request: r, took: time.Since(start), output: unmarked.Replace(output.String())}
	found.success, found.stopped = cmd.ProcessState.Success(), context.Cause(limited)
	found.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	if len(r.schedule.parallel) > 0 {
		found.output = withoutParent(found.output)
	}
	if r.verbose {
		found.transcript = &transcript{whole: b.wantsParts()}
		found.transcript.Write(output.Bytes())
	}
	found.recording, err = readRecording(shared)
	return found, err
}

func (r *request) flags() []string {
	verbose := "-test.v=false"
	if r.verbose {
		verbose = "-test.v=test2json"
	}
	// Profiles are written by the run as with go test. Their goroutines would wait for real time.
	flags := []string{"-test.count=" + strconv.Itoa(r.count), verbose, "-test.failfast", "-test.timeout=0",
		"-test.cpuprofile=", "-test.trace=", "-test.memprofile=", "-test.blockprofile=", "-test.mutexprofile=",
		"-test.memprofilerate=0"}
	if r.test != "" {
		flags = append(flags, "-test.shuffle=off") // the schedule has the order of its tests
	}
	if r.schedule.Bubble == OfItsOwn {
		flags = append(flags, "-test.parallel=1") // the runtime records one bubble at a time
	}
	return flags
}

// bubbleTimers returns the setting that the bubbles of package synctest need. Modules for Go before 1.23 have another.
func bubbleTimers() string {
	return "GODEBUG=" + strings.TrimPrefix(os.Getenv("GODEBUG")+",asynctimerchan=0", ",")
}

// command returns a command that runs the binary with more flags. They follow those of go test, which
// they override, and precede the arguments of the tests, after which no flag would be parsed.
func (b *Binary) command(ctx context.Context, flags ...string) *exec.Cmd {
	own := b.testFlags()
	cmd := exec.CommandContext(ctx, b.Path, slices.Concat(own, flags, b.Args[len(own):])...)
	cmd.WaitDelay = 5 * time.Second // a program that a test has started may keep the output open
	return cmd
}

// testFlags returns the arguments at the beginning that are flags of package testing.
func (b *Binary) testFlags() []string {
	for i, arg := range b.Args {
		if !strings.HasPrefix(arg, "-test.") || !strings.Contains(arg, "=") && arg != "-test.paniconexit0" {
			return b.Args[:i]
		}
	}
	return b.Args
}

// Flag returns the value of a flag of package testing, such as "run"; "" if it is not set.
func (b *Binary) Flag(name string) (value string) {
	for _, arg := range b.testFlags() {
		if rest, ok := strings.CutPrefix(arg, "-test."+name+"="); ok {
			value = rest
		}
	}
	return value
}

// A Frame is a place in the source.
type Frame struct {
	Function, File string
	Line           int
	Standard       bool // in the standard library
}

// symbols returns the frames of program counters, the innermost first.
func (b *Binary) symbols(ctx context.Context, pcs []uint64) (map[uint64][]Frame, error) {
	var text strings.Builder
	for _, pc := range pcs {
		fmt.Fprintf(&text, "%d ", pc)
	}
	cmd := exec.CommandContext(ctx, b.Path)
	cmd.Env, cmd.Stdin = append(os.Environ(), "SEEDBED_INTERNAL_SYMBOLS=yes"), strings.NewReader(text.String())
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s does not print symbols: %w", b.Path, err)
	}
	found := make(map[uint64][]Frame)
	_, symbols, _ := strings.Cut(string(output), "seedbed: symbols\n") // packages may print when they are initialized
	for i, group := range strings.Split(strings.TrimSpace(symbols), "\n\n") {
		for line := range strings.SplitSeq(group, "\n") {
			if fields := strings.Split(line, "\t"); len(fields) == 4 && i < len(pcs) {
				number, _ := strconv.Atoi(fields[2])
				found[pcs[i]] = append(found[pcs[i]], Frame{fields[0], fields[1], number, fields[3] == "true"})
			}
		}
	}
	return found, nil
}
