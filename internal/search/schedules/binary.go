package schedules

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A Binary is a test binary that was built with the overlay. It runs in the current directory.
type Binary struct {
	Path string
	Args []string // such as -test.run=TestQueue
}

// stuckAfter is how long the tests of a process may take: one that waits for something without
// blocking would run forever.
const stuckAfter = 10 * time.Second

// A run is what to run.
type run struct {
	tests    []test
	seed     uint64
	count    int           // runs of each test, each with the next seed
	pauses   bool          // delays may take time
	schedule *Schedule     // in place of the seed, if not nil
	events   int           // how many events to keep
	limit    time.Duration // for the process; 0 means stuckAfter
	all      bool          // also keep choices whose answer is 0
	verbose  bool          // the result has a transcript
}

// A result is what a process did.
type result struct {
	failed  bool
	failure string // says what failed in a few words; the same failure has the same text
	output  string
	stuck   bool // it failed because the limit of real time was over
	exited  bool // it failed because it exited with code 0 before the tests had ended
	*transcript
	recording
}

// run runs tests in a new process.
func (b *Binary) run(ctx context.Context, r run) (*result, error) {
	file, err := os.CreateTemp("", "seedbed-events-*")
	if err != nil {
		return nil, err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	if err := file.Truncate(int64((headerEvents + r.events + 1) * eventSize)); err != nil {
		return nil, err
	}
	names, inBubble := make([]string, len(r.tests)), []string(nil)
	for i, t := range r.tests {
		names[i] = t.name
		if t.bubble {
			inBubble = append(inBubble, t.name)
		}
	}
	if r.limit == 0 {
		r.limit = stuckAfter
	}
	limited, stop := context.WithTimeout(ctx, r.limit+10*time.Second) // if even package testing can't end it
	defer stop()
	verbose := "-test.v=false"
	if r.verbose {
		verbose = "-test.v=test2json"
	}
	cmd := b.command(limited, "-test.run="+b.only(names), "-test.count="+strconv.Itoa(r.count), verbose,
		"-test.failfast", "-test.parallel=1", "-test.timeout="+r.limit.String())
	cmd.Env = append(os.Environ(), "SEEDBED_SEED="+strconv.FormatUint(r.seed, 10), "SEEDBED_INTERNAL_EVENTS="+file.Name(), "SEEDBED_INTERNAL_BUBBLE="+strings.Join(inBubble, " "), "SEEDBED_SCHEDULE=",
		"GORACE="+strings.TrimSpace(os.Getenv("GORACE")+" atexit_sleep_ms=0"), bubbleTimers())
	if r.all {
		cmd.Env = append(cmd.Env, "SEEDBED_INTERNAL_ALL=yes")
	}
	if r.pauses {
		cmd.Env = append(cmd.Env, "SEEDBED_INTERNAL_PAUSES=yes")
	}
	if r.schedule != nil {
		path, err := r.schedule.writeTemporary()
		if err != nil {
			return nil, err
		}
		defer os.Remove(path)
		cmd.Env = append(cmd.Env, "SEEDBED_SCHEDULE="+path)
	}
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	err = cmd.Run()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) && !errors.Is(err, exec.ErrWaitDelay) {
		return nil, err
	}
	recorded, err := readRecording(file)
	if err != nil {
		return nil, err
	}
	text := unmarked.Replace(output.String())
	found := &result{failed: exit != nil, failure: failureIn(text), output: text, recording: recorded}
	found.test, _, _ = strings.Cut(found.test, "/") // without the subtest
	if name := failedTest.FindStringSubmatch(text); name != nil && slices.Contains(names, name[1]) {
		found.test = name[1]
		found.failed = found.failed || !strings.Contains(text, "PASS\n") // TestMain may drop the exit code
	}
	found.stuck = found.failed && (limited.Err() != nil || strings.HasPrefix(found.failure, "panic: test timed out"))
	if !found.failed && !strings.Contains(text, "PASS\n") {
		found.failed, found.exited = true, true
	}
	if r.verbose {
		found.transcript = new(transcript)
		found.transcript.Write(output.Bytes())
	}
	return found, nil
}

// bubbleTimers returns the setting that bubbles need. Modules for Go before 1.23 have another.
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

var (
	failedTest = regexp.MustCompile(`(?m)^--- FAIL: ([^ /]+)`)
	crash      = regexp.MustCompile(`(?m)^(panic|fatal error): .*`)
	position   = regexp.MustCompile(`(?m)^\s+(\S+\.go:\d+): `)
	numbers    = regexp.MustCompile(`0x[0-9a-f]+|\d+`)
)

// failureIn returns what identifies a failure: the message of a panic without its numbers, or
// the line of the first error.
func failureIn(output string) string {
	if found := crash.FindString(output); found != "" {
		return numbers.ReplaceAllString(found, "#")
	}
	if found := position.FindStringSubmatch(output); found != nil {
		return found[1]
	}
	return ""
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
	cmd.Env = append(os.Environ(), "SEEDBED_INTERNAL_SYMBOLS="+text.String())
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s does not print symbols: %w", b.Path, err)
	}
	found := make(map[uint64][]Frame)
	for i, group := range strings.Split(strings.TrimSpace(string(output)), "\n\n") {
		for line := range strings.SplitSeq(group, "\n") {
			if fields := strings.Split(line, "\t"); len(fields) == 4 && i < len(pcs) {
				number, _ := strconv.Atoi(fields[2])
				found[pcs[i]] = append(found[pcs[i]], Frame{fields[0], fields[1], number, fields[3] == "true"})
			}
		}
	}
	return found, nil
}
