package grading

import (
	"context"
	"errors"
	"fmt"
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

// ownExercise is a teacher's package. Its tests stay, and a submission replaces its other Go files.
type ownExercise struct {
	*build.Package
	handout course.Handout
}

// givenLine marks a teacher's file as one that students get and need not change. Any other may have the solution, and must
// not complete a submission.
const givenLine = "//seedbed:given"

var isGiven = regexp.MustCompile(`(?m)^\x{feff}?// ?seedbed:given(\s|$)`)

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
	e := ownExercise{Package: p}
	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return nil, err
		}
		e.handout = append(e.handout, course.File{Name: name, Text: string(text), Given: isGiven.Match(text)})
	}
	// What is wrong with the teacher's module must not become the result of each student.
	_, err = source.Place{Dir: absolute}.Go().Output(ctx, "list", "-test", "-deps", ".")
	return e, err
}

func (e ownExercise) name() string { return e.Name }

func (e ownExercise) goPackage() string { return e.Name }

func (e ownExercise) isCode(files fs.FS, file string) bool { return isCodeOf(e.Name, files, file) }

func (ownExercise) limits() limits { return submissionLimits }

func (e ownExercise) check(ctx context.Context, c code, dir string, from uint64) (Row, error) {
	target := filepath.Join(dir, e.Name)
	if err := e.copy(c, target); err != nil {
		return Row{}, err
	}
	changed, err := e.handout.Complete(target)
	if err != nil {
		return Row{}, err
	}
	overlay := filepath.Join(dir, "overlay.json")
	if err := e.writeOverlay(overlay, target); err != nil {
		return Row{}, err
	}
	run, err := runTests(ctx, source.Place{Dir: e.Dir}, target, from, "-overlay", overlay)
	if err != nil {
		const want = "want it handed in or, if students need not change it, the line " + givenLine + " in yours"
		return Row{}, explainLeftOut(err, e.handout, target, want)
	}
	if !run.Failed {
		if !strings.Contains(run.output, "--- PASS: ") || !strings.Contains(run.output, "\nPASS\n") {
			return Row{Result: Unknown, Detail: "the process has ended without running all tests", text: run.output}, nil
		}
		if len(changed) > 0 {
			detail := "all tests pass, but with changes to " + strings.Join(changed, ", ")
			return Row{Result: Review, Detail: detail, text: run.output}, nil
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

// copy copies the student's code and the teacher's testdata to a directory.
func (e ownExercise) copy(c code, target string) error {
	if err := copyTree(c.files, c.dir, target, e.isOfStudent, module.Translate); err != nil {
		return err
	}
	// A file with the name of a given one counts as the student's version of it, but the student has not chosen this name.
	const name = singleName + ".go"
	if c.single && slices.ContainsFunc(e.handout, func(f course.File) bool { return f.Given && f.Name == name }) {
		if err := os.Rename(filepath.Join(target, name), filepath.Join(target, "submission.go")); err != nil {
			return err
		}
	}
	ofTeacher := func(name string) bool { return strings.HasPrefix(name, "testdata/") }
	return copyTree(newTree(directory(e.Dir), noLimits), ".", target, ofTeacher, module.Translate)
}

// isOfStudent reports whether a file is code of the package, or of one below it that the student has added. The teacher's
// packages may judge the solution, so they stay.
func (e ownExercise) isOfStudent(name string) bool {
	top, _, below := strings.Cut(name, "/")
	if !below || !isGoCode(name) {
		return isGoCode(name)
	}
	_, err := os.Lstat(filepath.Join(e.Dir, top))
	return errors.Is(err, fs.ErrNotExist) && top != "testdata" && !inLibrary(name)
}

// writeOverlay writes a file for the flag -overlay that replaces the code of the package by that in a directory.
func (e ownExercise) writeOverlay(file, student string) error {
	replace := make(map[string]string)
	for _, name := range slices.Concat(e.GoFiles, e.CgoFiles) {
		replace[filepath.Join(e.Dir, name)] = "" // it may be the teacher's solution
	}
	err := fs.WalkDir(os.DirFS(student), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && e.isOfStudent(name) {
			replace[filepath.Join(e.Dir, name)] = filepath.Join(student, name)
		}
		return err
	})
	if err != nil {
		return err
	}
	return jsonfile.Write(file, map[string]any{"Replace": replace})
}
