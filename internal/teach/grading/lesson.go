package grading

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

// A Lesson is checked with its rules and its worlds.
type Lesson struct{ course.Lesson }

func (l Lesson) name() string { return l.ID }

func (l Lesson) goPackage() string { return l.ID }

func (l Lesson) isCode(files fs.FS, file string) bool { return isCodeOf(l.ID, files, file) }

// limits allows less code than usual, since the rules need its types. Those can take hundreds of times its size.
func (Lesson) limits() limits {
	l := submissionLimits
	l.code = 300e3
	return l
}

func (l Lesson) check(ctx context.Context, c code, dir string, from uint64) (Row, error) {
	place, err := source.ForLessons(ctx, filepath.Join(dir, "lessons"), func(source.Source) {})
	if err != nil {
		return Row{}, err
	}
	place.Dir = filepath.Join(place.Dir, l.ID)
	if err := c.copyTo(place.Dir, isGoCode); err != nil {
		return Row{}, err
	}
	handout := l.Handout()
	changed, err := handout.Complete(place.Dir)
	if err != nil {
		return Row{}, err
	}
	broken, notes, err := l.Inspect(place.Dir)
	if err != nil {
		return Row{}, err
	}
	if len(broken) > 0 {
		return Row{Result: Fail, Failed: course.Rules, Detail: broken[0], text: strings.Join(broken, "\n")}, nil
	}
	// The worlds stay beside the copy, so that go test repeats the failure there.
	if err := os.WriteFile(filepath.Join(place.Dir, "worlds_test.go"), []byte(l.Worlds()), 0o666); err != nil {
		return Row{}, err
	}
	run, err := runTests(ctx, place, place.Dir, from)
	if err != nil {
		return Row{}, explainLeftOut(err, handout, place.Dir, "want it handed in")
	}
	outcome := course.ReadOutcome(run.output, run.Result)
	switch {
	case outcome.Verdict != checkers.Holds:
		row := run.failure(outcome.Verdict, outcome.Failed, outcome.Report)
		row.text += "\n\n" + strings.Join(notes, "\n")
		return row, nil
	case len(changed) > 0:
		return Row{Result: Review, Detail: "all worlds hold, but with changes to " + strings.Join(changed, ", ")}, nil
	}
	return Row{Result: Pass, text: strings.Join(outcome.Summary(), "\n")}, nil
}
