package schedules

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"seedbed.example/internal/base/textfile"
)

// DirectoryVariable is the environment variable that names a directory in which a test binary notes
// what has become of its saved schedules.
const DirectoryVariable = "SEEDBED_INTERNAL_DIRECTORY"

// Saved are the saved schedules of the package in the current directory. The test binary repeats them.
type Saved struct {
	Paths     []string
	Directory string // for the notes of the test binary
	Platform  string // of the test binary

	IgnoreLeaks bool // the schedules of leaks are not repeated
	Only        bool // no test runs in real time after its schedules
}

// FindSaved returns the paths of the saved schedules of the package in the current directory.
func FindSaved() []string {
	paths, _ := filepath.Glob("testdata/seedbed/*/*.schedule") // the pattern is valid
	zipped, _ := filepath.Glob("testdata/seedbed/*/*.schedule.gz")
	return append(paths, zipped...)
}

// textOf returns that of a schedule. The test binary reports one that can't be read.
func textOf(path string) string {
	file, err := textfile.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()
	text, _ := io.ReadAll(io.LimitReader(file, 1<<16)) // the choices come last
	return strings.ReplaceAll(string(text), "\r", "\n")
}

// environment returns that of a process that runs tests as go test does.
func (s *Saved) environment() []string {
	env := append(os.Environ(), DirectoryVariable+"="+s.Directory)
	if s.IgnoreLeaks {
		env = append(env, ignoreLeaks)
	}
	if s.Only {
		env = append(env, "SEEDBED_INTERNAL_ONLY_SAVED=yes")
	}
	return env
}

// Run runs a binary as go test does, and so with the saved schedules first.
func (s *Saved) Run(ctx context.Context, b *Binary, output io.Writer) error {
	cmd := b.command(ctx)
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = s.environment(), os.Stdin, output, output
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGINT) }
	return cmd.Run()
}

// A State is what a run has shown of a saved schedule. The words are those of the overlay.
type State string

// The states of saved schedules.
const (
	Failed  State = "failed"  // the test fails with it
	Damaged State = "damaged" // it can't be read
	Stale   State = "stale"   // the test passes, but not all choices were made where they had been
	Skipped State = "skipped" // the test, or a part of it, did not run
	Fixed   State = "fixed"   // all choices were made, and the test passes
	Missing State = "missing" // no test has looked for it

	unselected State = "unselected" // -run or -skip leaves the test out
)

// An Outcome is what has become of a saved schedule.
type Outcome struct {
	Path, Test string
	State      State
	Detail     string // why it is damaged, stale or skipped
	// Unsure is set if it is fixed, but the file can't show whether it still applies.
	Unsure bool
	// Parallel is set if it is for several tests together.
	Parallel bool
}

// Outcomes returns those of the schedules of the selected tests, after the binary has run.
func (s *Saved) Outcomes() ([]Outcome, error) {
	notes, err := os.ReadFile(filepath.Join(s.Directory, "outcomes"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	// With -count a schedule has several outcomes. The first of these counts.
	order := []State{Failed, Damaged, Stale, Skipped, Fixed, unselected}
	worst := make(map[string]Outcome)
	for line := range strings.Lines(string(notes)) {
		var o Outcome
		if _, err := fmt.Sscanf(line, "%s %q %q", &o.State, &o.Path, &o.Detail); err != nil {
			return nil, fmt.Errorf("the note %q of the test binary: %w", line, err)
		}
		if before, ok := worst[o.Path]; !ok || slices.Index(order, o.State) < slices.Index(order, before.State) {
			worst[o.Path] = o
		}
	}
	var outcomes []Outcome
	for _, file := range s.Paths {
		o, ok := worst[file]
		if !ok {
			o = Outcome{Path: file, State: Missing}
		}
		o.Test = path.Base(path.Dir(file))
		o.Unsure = o.State == Fixed && (o.Detail == "unsure" || OriginOf(file).Foreign(s.Platform))
		o.Parallel = parallelLine.MatchString(textOf(file))
		if o.State != unselected {
			outcomes = append(outcomes, o)
		}
	}
	return outcomes, nil
}

// ForLeak reports whether a saved schedule is that of a leak.
func ForLeak(path string) bool { return strings.Contains(textOf(path), "\nleak ") }

// The seeds of the search that renews a schedule. Between these numbers, its budget decides.
const fewestRenewalSeeds, renewalSeeds = 5, 300

var (
	// parallelLine matches the line of a schedule that names one of its several tests.
	parallelLine = regexp.MustCompile(`(?m)^\s*(parallel|test)\s+([\pL\pN_]+)`)
	seedLine     = regexp.MustCompile(`(?m)^\s*seed\s+(\d+)`)
)

// Renew searches briefly for another schedule with which the test of an outcome fails. It lets watch follow the search.
func (b *Binary) Renew(ctx context.Context, o Outcome, watch func(*Search) (stop func())) (*Test, error) {
	s := Search{Binary: b, Seeds: renewalSeeds, IgnoreLeaks: !ForLeak(o.Path), renews: true, only: []string{o.Test}}
	text := textOf(o.Path)

	// The seed that has found the failure has the best chance to find it again.
	seed := seedLine.FindStringSubmatch(text)
	if seed != nil {
		s.From, _ = strconv.ParseUint(seed[1], 10, 64) // the binary has accepted it
	}
	for _, line := range parallelLine.FindAllStringSubmatch(text, -1) {
		s.only = append(s.only, line[2])
		if line[1] == "test" {
			s.recorded = append(s.recorded, line[2])
		}
	}
	if len(s.only) > 1 && !strings.Contains(b.Flag("run"), "/") { // the schedule needs them, whatever -run selects
		own := b.testFlags()
		s.Binary = &Binary{Path: b.Path, Trimmed: b.Trimmed, Verbose: b.Verbose,
			Args: slices.Concat(own, []string{"-test.run="}, b.Args[len(own):])}
	}
	stop := watch(&s)
	defer stop()
	tests, err := s.Run(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(tests, func(t *Test) bool {
		return t.Failure != nil && (t.Name == o.Test || slices.Contains(t.Failure.Beside, o.Test))
	})
	if i < 0 {
		i = slices.IndexFunc(tests, func(t *Test) bool { return t.Name == o.Test || t.Name == AllTests })
	}
	if i < 0 {
		return &Test{Name: o.Test, LeftOut: "-run and -skip leave nothing of it"}, nil
	}
	return tests[i], nil
}

// testName need not begin a line: TestMain may have printed something without a newline.
var testName = regexp.MustCompile(`(?m)\b(Test|Example|Fuzz)[\pL\pN_]*$`)

// NotBuilt reports whether the source of the package has a test that the binary lacks, because of a
// build constraint.
func (b *Binary) NotBuilt(ctx context.Context, name string) bool {
	built, err := b.command(ctx, "-test.list=.").Output()
	names := testName.FindAllString(string(built), -1)
	if err != nil || len(names) == 0 || slices.Contains(names, name) {
		return false
	}
	files, _ := filepath.Glob("*_test.go")
	return slices.ContainsFunc(files, func(file string) bool {
		text, _ := os.ReadFile(file)
		return strings.Contains(string(text), "\nfunc "+name+"(")
	})
}
