// Package testwriter writes a failure of nodes as a Go test, whose script has the steps of the failure.
//
// A list of steps knows each message by its cause, and keeps all times and random numbers. A script knows a message by what
// it is, and should state little else. So the writer plays the list through the methods of a script, notes each call as a line
// of Go, and then finds out by experiment which details the failure can do without, and in which stretches the nodes can run by
// themselves.
package testwriter

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
)

// A Request says what is written, and where.
type Request struct {
	Scenario  *runner.Scenario
	Failure   *runner.Result // a recorded run
	Neighbors []explain.Neighbor

	Path       string // of the new file
	ImportPath string // of the package in its directory, or "" if that is not known

	// These say where the world comes from. Without a Test, it is a bundled scenario.
	Test  string // the full name of the test that has failed
	Call  int    // how many calls of simtest.Run that test has made before
	World any    // the function that it has passed to Run

	// These come from the options of that test, which the search near the new one has to respect.
	Stated  map[string]string // its parameters
	Ignores bool              // it has known failures
}

// Write creates the file, and returns the name of its test. It never replaces a file.
func Write(ctx context.Context, r Request) (test string, err error) {
	switch {
	case !strings.HasSuffix(r.Path, "_test.go"):
		return "", fmt.Errorf("%s: want the name of a new file that ends in _test.go", r.Path)
	case hasSecret(r.Test):
		return "", errors.New("the name of the test has a secret, which the new file would have to state: rename the test")
	}
	if err := Check(r.Failure); err != nil {
		return "", err
	}
	pkg, err := readPackage(filepath.Dir(r.Path), r.Test)
	if err != nil {
		return "", err
	}
	w := &writer{Request: r, ctx: ctx, pkg: pkg}
	w.outline = newOutline(r.Failure, r.Neighbors, explain.Run(r.Failure, r.Neighbors...))
	draft, err := w.bestDraft()
	if err != nil {
		return "", err
	}
	test, source, err := w.format(draft)
	if err != nil {
		return "", err
	}

	file, err := os.OpenFile(r.Path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return "", fmt.Errorf("%w: want the name of a new file", err)
	}
	_, err = file.Write(source)
	return test, errors.Join(err, file.Close())
}

// Check returns an error that says what to do, unless a run is a failure with the short list of steps that a test is made of.
func Check(failure *runner.Result) error {
	list := failure.Listed().Config.Steps
	switch {
	case failure.Verdict != checkers.Violated:
		return errors.New("this run does not fail, so there is nothing to write")
	case failure.Inventory().Machines:
		return errors.New("only a failure of nodes can be written as a test: keep the repro file of one with machines or programs")
	case list == nil && failure.Unlisted() != "":
		return fmt.Errorf("no test is written: this failure has no list of steps for a script, because %s. %s", failure.Unlisted(), keepTheFile)
	case list == nil && failure.General(): // it may come from a seed, and have no file
		return errors.New("no test is written: this failure has no list of steps for a script. " +
			`Let "seedbed hunt" or "seedbed shrink" shrink it, and use the line "As a test" of that report`)
	case list == nil:
		return errors.New("no test is written: this failure has no list of steps for a script. " + shrinkTheFile +
			`. If the report on that file has no line "As a test", no script can express the failure. ` + keepTheFile)
	case list.Unfinished:
		return errors.New("no test is written: the shrinking of this failure was cut short, so its script would have needless lines. " +
			shrinkTheFile)
	}
	return nil
}

const (
	shrinkTheFile = `Run "seedbed shrink" on its repro file, and write the test from the new file`
	keepTheFile   = "Keep the repro file as the regression test"
)

type writer struct {
	Request
	ctx     context.Context
	pkg     *goPackage
	outline *outline
	events  int // that are left of the budget for the current experiments
}
