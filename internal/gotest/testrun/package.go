package testrun

import (
	"context"
	"debug/buildinfo"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/gotest/schedules"
	"seedbed.example/internal/realcode/overlay"
)

// Command is the command that runs each test binary in a search, and otherwise those with saved
// schedules. Its arguments are the first seed, the number of seeds, which is 0 if there is no search,
// and the binary with its arguments.
const Command = "search-tests"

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
	found   []string      // the paths of new schedules
	sources func() string // of the binary

	drafts map[string]string // by test: the path of the schedule that is saved until its report is ready
	rows   map[string][]Row  // by test
	doubts map[string]Row    // by test: that of its unconfirmed failure
	leaks  map[string]string // by the place of a leak: the test whose report has shown it
	logs   string            // the directory of the logs, once there is one

	artifacts []schedules.Artifact // of the runs that are shown
}

// RunPackage does the work of [Command], with its arguments. It reports whether a test has failed.
func RunPackage(ctx context.Context, program Program, args []string, out io.Writer) (failed bool, err error) {
	session, err := joinSession()
	if err != nil {
		return false, err
	}
	ctx, release := session.untilInterrupted(ctx)
	defer release()
	if len(args) < 3 {
		return false, fmt.Errorf("%s is for the command test", Command)
	}
	if err := overlay.CheckBinary(args[2]); err != nil {
		return false, err
	}
	from, _ := strconv.ParseUint(args[0], 10, 64)
	seeds, _ := strconv.ParseUint(args[1], 10, 64)
	// Without the log of the files that the tests have used, go test does not cache their result.
	flags := slices.DeleteFunc(slices.Clone(args[3:]), func(arg string) bool {
		return strings.HasPrefix(arg, "-test.testlogfile=")
	})
	p := &packageTest{out: out, program: program, session: session,
		binary: &schedules.Binary{Path: args[2], Args: flags, Verbose: session.Verbose}}
	p.drafts, p.leaks = make(map[string]string), make(map[string]string)
	p.rows, p.doubts = make(map[string][]Row), make(map[string]Row)
	p.saved.Paths = schedules.FindSaved()
	p.saved.IgnoreLeaks, p.saved.Only = session.IgnoreLeaks, session.SkipPlain
	if err := p.readBuild(ctx); err != nil {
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
		err = p.judgeSaved(ctx, seeds > 0)
	}
	if ctx.Err() != nil {
		p.note(Unknown, "%s: interrupted before all tests had a result", p.Package)
		for _, path := range p.found { // go test drops the output that it has held back
			p.note(Violated, "%s: a failure was saved, and %s test repeats it", path, program.Name)
		}
	} else if err != nil {
		p.note(Error, "%s: %v", p.Package, err)
	}
	return p.Code == Violated, jsonfile.Write(filepath.Join(p.saved.Directory, resultFile), p.Result)
}

// readBuild finds out which package the binary tests, for which platform, and where its sources are.
func (p *packageTest) readBuild(ctx context.Context) error {
	info, err := buildinfo.ReadFile(p.binary.Path)
	if err != nil {
		return err
	}
	p.Package = strings.TrimSuffix(info.Path, ".test")
	p.saved.Platform = origin.PlatformFor(module.Setting(info, "GOARCH"))
	p.sources = sync.OnceValue(func() string { return origin.Sources(info, ".") })
	if module.Setting(info, "-trimpath") == "true" {
		p.binary.Trimmed = schedules.ListTrimmedFiles(ctx, module.Setting(info, "-tags"))
	}
	return nil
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
