package grading

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/teach/source"
)

// ownExercise is a teacher's package. Its tests stay, and a submission replaces its other Go files.
type ownExercise struct{ *build.Package }

// Own returns the exercise that is the package in a directory.
func Own(ctx context.Context, dir string) (Exercise, error) {
	absolute, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	p, err := build.ImportDir(absolute, 0)
	if err != nil {
		return nil, fmt.Errorf("%w: want the directory of a package with tests", err)
	}
	if len(p.TestGoFiles)+len(p.XTestGoFiles) == 0 {
		return nil, fmt.Errorf("%s has no tests: want the directory of a package with tests", dir)
	}
	// What is wrong with the teacher's module must not become the result of each student.
	_, err = source.Place{Dir: absolute}.Go(ctx, "list", "-test", "-deps", ".")
	return ownExercise{p}, err
}

func (e ownExercise) name() string { return e.Name }

func (e ownExercise) isCode(files fs.FS, file string) bool { return isCodeOf(e.Name, files, file) }

func (e ownExercise) check(ctx context.Context, c code, dir string, from uint64) (Row, error) {
	target := filepath.Join(dir, e.Name)
	ofStudent := func(name string) bool { return isGoCode(name) && path.Dir(name) == "." }
	ofTeacher := func(name string) bool { return strings.HasPrefix(name, "testdata/") }
	overlay := filepath.Join(dir, "overlay.json")
	err := errors.Join(
		copyTree(c.files, c.dir, target, ofStudent, module.Translate),
		copyTree(os.DirFS(e.Dir), ".", target, ofTeacher, module.Translate),
		e.writeOverlay(overlay, target))
	if err != nil {
		return Row{}, err
	}
	run, err := runTests(ctx, source.Place{Dir: e.Dir}, target, from, "-overlay", overlay)
	if err != nil {
		return Row{}, err
	}
	if !run.Failed {
		if !strings.Contains(run.output, "--- PASS: ") || !strings.Contains(run.output, "\nPASS\n") {
			return Row{Result: Unknown, Detail: "the process has ended without running all tests", text: run.output}, nil
		}
		row := Row{Result: Pass, text: run.output}
		if run.Verdict == "" {
			row.Detail = "in one plain run: no test uses package simtest, so no seeds were searched"
		}
		return row, nil
	}
	failed := lastMatch(testFails, run.output)
	if failed == "" { // the process has crashed
		failed = lastMatch(testBegins, run.output)
	}
	// As in a lesson, a solution that leaves the tests nothing to check is wrong.
	verdict := checkers.Violated
	if run.Verdict == checkers.Unknown && run.Reason != "" && run.Reason != reason.Untested {
		verdict = checkers.Unknown
	}
	row := run.failure(verdict, failed, lastMatch(loggedLine, run.output))
	row.text = run.output
	return row, nil
}

// writeOverlay writes a file for the flag -overlay that replaces the code of the package by that in a directory.
func (e ownExercise) writeOverlay(file, student string) error {
	replace := make(map[string]string)
	for _, name := range append(e.GoFiles, e.CgoFiles...) {
		replace[filepath.Join(e.Dir, name)] = "" // it may be the teacher's solution
	}
	entries, err := os.ReadDir(student)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if isGoCode(entry.Name()) {
			replace[filepath.Join(e.Dir, entry.Name())] = filepath.Join(student, entry.Name())
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o666)
}
