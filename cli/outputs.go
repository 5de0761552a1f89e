package cli

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/report/export"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/testwriter"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/maelstrom"
)

// outputs is what run and replay write about a run besides its verdict.
type outputs struct {
	trace   string // file
	html    string // file
	report  string // file
	test    string // file
	disks   string // directory
	explain bool
	grep    string // the text that the steps of the explanation must mention
}

func (o *outputs) flags(c *cobra.Command) {
	c.Flags().StringVar(&o.trace, "trace", "", "write every event to `FILE`: "+export.TraceFormats)
	c.Flags().StringVar(&o.html, "html", "", "write a page to `FILE` that shows which messages and faults led to the result")
	c.Flags().StringVar(&o.report, "postmortem", "", "write a post-mortem of the failure to `FILE`, in Markdown")
	c.Flags().StringVar(&o.test, "test", "", "write the failure to a new `FILE` that ends in _test.go, as a Go test with a script")
	c.Flags().StringVar(&o.disks, "disks", "", "write the files of each server, and a dump of each database, to a new `DIRECTORY`")
	c.Flags().BoolVar(&o.explain, "explain", false, "explain step by step how the violation happened")
	c.Flags().StringVar(&o.grep, "grep", "", "explain only the steps that mention `TEXT`, such as an ID, and their causes")
}

// explains reports whether the steps of the run are printed.
func (o *outputs) explains() bool { return o.explain || o.grep != "" }

// needTrace reports whether the run must be recorded.
func (o *outputs) needTrace() bool {
	return o.trace != "" || o.html != "" || o.report != "" || o.test != "" || o.explains()
}

// check returns an error if a file would replace an input of the command, or the other
// file. Inputs may be "", and - is standard input.
func (o *outputs) check(inputs ...string) error {
	for _, in := range inputs {
		switch {
		case sameFile(in, o.trace):
			return fmt.Errorf("--trace %s: that is the input: want another file", o.trace)
		case sameFile(in, o.html):
			return fmt.Errorf("--html %s: that is the input: want another file", o.html)
		case sameFile(in, o.report):
			return fmt.Errorf("--postmortem %s: that is the input: want another file", o.report)
		}
	}
	if o.trace != "" && o.html != "" && (sameFile(o.trace, o.html) || sameNewFile(o.trace, o.html)) {
		return fmt.Errorf("--trace %s and --html %s are the same file: want two files", o.trace, o.html)
	}
	return nil
}

// writeOutputs writes the files that were asked for. After an error it removes the
// file from o, so that the report doesn't name it.
func (a *app) writeOutputs(o *outputs, r *runner.Result) error {
	r = r.Listed()
	scenario, err := runner.Find(a.scenarios, r.Scenario)
	if err != nil {
		return err
	}
	return errors.Join(
		writeOutput("--trace", &o.trace, func(w io.Writer) error { return export.WriteTrace(w, o.trace, r) }),
		writeOutput("--html", &o.html, func(w io.Writer) error { return a.writePage(w, scenario, r) }),
		writeOutput("--postmortem", &o.report, func(w io.Writer) error {
			return export.WritePostMortem(w, scenario, r, a.neighborsOf(r))
		}),
		a.writeTest(o, scenario, r),
		a.writeDisks(o, scenario, r),
	)
}

func (a *app) writeTest(o *outputs, scenario *runner.Scenario, r *runner.Result) error {
	if o.test == "" {
		return nil
	}
	err := errors.New("a test can name only a bundled scenario: want one of those, or the line \"As a test\" that go test prints")
	if r.General() {
		r = a.recorded(r)
		_, err = testwriter.Write(a.ctx, testwriter.Request{Scenario: scenario, Failure: r, Neighbors: a.neighborsOf(r), Path: o.test})
	}
	if err != nil {
		o.test = ""
		return fmt.Errorf("--test: %w", err)
	}
	return nil
}

// commandsFor returns the lines of a report that say what to do with a repro file, or none if that is "". The run is that of
// the file, or nil.
func commandsFor(r *runner.Result, file string) []string {
	if file == "" {
		return nil
	}
	replay := self() + " replay " + quote(file)
	lines := []string{"Replay:   " + replay, "Explain:  " + replay + " --explain", "Picture:  " + self() + " view " + quote(file)}
	if r != nil && r.General() && testwriter.Check(r) == nil {
		lines = append(lines, fmt.Sprintf("As a test: %s --test %s_%d_test.go", replay, r.Scenario, r.Config.Seed))
	}
	return lines
}

func (a *app) writeDisks(o *outputs, scenario *runner.Scenario, r *runner.Result) error {
	if o.disks == "" {
		return nil
	}
	if err := triage.WriteDisks(a.ctx, scenario, r, o.disks); err != nil {
		o.disks = ""
		return fmt.Errorf("--disks: %w", err)
	}
	return nil
}

func (a *app) writePage(w io.Writer, scenario *runner.Scenario, r *runner.Result) error {
	shown := triage.Page(scenario, r, a.neighborsOf(r)...)
	shown.Sections = maelstrom.Sections(r)
	return shown.Write(a.ctx, w)
}

// writeOutput writes the file that a flag names, if it does. After an error it clears
// the path.
func writeOutput(flag string, path *string, write func(io.Writer) error) error {
	if *path == "" {
		return nil
	}
	if err := atomicfile.Write(*path, write); err != nil {
		*path = ""
		return fmt.Errorf("%s: %w", flag, err)
	}
	return nil
}

// lines returns where the files are.
func (o *outputs) lines() []string {
	return printer.Files{Trace: o.trace, Page: o.html, Report: o.report, Test: o.test, Disks: o.disks}.Lines()
}
