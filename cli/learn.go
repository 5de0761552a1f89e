package cli

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

func (a *app) learnCommand() *cobra.Command {
	var from uint64
	checkLesson := func(c *cobra.Command, l course.Lesson, dir string) error { return a.checkLesson(c, l, dir, from) }
	c := &cobra.Command{
		Use:   "learn",
		Short: "learn distributed systems by repairing them",
		Long: `Learn lists the lessons. Each begins with a claim that sounds right and code that
believes it. "learn start" writes the code into the directory lessons, "learn check"
tries it in worlds that get worse and worse, and shows the smallest run that fails.
A lesson is "finished" if its last check has passed, and "changed" if the code is
another one since.

After the lessons come the challenges of Fly.io's Gossip Glomers, with names such as
c1 and c3b. Their check is "maelstrom test" with the published flags, and then with
the race detector. They can also be solved in Python, JavaScript, Rust, C or C++.
Each check makes a fixed number of runs, however long that takes.

It needs Go, and works in any directory. Outside a module that has Seedbed, the
directory lessons becomes a module that requires the version of this command. Inside
a lesson's directory, a command without a name is for that lesson. The first check
compiles for a few minutes, unless "learn prepare" has done that.`,
		Example: `  seedbed learn
  seedbed learn start 1
  seedbed learn check
  seedbed learn hint`,
		Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			a.listCourse(findLessons())
			return nil
		},
	}
	for _, sub := range []struct {
		name, short string
		run         func(c *cobra.Command, l course.Lesson, dir string) error
	}{
		{"start", "write the text and the code of a lesson", a.startLesson},
		{"check", "try your code in all worlds of the lesson", checkLesson},
		{"hint", "print one more hint", a.hintLesson},
		{"solution", "write a solution beside your code", a.solveLesson},
	} {
		command := &cobra.Command{
			Use: sub.name + " [LESSON]", Short: sub.short, Args: cobra.MaximumNArgs(1),
			RunE: func(c *cobra.Command, args []string) error {
				if err := checkFirstSeed(from); err != nil {
					return err
				}
				lessons := findLessons()
				name, err := exerciseName(lessons, args, sub.name == "start")
				if err != nil {
					return err
				}
				if challenge, ok := course.FindChallenge(name); ok {
					return a.learnChallenge(c, challenge, lessons.of(challenge.Name()), from)
				}
				l, ok := course.Find(name)
				if !ok {
					return fmt.Errorf("there is no lesson %q: want 1 to %d or a challenge such as c1, see: %s learn",
						name, len(course.Lessons()), self())
				}
				dir := lessons.of(l.ID)
				if _, err := os.Stat(dir); err != nil && sub.name != "start" {
					return fmt.Errorf("%s is not started: %s learn start %s", dir, self(), l.ID)
				}
				if err := course.CheckVersion(dir); err != nil {
					return err
				}
				return sub.run(c, l, dir)
			},
		}
		if sub.name == "check" {
			command.Flags().Var((*wholeNumber)(&from), "from", "start with seed `N`, such as that of your teacher")
		}
		c.AddCommand(command)
	}
	c.AddCommand(a.prepareCommand(), a.archiveCommand(), a.gradeCommand())
	return c
}

// exerciseName returns the name of the lesson or challenge that a command is for. Without an argument, only the first
// lesson can be started.
func exerciseName(lessons lessonsDir, args []string, starts bool) (string, error) {
	if len(args) == 1 {
		return args[0], nil
	}
	implied := lessons.implied()
	switch {
	case starts && implied == "":
		return course.Lessons()[0].ID, nil
	case starts || implied == "":
		return "", fmt.Errorf("which lesson? For example: %s learn start 1", self())
	}
	return implied, nil
}

// lessonsModule returns where the code in the directory of a lesson or challenge is built.
func (a *app) lessonsModule(ctx context.Context, dir string) (source.Place, error) {
	const doing = "finding the modules of the lessons"
	lessons := filepath.Dir(dir)
	_, stop := a.showWork(ctx, doing)
	defer func() { stop() }()
	return source.ForLessons(ctx, lessons, func(s source.Source) {
		stop()
		fmt.Fprintf(a.err, "making %s a module that requires %v...\n", lessons, s)
		_, stop = a.showWork(ctx, doing)
	})
}

func (a *app) startLesson(c *cobra.Command, l course.Lesson, dir string) error {
	if _, err := a.lessonsModule(c.Context(), dir); err != nil {
		return err
	}
	if err := l.Start(dir, self()); err != nil {
		return err
	}
	help := exerciseHelpObject{exerciseObject: newLessonObject(l, dir)}
	a.printExerciseHelp(help, "Read %s, then: %s learn check\n", filepath.Join(dir, "README.md"), self())
	return nil
}

