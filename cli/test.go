package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/gotest/testrun"
	"seedbed.example/internal/realcode/overlay"
)

// testCommand is go test with goroutines whose order a seed decides.
func (a *app) testCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "test [-seeds N] [-for TIME] [-from SEED] [-keep-going] [-leaks[=ignore]] [-plain=false] [FLAGS OF go test] [PACKAGES]",
		Short: "run go tests with goroutines in an order that a seed decides",
		Long: `Test is go test, except that SEEDBED_SEED decides in which order the goroutines of
testing/synctest bubbles run. The same seed is always the same run. With -count,
each run has the next seed.

With -seeds it searches for orders in which tests fail, deadlock, hang or leak a
goroutine, in that many runs of each test. With -for it searches for that long.
Tests that were not written for a bubble run in one if they can. For each test
that fails, it finds the few code locations where a goroutine must wait, and
saves them in testdata/seedbed. From then on the test runs with them first.
After the search, all tests run once in real time, as they do with go test.
-plain=false skips that. Without a search, it leaves only the saved failures of a
package that has some.

With -keep-going a test gets all its seeds even if it fails. A table then says how
often each test has failed, with a seed, and the log and the files of that run.

A leak that every order has is only a note. With -leaks it fails the test, and
with -leaks=ignore no leak does.

Exit codes: 0 the tests pass, 1 a test fails or does not compile, 2 error,
3 unknown: a test was not searched, or a saved schedule no longer applies.`,
		Example: `  seedbed test ./...
  SEEDBED_SEED=17 seedbed test -run TestQueue ./queue
  seedbed test -seeds 1000 -run TestQueue ./queue
  seedbed test -for 5m -race ./...`,
		DisableFlagParsing: true,
		RunE:               a.test,
	}
}

