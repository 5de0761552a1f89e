package testrun

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/schedules"
)

// Command is the command that runs each test binary in a search, and otherwise those with saved
// schedules. Its arguments are the first seed, the number of seeds, which is 0 if there is no search,
// and the binary with its arguments.
const Command = "search-tests"

// ProgressVariable is an environment variable for this command. Go test passes on only what it
// prints, so it shows its progress directly on the terminal.
const ProgressVariable = "SEEDBED_INTERNAL_PROGRESS"

// The codes of a [Result] are the exit codes of the command.
const (
	Holds = iota
	Violated
	Error
	Unknown
)

// A Program is how messages refer to the running program.
type Program struct {
	Name    string
	Command string // that runs it again, for a shell
}

// A packageTest is the run of the tests of one package, in its directory.
type packageTest struct {
	Result
	out     io.Writer
	program Program
	session *Session
	binary  *schedules.Binary
	saved   schedules.Saved
}

// RunPackage does the work of [Command], with its arguments. It reports whether a test has failed.
func RunPackage(ctx context.Context, program Program, args []string, out io.Writer) (failed bool, err error) {
	session, err := joinSession()
	if err != nil {
		return false, err
	}
	if len(args) < 3 {
		return false, fmt.Errorf("%s is for the command test", Command)
	}
	from, _ := strconv.ParseUint(args[0], 10, 64)
	seeds, _ := strconv.ParseUint(args[1], 10, 64)
	// Without the log of the files that the tests have used, go test does not cache their result.
	flags := slices.DeleteFunc(slices.Clone(args[3:]), func(arg string) bool {
		return strings.HasPrefix(arg, "-test.testlogfile=")
	})
	p := &packageTest{out: out, program: program, session: session,
		binary: &schedules.Binary{Path: args[2], Args: flags}}
	p.saved.Paths = schedules.FindSaved()
	if p.Package, err = packageOf(args[2]); err != nil {
		return false, err
	}
	if p.saved.Directory, err = os.MkdirTemp(session.directory, ""); err != nil {
		return false, err
	}
	if seeds == 0 {
		err = p.run(ctx)
	} else {
		err = p.search(ctx, from, seeds)
	}
	if err == nil && p.binary.Flag("list") == "" {
		err = p.judgeSaved(ctx)
	}
	if ctx.Err() != nil {
		p.note(Unknown, "%s: interrupted before there was a result", p.Package)
	} else if err != nil {
		p.note(Error, "%s: %v", p.Package, err)
	}
	return p.Code == Violated, storeJSON(filepath.Join(p.saved.Directory, resultFile), p.Result)
}

// Graver returns the exit code that says more. A failure is certain, whatever else has gone wrong.
func Graver(a, b int) int {
	order := []int{Holds, Unknown, Error, Violated}
	return order[max(slices.Index(order, a), slices.Index(order, b))]
}

// note adds a message for the end of the output, and the exit code that it calls for.
func (p *packageTest) note(code int, format string, args ...any) {
	p.Code, p.Notes = Graver(p.Code, code), append(p.Notes, fmt.Sprintf(format, args...))
}

// run runs the tests as go test does.
func (p *packageTest) run(ctx context.Context) error {
	err := p.saved.Run(ctx, p.binary, p.out)
	var exit *exec.ExitError
	if errors.As(err, &exit) && ctx.Err() == nil {
		p.Code = Violated
		if !exit.Exited() {
			fmt.Fprintln(p.out, exit)
		}
		return nil
	}
	return err
}

// search searches the tests, and then runs them as go test does.
func (p *packageTest) search(ctx context.Context, from, seeds uint64) error {
	s := schedules.Search{Binary: p.binary, From: from, Seeds: seeds}
	show := func(string) {}
	if terminal, err := os.OpenFile("/dev/tty", os.O_WRONLY, 0); err == nil && os.Getenv(ProgressVariable) != "" {
		defer terminal.Close()
		show = func(text string) { fmt.Fprint(terminal, "\r\x1b[K", text) }
	}
	s.Progress = func(runs uint64) { show(prose.LargeCount(runs, "run") + " without a failure") }
	r, err := s.Run(ctx)
	if show(""); err != nil {
		return err
	}
	if r.Failure != nil {
		if err := p.failed(r, ""); err != nil {
			p.note(Error, "%s: the schedule was not saved: %v", r.Failure.Test, err)
		}
	}
	show("running the tests once as go test does")
	err = p.binary.Plain(ctx, r, &p.saved, p.session.Timeout)
	if show(""); err != nil {
		return err
	}
	p.printSearch(r)
	return nil
}

func (p *packageTest) printSearch(r *schedules.Report) {
	p.Searched, p.LeftOut = r.Tests, len(r.Excluded)
	for _, name := range slices.Sorted(maps.Keys(r.Excluded)) {
		p.Code = Graver(p.Code, Unknown)
		fmt.Fprintf(p.out, "%s is left out: %s\n", name, r.Excluded[name])
		if output := strings.TrimSpace(r.Outputs[name]); output != "" {
			fmt.Fprintf(p.out, "    %s\n", strings.ReplaceAll(excerpt(output), "\n", "\n    "))
		}
	}
	switch {
	case r.Plain != "":
		p.Code = Violated
		fmt.Fprintf(p.out, "%s\nThis fails without a search, when the tests run as with go test.\n", r.Plain)
	case r.Failure != nil:
	case r.Tests > 0:
		fmt.Fprintf(p.out, "No failure in %s of %s.\n", prose.LargeCount(r.Runs, "run"),
			prose.LargeCount(r.Tests, "test"))
	case len(r.Excluded) == 0:
		fmt.Fprintln(p.out, "testing: warning: no tests to run") // go test looks for this line
	}
}

// failed prints the failure that a search has found, and saves it: see [packageTest.save].
func (p *packageTest) failed(r *schedules.Report, path string) error {
	f := r.Failure
	p.Code = Violated
	fmt.Fprintf(p.out, "%s\n\n", excerpt(f.Output))
	switch {
	case len(f.Schedule.Choices) == 0:
		fmt.Fprintf(p.out, "%s fails if no goroutine is delayed: the one that has waited longest runs first.\n", f.Test)
	default:
		fmt.Fprintf(p.out, "%s fails if:\n", f.Test)
	}
	for _, choice := range f.Schedule.Choices {
		fmt.Fprintf(p.out, "  %s\n", choice.Text)
	}
	fmt.Fprintf(p.out, "\nFound with seed %d in %s and %v; shrunk from %s in %v.\n", f.Seed,
		prose.LargeCount(r.Runs, "run"),
		r.Took.Round(time.Millisecond), prose.LargeCount(f.Before, "choice"), f.Took.Round(time.Millisecond))
	return p.save(f, path)
}

// excerpt returns the beginning of a test's output, from the failure on if the output is long.
func excerpt(output string) string {
	const most = 30
	lines := strings.Split(strings.TrimSpace(output), "\n")
	if len(lines) <= most {
		return strings.Join(lines, "\n")
	}
	start := max(slices.IndexFunc(lines, func(line string) bool {
		return strings.HasPrefix(line, "--- FAIL") || strings.HasPrefix(line, "panic:") || strings.HasPrefix(line, "fatal error:")
	}), 0)
	end := min(start+most, len(lines))
	text := strings.Join(lines[start:end], "\n")
	if left := len(lines) - (end - start); left > 0 {
		text += fmt.Sprintf("\n(%s of output left out)", prose.LargeCount(left, "line"))
	}
	return text
}
