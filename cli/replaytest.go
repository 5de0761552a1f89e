package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/internal/search/testrun"
	"seedbed.example/scenarios"
)

// testObject is a replay with go test as JSON.
type testObject struct {
	Test    string           `json:"test"`
	Dir     string           `json:"dir"`
	Verdict checkers.Verdict `json:"verdict"`
	Output  string           `json:"output"`
	Error   string           `json:"error,omitempty"` // files that could not be written
}

// A savedFailure is the file of a command. It belongs either to a Go test, or to a scenario of this program.
type savedFailure struct {
	test *testrun.File // nil for a scenario

	repro    *store.Repro // nil if a test's file lies where the test finds it by itself
	scenario *scenarios.Scenario
}

func (a *app) openSaved(path string) (savedFailure, error) {
	if file, ok := testrun.FindFile(path); ok {
		_, err := os.Stat(path)
		return savedFailure{test: &file}, err
	}
	repro, err := a.openRepro(path)
	if err != nil {
		return savedFailure{}, err
	}
	saved := savedFailure{repro: repro}
	saved.scenario, err = scenarios.Find(a.scenarios, repro.Scenario)
	if err != nil && testrun.OfTest(repro.Scenario) {
		saved.test = new(testrun.File)
		*saved.test, err = testrun.LocateTest(a.ctx, path, repro.Scenario)
	}
	if err != nil {
		return savedFailure{}, fmt.Errorf("%s: %w", textfile.Name(path), err)
	}
	return saved, nil
}

// replayTest runs a test's file with go test, and passes its output on.
func (a *app) replayTest(saved savedFailure, outputs outputs) error {
	// The test writes its files here, so that an old file of the same name is never taken for its work.
	scratch, err := os.MkdirTemp("", "seedbed-replay-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	file := *saved.test
	if outputs.html != "" {
		file.Request.Page = filepath.Join(scratch, "page")
	}
	if outputs.report != "" {
		file.Request.PostMortem = filepath.Join(scratch, "post-mortem")
	}
	if saved.repro != nil && !isRegularFile(file.Path) { // a pipe, which can't be read again
		file.Request.File = filepath.Join(scratch, filepath.Base(file.Path))
		if err := saved.repro.SaveAs(file.Request.File); err != nil {
			return err
		}
	}

	verdict, output, err := a.runTest(file, outputs.trace)
	if err != nil {
		return err
	}
	unwritten := errors.Join(
		writeOutput("--html", &outputs.html, copyFromTest(file.Request.Page)),
		writeOutput("--postmortem", &outputs.report, copyFromTest(file.Request.PostMortem)),
	)
	a.exitWith(verdict)
	if a.json() {
		a.print(testObject{Test: file.Test, Dir: file.Dir, Verdict: verdict, Output: output, Error: errorText(unwritten)})
		return unwritten
	}
	outputs.trace = "" // the test writes it only for a failure
	a.printBlock(outputs.lines())
	return unwritten
}

// runTest returns the verdict of a file and the output of go test. Trace is the file for that, or "".
func (a *app) runTest(file testrun.File, trace string) (checkers.Verdict, string, error) {
	test := file.Command(a.ctx)
	if trace != "" {
		absolute, err := filepath.Abs(trace)
		if err != nil {
			return checkers.Unknown, "", err
		}
		test.Env = append(test.Environ(), "SEEDBED_TRACE="+absolute)
	}
	var output bytes.Buffer
	test.Stdout, test.Stderr = &output, &output
	if !a.json() {
		test.Stdout, test.Stderr = io.MultiWriter(a.rawOut, &output), a.rawErr
	}
	verdict, err := file.Run(test, &output)
	return verdict, output.String(), err
}

// copyFromTest returns a function that copies a file which the test was asked to write.
func copyFromTest(path string) func(io.Writer) error {
	return func(w io.Writer) error {
		content, err := os.ReadFile(path)
		if errors.Is(err, os.ErrNotExist) {
			return errors.New("the test has written none: its output says why, " +
				"unless its module requires an older Seedbed than this command is")
		}
		if err != nil {
			return err
		}
		_, err = w.Write(content)
		return err
	}
}
