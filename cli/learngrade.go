package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/grading"
)

// gradesObject is the table of a class as JSON.
type gradesObject struct {
	Exercise string        `json:"exercise"` // as the command line has it
	From     uint64        `json:"from"`     // the first seed
	FromText string        `json:"fromText"` // `from` as a string
	Rows     []grading.Row `json:"rows"`     // one for each submission, by name
}

func (a *app) gradeCommand() *cobra.Command {
	class := grading.Class{Begin: a.showWork, Progress: func(done, all int, row grading.Row) {
		fmt.Fprintf(a.err, "%d of %d: %s: %s\n", done, all, row.Submission, row.Result)
	}}
	c := &cobra.Command{
		Use:   "grade EXERCISE SUBMISSIONS",
		Short: "check the submissions of a class, and write a table",
		Long: `Grade checks each directory, zip file or source file in the directory SUBMISSIONS.
EXERCISE is a lesson, a challenge, or the directory of a package with your own tests.
It copies the code without the student's tests and saved results, and checks it with
the original tests. It writes a table as text, CSV and JSON, and a report for each row.

If a student leaves out a file that the exercise gives as correct, that is added, and
no other file is. In your own package, mark such files with the line //seedbed:given.

This is no sandbox: the code of the students runs with your rights. Use a virtual
machine or a container that has nothing else in it.`,
		Example: `  seedbed learn grade 4 submissions --from 731000
  seedbed learn grade ./register submissions --out week3`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 2 {
				return fmt.Errorf("grade: want an exercise and a directory, as in: %s learn grade 4 submissions", self())
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			class.Submissions = args[1]
			return a.grade(c.Context(), class, args[0])
		},
	}
	f := c.Flags()
	f.Var((*wholeNumber)(&class.From), "from", "start with seed `N`, which the students don't know")
	f.StringVar(&class.Out, "out", "grades", "write the tables and reports to a new `DIRECTORY`")
	f.DurationVar(&class.Timeout, "timeout", 10*time.Minute, "give up on a submission after a real `DURATION`")
	return c
}

func (a *app) grade(ctx context.Context, class grading.Class, exercise string) (err error) {
	if class.Timeout <= 0 {
		return fmt.Errorf("--timeout %v: want a positive duration, such as 10m", class.Timeout)
	}
	if err := errors.Join(checkFirstSeed(class.From), gocmd.Need("grading")); err != nil {
		return err
	}
	class.Exercise, err = findExercise(ctx, exercise)
	if err != nil {
		return err
	}
	fmt.Fprintln(a.err, "This is no sandbox: the submissions run with your rights.")
	rows, err := class.Grade(ctx)
	if err != nil {
		return err
	}
	for _, row := range rows {
		switch row.Result {
		case grading.Fail, grading.Error, grading.Missing:
			a.code = exitViolated
		case grading.Review, grading.Unknown:
			if a.code == exitHolds {
				a.code = exitUnknown
			}
		}
	}
	object := gradesObject{exercise, class.From, exact(class.From), rows}
	text := grading.Text(rows)
	if a.json() {
		a.print(object)
	} else {
		fmt.Fprintf(a.out, "%sThe reports are in %s, with grades.txt, grades.csv and grades.json.\n", text, class.Out)
	}
	encoded, err := json.MarshalIndent(object, "", "  ")
	write := func(name, text string) error {
		return os.WriteFile(filepath.Join(class.Out, name), []byte(text), 0o666)
	}
	return errors.Join(err, write("grades.txt", text), write("grades.csv", grading.CSV(rows)),
		write("grades.json", string(encoded)+"\n"))
}

// findExercise returns the lesson or challenge with a name, or else the package in that directory.
func findExercise(ctx context.Context, name string) (grading.Exercise, error) {
	if challenge, ok := course.FindChallenge(name); ok {
		return grading.Challenge{Challenge: challenge}, nil
	}
	if lesson, ok := course.Find(name); ok {
		return grading.Lesson{Lesson: lesson}, nil
	}
	if _, err := os.Stat(name); err != nil {
		return nil, fmt.Errorf("there is no exercise %q: want a lesson from 1 to %d, a challenge such as c1, or the "+
			"directory of a package with tests", name, len(course.Lessons()))
	}
	return grading.Own(ctx, name)
}

// checkFirstSeed makes sure that enough seeds follow. Otherwise each solution would get the blame.
func checkFirstSeed(from uint64) error {
	const greatest uint64 = 1 << 63
	if from > greatest {
		return fmt.Errorf("--from %d: want at most %d", from, greatest)
	}
	return nil
}
