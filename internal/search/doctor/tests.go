package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/sim"
)

// Environment variables that make tests examine themselves. If SeedsVariable has
// a number of seeds, a test that runs scenarios checks that many seeds with an
// [Examination], fails if there is a [Finding], and calls [AppendLine] for the
// first run of each seed.
const (
	SeedsVariable = "SEEDBED_DOCTOR"
	OutVariable   = "SEEDBED_DOCTOR_OUT" // the file to append lines to
)

// AppendLine appends a line to the file that OutVariable names, if it is set.
func AppendLine(l Line) error {
	path := os.Getenv(OutVariable)
	if path == "" {
		return nil
	}
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(file, l)
	return errors.Join(err, file.Close())
}

// Tests examines the tests of a package. Each test compares its runs within a
// process, and Tests compares the processes.
type Tests struct {
	Seeds    uint64                              // the number of seeds for each test
	Command  func(ctx context.Context) *exec.Cmd // runs the tests, usually go test
	Progress func(Conditions)                    // called before each run of the tests, if not nil
}

// A TestsReport is the result of an examination of tests.
type TestsReport struct {
	Runs        int          `json:"runs"`      // the number of runs compared in each process
	Processes   []Conditions `json:"processes"` // the processes that passed, with the same runs
	Failed      *Failed      `json:"failed"`    // nil if the tests passed
	Mismatch    *Mismatch    `json:"mismatch"`  // nil if all processes had the same runs
	Interrupted bool         `json:"interrupted"`
}

// A Failed has the output of tests that failed, because of a [Finding] or for
// another reason.
type Failed struct {
	Conditions
	Output  string `json:"output"`
	Finding bool   `json:"-"`
}

// A Mismatch is a seed whose runs differ between two processes.
type Mismatch struct {
	Name       string        `json:"name"` // of the test; may be empty
	Seed       uint64        `json:"seed"`
	SeedText   string        `json:"seedText"` // `seed` as a string
	Conditions [2]Conditions `json:"conditions"`
	Hashes     [2][]sim.Hash `json:"hashes"` // of the runs in each process, sorted
	Cause      Cause         `json:"cause"`
}

// Verdict returns whether the tests are deterministic. It is unknown if they fail without a [Finding].
func (r *TestsReport) Verdict() checkers.Verdict {
	switch {
	case r.Mismatch != nil, r.Failed != nil && r.Failed.Finding:
		return checkers.Violated
	case r.Interrupted, r.Failed != nil:
		return checkers.Unknown
	default:
		return checkers.Holds
	}
}

// String returns the mismatch as text with several lines.
func (m *Mismatch) String() string {
	test := ""
	if m.Name != "" {
		test = " of " + m.Name
	}
	cause := "Likely cause: " + string(m.Cause)
	if m.Cause == Unknown {
		cause = "Unknown cause"
	}
	return fmt.Sprintf("Seed %d%s is not deterministic. The hashes of its runs are:\n  %v: %v\n  %v: %v\n%s. %s",
		m.Seed, test, m.Conditions[0], m.Hashes[0], m.Conditions[1], m.Hashes[1], cause, advice[m.Cause])
}

// ErrNoRuns is the error if tests made no runs.
var ErrNoRuns = errors.New("the tests ran no scenarios; want tests that use package simtest")

// testRuns are the hashes of each seed's runs in a process, by a Line without
// hash. They are sorted, because tests may run in any order.
type testRuns map[Line][]sim.Hash

// Run runs the tests with one, two and eight threads, and compares the runs. It
// returns an error if there is nothing to compare.
func (t Tests) Run(ctx context.Context) (*TestsReport, error) {
	report := &TestsReport{Processes: []Conditions{}}
	var first testRuns
	for i, n := range threads {
		c := Conditions{Threads: n}
		runs, output, err := t.run(ctx, c)
		switch {
		case ctx.Err() != nil:
			report.Interrupted = true
			return report, nil
		case err != nil:
			return nil, err
		case len(runs) == 0:
			return nil, fmt.Errorf("%w\n%s", ErrNoRuns, strings.TrimSpace(output.text))
		case output.failed:
			report.Failed = &Failed{c, output.text, output.finding}
			return report, nil
		case i == 0:
			first = runs
			for _, hashes := range runs {
				report.Runs += len(hashes)
			}
		}
		if report.Mismatch = mismatch(first, runs); report.Mismatch != nil {
			report.Mismatch.Conditions = [2]Conditions{{Threads: threads[0]}, c}
			report.Mismatch.Cause = t.cause(ctx, report.Mismatch)
			return report, nil
		}
		report.Processes = append(report.Processes, c)
	}
	return report, nil
}

// cause repeats both runs of the tests. If the processes agree for each number of threads, that number is the cause.
func (t Tests) cause(ctx context.Context, m *Mismatch) Cause {
	const repetitions = 4 // two equally likely results then agree in 1 of 256 cases
	for range repetitions {
		for i, c := range m.Conditions {
			again, _, err := t.run(ctx, c)
			if err != nil || ctx.Err() != nil {
				return Unknown
			}
			if !slices.Equal(again[Line{Seed: m.Seed, Name: m.Name}], m.Hashes[i]) {
				return OwnProcess
			}
		}
	}
	return ThreadCount
}

// mismatch returns the first seed whose runs differ, or nil.
func mismatch(a, b testRuns) *Mismatch {
	both := maps.Clone(a)
	maps.Copy(both, b)
	inOrder := slices.SortedFunc(maps.Keys(both), func(a, b Line) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Seed, b.Seed))
	})
	for _, line := range inOrder {
		if !slices.Equal(a[line], b[line]) {
			return &Mismatch{Name: line.Name, Seed: line.Seed, SeedText: fmt.Sprint(line.Seed), Hashes: [2][]sim.Hash{a[line], b[line]}}
		}
	}
	return nil
}

type testOutput struct {
	text    string
	failed  bool
	finding bool
}

// run runs the tests in another process and reads the lines that they append.
func (t Tests) run(ctx context.Context, c Conditions) (testRuns, testOutput, error) {
	if t.Progress != nil {
		t.Progress(c)
	}
	file, err := os.CreateTemp("", "seedbed-doctor-*")
	if err != nil {
		return nil, testOutput{}, err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	command := t.Command(ctx)
	command.Env = append(c.environment(command.Environ()),
		"SEEDBED_SEED=", SeedsVariable+"="+strconv.FormatUint(t.Seeds, 10), OutVariable+"="+file.Name())
	var printed strings.Builder
	command.Stdout, command.Stderr = &printed, &printed
	result, err := testverdict.Run(command, testverdict.Determinism)
	if err != nil {
		return nil, testOutput{}, err
	}
	output := testOutput{text: printed.String(), failed: result.Failed, finding: result.Verdict == checkers.Violated}
	if result.Verdict == "" { // the tests may have a release of Seedbed that sends none, and says this instead
		output.finding = strings.Contains(output.text, "is not deterministic: a run")
	}
	runs := make(testRuns)
	readError := ReadLines(file, func(l Line) {
		key := Line{Seed: l.Seed, Name: l.Name}
		runs[key] = append(runs[key], l.Hash)
	})
	for _, hashes := range runs {
		slices.Sort(hashes)
	}
	return runs, output, readError
}
