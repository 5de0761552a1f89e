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
	"seedbed.example/internal/gotest/testrun"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

// testObject is a replay with go test as JSON.
type testObject struct {
	Test    string           `json:"test"`
	Dir     string           `json:"dir"`
	Verdict checkers.Verdict `json:"verdict"`
	Output  string           `json:"output"`
	Error   string           `json:"error,omitempty"` // files that could not be written
}

// A savedFailure is the file of a command. It belongs to a Go test, to a scenario of this program, or to both if a user
// has put it among the files of a test.
type savedFailure struct {
	repro    *store.Repro // nil if only the test can read it, as it can the input of a fuzz test
	test     *testrun.File
	scenario *runner.Scenario
	lesson   *course.Lesson // whose worlds are the test, or nil
}

func (a *app) openSaved(path string) (savedFailure, error) {
	if namesClaim(path) {
		return a.openClaim(path)
	}
	var saved savedFailure
	if file, ok := testrun.FindFile(path); ok {
		saved.test = &file
	}
	repro, err := a.openRepro(path)
	if err != nil && saved.test != nil && isRegularFile(path) {
		return saved, nil
	}
	if err != nil {
		return savedFailure{}, err
	}
	if ofLesson, ok := findLessonFailure(path, repro.Scenario); ok {
		ofLesson.repro = repro
		return ofLesson, nil
	}
	saved.repro = repro
	saved.scenario, err = runner.Find(a.scenarios, repro.Scenario)
	if saved.test != nil {
		saved.test.RestoreNames(repro.Scenario)
		return saved, nil
	}
	if err != nil && testrun.OfTest(repro.Scenario) {
		saved.test = new(testrun.File)
		*saved.test, err = testrun.LocateTest(a.ctx, path, repro.Scenario)
		saved.test.Request.Command = self() + " replay " + quote(path)
	}
	if err != nil {
		return savedFailure{}, fmt.Errorf("%s: %w", textfile.Name(path), err)
	}
	return saved, nil
}

// replayTest runs a test's file with go test, and passes its output on.
func (a *app) replayTest(saved savedFailure, outputs outputs) error {
	if outputs.test != "" {
		return errors.New("--test: this is the file of a Go test: leave out the flag, and use the line \"As a test\" of the report")
	}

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
	if saved.repro != nil && !isRegularFile(file.Path) { // the test could not read it again
		file.Request.File = filepath.Join(scratch, filepath.Base(file.Path))
		file.Request.Temporary = true
		if err := saved.repro.SaveAs(file.Request.File); err != nil {
			return err
		}
	}

	file.Request.View = viewAdvice(file)
	if saved.lesson != nil {
		if err := a.addWorlds(saved.lesson, &file, scratch); err != nil {
			return err
		}
	}

	verdict, output, err := a.runTest(file, outputs, !a.json() && saved.lesson == nil)
	if saved.lesson != nil && !a.json() {
		a.printLessonReplay(file, output, verdict == checkers.Violated)
	}
	if err != nil {
		return err
	}
	unwritten := errors.Join(
		writeOutput("--html", &outputs.html, copyFromTest(file.Request.Page)),
		writeOutput("--postmortem", &outputs.report, copyFromTest(file.Request.PostMortem)),
	)
	if file.Request.Shrink && verdict == checkers.Holds {
		unwritten = fmt.Errorf("%s: %w: the run holds", file.Path, shrinker.ErrNothing)
	}
	a.exitWith(verdict)
	if a.json() {
		a.print(testObject{Test: file.Test, Dir: file.Dir, Verdict: verdict, Output: output, Error: errorText(unwritten)})
		return unwritten
	}
	outputs.trace, outputs.disks = "", "" // the test writes them only for a failure, and says where the disks are
	a.printer().Block(outputs.lines())
	return unwritten
}

// viewAdvice says how to get the page of the run that a test reports for a file.
func viewAdvice(file testrun.File) string {
	if file.Request.Shrink || file.Request.Temporary {
		return self() + " view FILE, with the saved file"
	}
	return self() + " view " + quote(file.Path)
}

// runTest returns the verdict of a file and the output of go test, which it may also pass on. The test itself writes the
// trace and the disks.
func (a *app) runTest(file testrun.File, o outputs, passOn bool) (checkers.Verdict, string, error) {
	test := file.Command(a.ctx)
	for variable, path := range map[string]string{"SEEDBED_TRACE": o.trace, "SEEDBED_DISKS": o.disks} {
		if path == "" {
			continue
		}
		absolute, err := filepath.Abs(path)
		if err != nil {
			return checkers.Unknown, "", err
		}
		test.Env = append(test.Environ(), variable+"="+absolute)
	}
	if o.grep != "" {
		test.Env = append(test.Environ(), "SEEDBED_GREP="+o.grep)
	}
	_, stop := source.ShowProgress(a.ctx, a.newLog(), "building and running the test")
	defer stop()
	var output bytes.Buffer
	test.Stdout, test.Stderr = &output, &output
	if passOn {
		// Once the test prints, that shows its progress.
		test.Stdout, test.Stderr = io.MultiWriter(onWrite(stop), a.rawOut, &output), a.rawErr
	}
	verdict, err := file.Run(test, &output)
	return verdict, output.String(), err
}

// An onWrite is a function that is called for each write. It discards the data.
type onWrite func()

func (f onWrite) Write(p []byte) (int, error) {
	f()
	return len(p), nil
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