func (a *app) test(c *cobra.Command, args []string) error {
	if len(args) > 0 && (args[0] == "-h" || args[0] == "--help") {
		return c.Help()
	}
	args, err := changeDirectory(args)
	if err != nil {
		return err
	}
	search, args, err := searchFlags(c.Context(), args)
	if err != nil {
		return err
	}
	toolchain, err := a.toolchain(c)
	if err != nil {
		return err
	}
	if err := toolchain.CheckApplies(c.Context()); err != nil {
		return err
	}
	if testrun.HasGivenSchedule() && !goflags.Has(goflags.Words(toolchain.Flags), "count") {
		args = withFlags(args, "-count=1") // the runtime reads the schedule unseen by the cache of go test
	}
	given, _ := goflags.Take(goflags.Words(toolchain.Flags), "gcflags")
	more, args := goflags.Take(args, "gcflags")
	args = withFlags(args, toolchain.TestFlags(append(given, more...))...)
	if search.seeds > 0 {
		if err := search.inherit(goflags.Words(toolchain.Flags), args); err != nil {
			return err
		}
	}
	if search.For > 0 {
		search.Packages = testrun.CountPackages(toolchain.Command(c.Context(), "test",
			withFlags(args, testrun.CountFlags...)...))
	}
	session, err := testrun.NewSession(search.Options)
	if err != nil {
		return err
	}
	defer session.Close()
	schedule, err := session.GivenSchedule()
	if err != nil {
		return err
	}
	toolchain.Env = append(append(toolchain.Env, session.Setting()), schedule...)
	if search.seeds > 0 {
		run, err := session.ExecFlag(programName(), search.from, search.seeds)
		if err != nil {
			return err
		}
		// With -v, go test also prints what the search says if no test fails. With -exec it caches nothing.
		verbose, rest, _ := takeSwitch(args, "v") // go test reports a wrong one
		if verbose == "false" {
			args = rest
		}
		args = withFlags(args, "-v", "-timeout=0", run)
	}
	out := session.Writer(a.rawOut)
	cmd := toolchain.Command(c.Context(), "test", args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, out, a.rawErr
	cmd.Cancel = func() error { return errors.Join(session.Interrupt(), cmd.Process.Signal(os.Interrupt)) }
	if err := cmd.Start(); err != nil {
		return err
	}
	printsEvents := goflags.Has(args, "json") || goflags.Has(strings.Fields(toolchain.Flags), "json")
	build := overlay.BuildStatus(cmd, "the tests")
	if printsEvents { // gotestsum would count each line as an error
		build = func() progress.Status { return progress.Status{} }
	}
	screen, interval := a.searchScreen()
	stopProgress := out.ShowProgress(screen, interval, build)
	stopFindings := out.ShowFindings(a.err)
	err = cmd.Wait()
	stopFindings()
	stopProgress()
	err = errors.Join(err, out.Flush())
	var exit *exec.ExitError
	if c.Context().Err() != nil {
		err = c.Context().Err()
	} else if errors.As(err, &exit) && exit.ExitCode() > 0 {
		a.code, err = exit.ExitCode(), nil
	}
	summary := a.out
	if printsEvents {
		summary = a.err
	}
	return errors.Join(err, a.concludeTests(summary, session, search.seeds > 0 && err == nil))
}

// searchTestsCommand is the hidden command through which go test runs each test binary.
func (a *app) searchTestsCommand() *cobra.Command {
	run := func(c *cobra.Command, args []string) error {
		failed, err := testrun.RunPackage(c.Context(), testrun.Program{Name: programName(), Command: self()}, args,
			a.rawOut)
		if failed {
			a.code = exitViolated
		}
		return err
	}
	return &cobra.Command{Use: testrun.Command, Hidden: true, DisableFlagParsing: true, RunE: run}
}

// concludeTests prints what go test could not say, and sets the exit code for it.
func (a *app) concludeTests(out io.Writer, session *testrun.Session, search bool) error {
	results, err := session.Results()
	var sum testrun.Counts
	for _, r := range results {
		for _, note := range r.Notes {
			if r.Code == exitError {
				fmt.Fprintln(a.err, note)
			} else {
				fmt.Fprintln(out, note)
			}
		}
		r.PrintTable(out)
		a.code = testrun.Graver(a.code, r.Code)
		sum.Add(r.Counts)
	}
	if search && sum != (testrun.Counts{}) {
		fmt.Fprintln(out, sum)
	}
	switch {
	case !search || testrun.Graver(a.code, exitUnknown) != exitUnknown:
	case sum.LeftOut+sum.Subtests > 0 && session.SkipPlain:
		fmt.Fprintln(out, "unknown: what is left out above was not searched. Without -plain=false it runs as with go test.")
	case sum.LeftOut+sum.Subtests > 0:
		fmt.Fprintln(out, "unknown: what is left out above was not searched, and has not failed as with go test. "+
			"To search only the rest, use -run or -skip.")
	case sum.Passed == 0:
		a.code = exitUnknown
		fmt.Fprintln(out, "unknown: no test was searched: the packages have none, or -run and -skip select none.")
	}
	return err
}

// toolchain prepares a toolchain with the overlay, and checks it if the platform is a new one.
func (a *app) toolchain(c *cobra.Command) (*overlay.Toolchain, error) {
	t, err := overlay.Prepare(c.Context(), ".")
	if err == nil && t.New {
		err = a.compileLibrary(c, t)
	}
	if err != nil {
		return nil, err
	}
	return t, t.Check(c.Context(), func(platform string) {
		fmt.Fprintf(a.err, "Checking that a seed is the same run each time on %s. This happens once.\n", platform)
	})
}

// compileLibrary compiles the part of the standard library that all tests need, and prints progress.
func (a *app) compileLibrary(c *cobra.Command, t *overlay.Toolchain) error {
	fmt.Fprintf(a.err, "Compiling the standard library of %s with another scheduler. This happens once.\n", t.Version)
	build := t.Command(c.Context(), "build", "-o=", "testing/synctest") // GOFLAGS may have -o for tests
	build.Stderr = a.rawErr
	if err := build.Start(); err != nil {
		return err
	}
	if err := overlay.WaitWithProgress(build, a.err, "the standard library"); err != nil {
		return fmt.Errorf("go build: %w", err)
	}
	return nil
}

// envCommand prints the settings with which other tools do what the test command does.
func (a *app) envCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "env",
		Short: "print settings with which go test, editors and debuggers do what test does",
		Long: `Env prints environment variables for a shell. With them go test and an editor run
goroutines in the order that SEEDBED_SEED decides, as seedbed test does. So does
a debugger, but its own -gcflags remove the scheduling points at the functions of
sync/atomic: build with seedbed test -c to keep them.

  eval "$(seedbed env)"
  SEEDBED_SEED=17 dlv test ./queue -- -test.run TestQueue`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			t, err := a.toolchain(c)
			if err != nil {
				return err
			}
			flag, err := goflags.Quote("-overlay=" + t.Overlay)
			if err != nil {
				return fmt.Errorf("%w: set XDG_CACHE_HOME to another directory", err)
			}
			flags := strings.TrimSpace(t.Flags + " " + flag)
			given, _ := goflags.Take(goflags.Words(t.Flags), "gcflags")
			for _, flag := range t.TestFlags(given) {
				if flag, err = goflags.Quote(flag); err != nil {
					return err
				}
				flags += " " + flag
			}
			for _, setting := range append([]string{"GOFLAGS=" + flags}, t.Env...) {
				name, value, _ := strings.Cut(setting, "=")
				fmt.Fprintf(a.rawOut, "export %s=%s\n", name, quote(value))
			}
			return nil
		},
	}
}
