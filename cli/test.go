package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/guest/overlay"
	"seedbed.example/internal/search/testrun"
)

// testCommand is go test with goroutines whose order a seed decides.
func (a *app) testCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "test [-seeds N] [-from SEED] [FLAGS OF go test] [PACKAGES]",
		Short: "run go tests with goroutines in an order that a seed decides",
		Long: `Test is go test, except that SEEDBED_SEED decides in which order the goroutines of
testing/synctest bubbles run. The same seed is always the same run. With -count,
each run has the next seed.

With -seeds it searches for an order in which a test fails, in that many runs of
each test. Tests that were not written for a bubble run in one if they can. It
then finds the few places where a goroutine must wait for the test to fail, and
saves them in testdata/seedbed. From then on the test runs with them first.
After the search, all tests run once as they do with go test.

Exit codes: 0 the tests pass, 1 a test fails or does not compile, 2 error,
3 unknown: a test was not searched, or a saved schedule no longer applies.`,
		Example: `  seedbed test ./...
  SEEDBED_SEED=17 seedbed test -run TestQueue ./queue
  seedbed test -seeds 1000 -run TestQueue ./queue`,
		DisableFlagParsing: true,
		RunE:               a.test,
	}
}

func (a *app) test(c *cobra.Command, args []string) error {
	if len(args) > 0 && (args[0] == "-h" || args[0] == "--help") {
		return c.Help()
	}
	search, args, err := searchFlags(args)
	if err != nil {
		return err
	}
	toolchain, err := a.toolchain(c)
	if err != nil {
		return err
	}
	session, err := testrun.NewSession(search.timeout)
	if err != nil {
		return err
	}
	defer session.Close()
	toolchain.Env = append(toolchain.Env, session.Setting())
	if search.seeds > 0 {
		run, err := session.ExecFlag(programName(), search.from, search.seeds)
		if err != nil {
			return err
		}
		// With -v, go test also prints what the search says if no test fails. With -exec it caches nothing.
		args = append([]string{"-v", "-timeout=0", run}, args...)
		if isTerminal(a.err) {
			toolchain.Env = append(toolchain.Env, testrun.ProgressVariable+"=yes")
		}
	}
	out := session.Writer(a.out)
	cmd := toolchain.Command(c.Context(), "test", args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, out, a.err
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	err = errors.Join(cmd.Run(), out.Flush())
	var exit *exec.ExitError
	if c.Context().Err() != nil {
		err = c.Context().Err()
	} else if errors.As(err, &exit) && exit.ExitCode() > 0 {
		a.code, err = exit.ExitCode(), nil
	}
	summary := a.out
	if hasFlag(args, "json") || hasFlag(strings.Fields(toolchain.Flags), "json") {
		summary = a.err
	}
	return errors.Join(err, a.concludeTests(summary, session, search.seeds > 0 && err == nil))
}

// searchTestsCommand is the hidden command through which go test runs each test binary.
func (a *app) searchTestsCommand() *cobra.Command {
	run := func(c *cobra.Command, args []string) error {
		failed, err := testrun.RunPackage(c.Context(), testrun.Program{Name: programName(), Command: self()}, args,
			a.out)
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
	var searched, leftOut int
	for _, r := range results {
		for _, note := range r.Notes {
			if r.Code == exitError {
				fmt.Fprintln(a.err, note)
			} else {
				fmt.Fprintln(out, note)
			}
		}
		a.code, searched, leftOut = testrun.Graver(a.code, r.Code), searched+r.Searched, leftOut+r.LeftOut
	}
	switch {
	case !search || testrun.Graver(a.code, exitUnknown) != exitUnknown:
	case leftOut > 0:
		fmt.Fprintln(out, "unknown: what is left out above was not searched, and has not failed as with go test. "+
			"To search only the rest, use -run or -skip.")
	case searched == 0:
		a.code = exitUnknown
		fmt.Fprintln(out, "unknown: no test was searched: the packages have none, or -run and -skip select none.")
	}
	return err
}

// toolchain prepares a toolchain with the overlay. The first time it compiles the part of the
// standard library that all tests need, and prints progress.
func (a *app) toolchain(c *cobra.Command) (*overlay.Toolchain, error) {
	t, err := overlay.Prepare(c.Context(), ".")
	if err != nil || !t.New {
		return t, err
	}
	fmt.Fprintf(a.err, "Compiling the standard library of %s with another scheduler. This happens once.\n", t.Version)
	build := t.Command(c.Context(), "build", "-v", "testing/synctest")
	lines, err := build.StderrPipe()
	if err != nil {
		return nil, err
	}
	if err := build.Start(); err != nil {
		return nil, err
	}
	packages, last := 0, ""
	for text := bufio.NewScanner(lines); text.Scan(); {
		packages++
		last = text.Text()
		if isTerminal(a.err) {
			fmt.Fprintf(a.err, "\r%d packages", packages)
		}
	}
	if isTerminal(a.err) {
		fmt.Fprintln(a.err)
	}
	if err := build.Wait(); err != nil {
		return nil, fmt.Errorf("go build: %w: %s", err, last)
	}
	return t, nil
}

// envCommand prints the settings with which other tools do what the test command does.
func (a *app) envCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "env",
		Short: "print settings with which go test, editors and debuggers do what test does",
		Long: `Env prints environment variables for a shell. With them go test, an editor and a
debugger run goroutines in the order that SEEDBED_SEED decides, as seedbed test
does:

  eval "$(seedbed env)"
  SEEDBED_SEED=17 dlv test ./queue -- -test.run TestQueue`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			t, err := a.toolchain(c)
			if err != nil {
				return err
			}
			flag, err := testrun.GoWord("-overlay=" + t.Overlay)
			if err != nil {
				return fmt.Errorf("%w: set XDG_CACHE_HOME to another directory", err)
			}
			flags := strings.TrimSpace(t.Flags + " " + flag)
			for _, setting := range append([]string{"GOFLAGS=" + flags}, t.Env...) {
				name, value, _ := strings.Cut(setting, "=")
				fmt.Fprintf(a.out, "export %s=%s\n", name, quote(value))
			}
			return nil
		},
	}
}
