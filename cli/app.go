package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/vet"
)

// Exit codes.
const (
	exitHolds    = 0
	exitViolated = 1
	exitError    = 2
	exitUnknown  = 3
)

// app is one invocation of the program.
type app struct {
	ctx       context.Context // ends with Ctrl-C
	scenarios []*runner.Scenario
	out, err  io.Writer // for text: see [terminal.Palette.Writer]
	width     int       // of the terminal in columns, 0 if out is not one
	format    string
	paint     terminal.Palette
	code      int  // exit code for the result
	printed   bool // a JSON object was printed

	explained struct { // see neighborsOf
		run       *runner.Result
		neighbors []explain.Neighbor
	}

	// These get what must stay as it is: JSON, scripts, the output of go test, and the display of progress.
	rawOut, rawErr io.Writer
}

// execute runs the program for these scenarios and returns its exit code.
func execute(ctx context.Context, known []*runner.Scenario, args []string, out, errOut io.Writer) int {
	if vet.CalledByGo(args) {
		vet.ServeGo()
	}
	defer executor.KeepProcesses()()
	for _, s := range known {
		if s.ID == executor.Served() { // for the hunt of another process
			if err := executor.Serve(ctx, s); err != nil {
				fmt.Fprintln(errOut, err)
				return exitError
			}
			return exitHolds
		}
	}
	report := &reportWriter{out: out, rest: errOut}
	paint := terminal.NewPalette(out)
	a := &app{
		ctx: ctx, scenarios: known, width: terminal.Width(out), paint: paint,
		out: paint.Writer(report), err: paint.Writer(errOut), rawOut: report, rawErr: errOut,
	}
	root := a.rootCommand()
	// cobra keeps completions in a package variable. Machines have copies of all that such variables lead to, which must
	// not include the command and its context.
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		a.addCompletions(root)
	}
	root.SetArgs(args)
	root.SetOut(report)
	root.SetErr(errOut)
	err := root.ExecuteContext(ctx)
	if err != nil {
		if wantsJSON(args) { // the invalid argument may precede --format
			a.format = "json"
		}
		a.printError(err)
	}
	switch {
	case a.code == exitViolated: // even if a file could not be written
		return exitViolated
	case err != nil:
		return exitCode(err)
	case report.err != nil:
		return exitError
	default:
		return a.code
	}
}

// exitCode returns the exit code for an error.
func exitCode(err error) int {
	var stuck *executor.StuckError
	switch {
	case errors.As(err, &stuck) && stuck.Outside:
		return exitUnknown
	case stuck != nil:
		return exitViolated
	case errors.Is(err, context.Canceled):
		return exitUnknown
	default:
		return exitError
	}
}

// printError prints an error with its hints to standard error and, with
// --format json, as an object to standard output, unless the result was printed
// there.
func (a *app) printError(err error) {
	if errors.Is(err, context.Canceled) {
		err = errors.New("interrupted before there was a result")
		if a.code == exitViolated {
			err = errors.New("interrupted after a failure was found")
		}
	}
	fmt.Fprintf(a.err, "seedbed: %v\n", err)
	for _, line := range hints(err) {
		fmt.Fprintln(a.err, line)
	}
	if a.json() && !a.printed {
		a.print(map[string]any{"error": err.Error(), "hints": hints(err)})
	}
}

// wantsJSON reports whether the arguments ask for JSON, even if others of them
// are invalid.
func wantsJSON(args []string) bool {
	for i, arg := range args {
		if arg == "--format=json" || arg == "--format" && i+1 < len(args) && args[i+1] == "json" {
			return true
		}
	}
	return false
}

func (a *app) json() bool { return a.format == "json" }

// print writes an object as JSON.
func (a *app) print(object any) {
	a.printed = true
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	err := encoder.Encode(object)
	if err == nil { // the exceptions are what repeats a run
		_, err = a.rawOut.Write(redact.JSON(text.Bytes(), "parameters", "plan", "overrides", "repro"))
	}
	if err != nil {
		fmt.Fprintf(a.err, "seedbed: %v\n", err)
	}
}

// errorText returns the text of an error, "" for nil.
func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// exitWith sets the exit code for a verdict.
func (a *app) exitWith(verdict checkers.Verdict) {
	switch verdict {
	case checkers.Holds:
		a.code = exitHolds
	case checkers.Violated:
		a.code = exitViolated
	default:
		a.code = exitUnknown
	}
}

func (a *app) rootCommand() *cobra.Command {
	root := &cobra.Command{
		Use:   programName(),
		Short: "test distributed systems in a deterministic simulation",
		Long: `Seedbed simulates a distributed system in one thread on virtual time: servers,
clients, network, disks, clocks and their faults. Each seed is one run, and the
same seed is always the same run.

` + a.firstHunt() + `

The hunt shrinks the first failing run and saves it in a repro file. To see what
happened in it:

  seedbed replay FILE --explain

To see the scenarios, injectable bugs and faults there are:

  seedbed list

Exit codes: 0 holds, 1 violated, 2 error, 3 unknown.`,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE:          a.printHelp,
		PersistentPreRunE: func(c *cobra.Command, _ []string) error {
			if err := checkNotEmpty(c.Flags()); err != nil {
				return err
			}
			if a.format != "text" && a.format != "json" {
				return &unknownName{What: "format", Name: a.format, Known: []string{"text", "json"}}
			}
			return a.checkVariables(c)
		},
	}
	root.SetFlagErrorFunc(flagError)
	root.PersistentFlags().StringVar(&a.format, "format", "text", "output `FORMAT`, text or json")
	root.AddCommand(
		a.listCommand(), a.viewCommand(), a.serveCommand(), a.runCommand(), a.huntCommand(), a.replayCommand(), a.shrinkCommand(), a.checkCommand(), a.vetCommand(),
		a.testCommand(), a.searchTestsCommand(), a.envCommand(), a.doctorCommand(), a.doctorRunsCommand(), a.zooCommand(), a.compareCommand(), a.learnCommand(),
		a.workCommand(), a.findingsCommand(), a.cacheCommand(), a.maelstromCommand(),
	)
	root.AddCommand(a.browserCommands()...)
	a.addVersion(root)
	a.addCompletionCommand(root)
	a.adaptHelp(root)
	groupCommands(root)
	adviseFleet(root)
	return root
}

// printHelp runs a command that only has subcommands. Help is not a JSON object,
// so with --format json it is an error.
func (a *app) printHelp(c *cobra.Command, _ []string) error {
	if a.json() {
		return fmt.Errorf("%s: want a subcommand; see %[1]s --help", c.CommandPath())
	}
	return c.Help()
}

// one returns a check that a command has exactly one argument.
func one(what, example string) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		switch {
		case len(args) == 0 || args[0] == "":
			return fmt.Errorf("%s: want %s, as in: %s", c.Name(), what, example)
		case len(args) > 1:
			return fmt.Errorf("%s: want only %s, got %q", c.Name(), what, args)
		}
		return nil
	}
}