func (a *app) solveLesson(_ *cobra.Command, l course.Lesson, dir string) error {
	help := exerciseHelpObject{exerciseObject: newLessonObject(l, dir), Solution: filepath.Join(dir, "solution")}
	if err := l.Solve(help.Solution); err != nil {
		return err
	}
	a.printExerciseHelp(help, "A solution is in %s.\n", help.Solution)
	return nil
}

// hintLesson prints the next hint. How many there were is in a file.
func (a *app) hintLesson(_ *cobra.Command, l course.Lesson, dir string) error {
	file, hints, given := filepath.Join(dir, ".hints"), l.Hints(), 0
	if text, err := os.ReadFile(file); err == nil {
		given = len(text)
	}
	given = min(given+1, len(hints))
	help := exerciseHelpObject{
		exerciseObject: newLessonObject(l, dir), Hint: hints[given-1], HintNumber: given, Hints: len(hints),
	}
	a.printExerciseHelp(help, "Hint %d of %d:\n\n%s\n", given, len(hints), hints[given-1])
	return os.WriteFile(file, bytes.Repeat([]byte("."), given), 0o666)
}

// checkLesson runs the worlds of the lesson with the learner's code, until one fails.
func (a *app) checkLesson(c *cobra.Command, l course.Lesson, dir string, from uint64) error {
	place, err := a.lessonsModule(c.Context(), dir)
	if err != nil {
		return err
	}
	ctx, stop := a.showWork(c.Context(), "checking "+l.ID)
	outcome, err := l.Check(ctx, place, dir, from)
	stop()
	if err != nil {
		return err
	}
	a.exitWith(outcome.Verdict)
	if a.json() {
		a.printExerciseCheck(exerciseCheckObject{
			exerciseObject: newLessonObject(l, dir), Verdict: outcome.Verdict, From: from, Held: outcome.Held,
			Runs: outcome.Runs, Failed: outcome.Failed, Summary: outcome.Report, Report: outcome.Report,
			Repro: outcome.Repro,
		})
		return nil
	}
	fmt.Fprintf(a.out, "%s (%s)\n\n", l.Title(), dir)
	for _, line := range outcome.Summary() {
		fmt.Fprintln(a.out, line)
	}
	switch outcome.Verdict {
	case checkers.Unknown:
		fmt.Fprintln(a.out, "unknown:", outcome.Report)
	case checkers.Violated:
		fmt.Fprintf(a.out, "\n%s\n", outcome.Report)
		if outcome.Repro != "" {
			a.printWhatIf(outcome.Repro)
		}
	default:
		fmt.Fprintf(a.out, "\n%s were made. All worlds hold. Well done.\n", runs(outcome.Runs))
		fmt.Fprintf(a.out, "\nWhat to remember:\n\n%s\n", l.Remember())
		all := course.Lessons()
		if next := slices.Index(all, l) + 1; next < len(all) {
			fmt.Fprintf(a.out, "Next: %s learn start %d\n", self(), next+1)
		} else {
			fmt.Fprintf(a.out, "Next: %s learn start %s\n", self(), course.Challenges()[0].Name())
		}
	}
	return nil
}

// listCourse prints the lessons and challenges with the learner's progress, and what to do next.
func (a *app) listCourse(dir lessonsDir) {
	if a.json() {
		a.printCourseObject(dir)
		return
	}
	next, finished, begun := "", 0, false
	row := func(name, title, dir, about string) {
		progress := course.ProgressIn(dir)
		fmt.Fprintln(a.out, strings.TrimRight(fmt.Sprintf("%s  %-34s %-8s  %s", name, title, progress, about), " "))
		begun = begun || progress != course.NotStarted
		switch {
		case progress == course.Finished:
			finished++
		case next != "":
		case progress == course.NotStarted:
			next = "start " + strings.TrimSpace(name)
		default:
			next = "check " + strings.TrimSpace(name)
		}
	}
	lessons := course.Lessons()
	for i, l := range lessons {
		row(fmt.Sprintf("%2d", i+1), l.Title(), dir.of(l.ID), l.Claim())
	}
	fmt.Fprint(a.out, "\nThe challenges of Gossip Glomers:\n\n")
	for _, c := range course.Challenges() {
		row(fmt.Sprintf("%-3s", c.Name()), c.Title, dir.of(c.Name()), "")
	}
	switch {
	case !begun:
		fmt.Fprintf(a.out, "\nTo begin: %s learn start 1\n", self())
	case next == "":
		fmt.Fprintln(a.out, "\nAll are finished.")
	default:
		fmt.Fprintf(a.out, "\nFinished: %d of %d. Next: %s learn %s\n", finished, len(exerciseDirs()), self(), next)
	}
}
