package cli

import (
	"bytes"
	"cmp"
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

// lessonsDir is where learners have their code.
const lessonsDir = "lessons"

func (a *app) learnCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "learn",
		Short: "learn distributed systems by repairing them",
		Long: `Learn lists the lessons. Each begins with a claim that sounds right and code that
believes it. "learn start" writes the code into the directory lessons, "learn check"
tries it in worlds that get worse and worse, and shows the smallest run that fails.
A lesson is "finished" if its last check has passed, and "changed" if the code is
another one since.

After the lessons come the challenges of Fly.io's Gossip Glomers, with names such as
c1 and c3b. Their check is "maelstrom test" with the published flags.

It needs Go, and works in any directory. Outside a module that has Seedbed, the
directory lessons becomes a module that requires the version of this command.`,
		Example: `  seedbed learn
  seedbed learn start 1
  seedbed learn check
  seedbed learn hint`,
		Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			a.listCourse()
			return nil
		},
	}
	for _, sub := range []struct {
		name, short string
		run         func(c *cobra.Command, l course.Lesson, dir string) error
	}{
		{"start", "write the text and the code of a lesson", a.startLesson},
		{"check", "try your code in all worlds of the lesson", a.checkLesson},
		{"hint", "print one more hint", a.hintLesson},
		{"solution", "write a solution beside your code", a.solveLesson},
	} {
		c.AddCommand(&cobra.Command{
			Use: sub.name + " [LESSON]", Short: sub.short, Args: cobra.MaximumNArgs(1),
			RunE: func(c *cobra.Command, args []string) error {
				if challenge, ok := challenge(args, sub.name == "start"); ok {
					return a.learnChallenge(c, challenge)
				}
				l, err := lesson(args, sub.name == "start")
				if err != nil {
					return err
				}
				dir := filepath.Join(lessonsDir, l.ID)
				if _, err := os.Stat(dir); err != nil && sub.name != "start" {
					return cmp.Or(insideLessons(), fmt.Errorf("%s is not started: %s learn start %s", dir, self(), l.ID))
				}
				if err := course.CheckVersion(dir); err != nil {
					return err
				}
				return sub.run(c, l, dir)
			},
		})
	}
	c.AddCommand(a.archiveCommand())
	return c
}

// lesson returns the lesson that is named, or else the one that was worked on last.
func lesson(args []string, begins bool) (course.Lesson, error) {
	if len(args) == 1 {
		l, ok := course.Find(args[0])
		if !ok {
			return l, fmt.Errorf("there is no lesson %q: want 1 to %d or a challenge such as c1, see: %s learn",
				args[0], len(course.Lessons()), self())
		}
		return l, nil
	}
	name, changed := lastWorkedOn()
	latest, _ := course.Find(name)
	switch {
	case begins && changed == 0:
		return course.Lessons()[0], nil
	case begins || changed == 0:
		return latest, cmp.Or(insideLessons(), fmt.Errorf("which lesson? For example: %s learn start 1", self()))
	}
	return latest, nil
}

// exerciseDirs returns the names of the directories of all lessons and challenges.
func exerciseDirs() (names []string) {
	for _, l := range course.Lessons() {
		names = append(names, l.ID)
	}
	for _, c := range course.Challenges() {
		names = append(names, c.Name())
	}
	return names
}

// lastWorkedOn returns the lesson or challenge in which a file has changed last, and when; 0 if none is started.
func lastWorkedOn() (name string, changed int64) {
	for _, dir := range exerciseDirs() {
		files, _ := filepath.Glob(filepath.Join(lessonsDir, dir, "*"))
		for _, file := range files {
			if info, err := os.Stat(file); err == nil && info.ModTime().UnixNano() > changed {
				name, changed = dir, info.ModTime().UnixNano()
			}
		}
	}
	return name, changed
}

// insideLessons returns an error if the current directory is that of the started lessons, or of one of them.
func insideLessons() error {
	here, _ := os.Getwd()
	for _, dir := range []string{here, filepath.Dir(here)} {
		started := func(name string) bool {
			_, err := os.Stat(filepath.Join(dir, name))
			return err == nil
		}
		if filepath.Base(dir) == lessonsDir && slices.ContainsFunc(exerciseDirs(), started) {
			return fmt.Errorf("run this in the directory that contains %s: cd %s", lessonsDir, quote(filepath.Dir(dir)))
		}
	}
	return nil
}

// lessonsModule returns where the code of lessons is built.
func (a *app) lessonsModule(c *cobra.Command) (source.Place, error) {
	return source.ForLessons(c.Context(), lessonsDir, func(s source.Source) {
		fmt.Fprintf(a.err, "making %s a module that requires %v...\n", lessonsDir, s)
	})
}

func (a *app) startLesson(c *cobra.Command, l course.Lesson, dir string) error {
	if _, err := a.lessonsModule(c); err != nil {
		return err
	}
	if err := l.Start(dir, self()); err != nil {
		return err
	}
	fmt.Fprintf(a.out, "Read %s, then: %s learn check\n", filepath.Join(dir, "README.md"), self())
	return nil
}

func (a *app) solveLesson(_ *cobra.Command, l course.Lesson, dir string) error {
	dir = filepath.Join(dir, "solution")
	if err := l.Solve(dir); err != nil {
		return err
	}
	fmt.Fprintf(a.out, "A solution is in %s.\n", dir)
	return nil
}

// hintLesson prints the next hint. How many there were is in a file.
func (a *app) hintLesson(_ *cobra.Command, l course.Lesson, dir string) error {
	file, hints, given := filepath.Join(dir, ".hints"), l.Hints(), 0
	if text, err := os.ReadFile(file); err == nil {
		given = len(text)
	}
	given = min(given+1, len(hints))
	fmt.Fprintf(a.out, "Hint %d of %d:\n\n%s\n", given, len(hints), hints[given-1])
	return os.WriteFile(file, bytes.Repeat([]byte("."), given), 0o666)
}

// checkLesson runs the worlds of the lesson with the learner's code, until one fails.
func (a *app) checkLesson(c *cobra.Command, l course.Lesson, dir string) error {
	place, err := a.lessonsModule(c)
	if err != nil {
		return err
	}
	outcome, err := l.Check(c.Context(), place, dir)
	if err != nil {
		return err
	}
	a.exitWith(outcome.Verdict)
	fmt.Fprintf(a.out, "%s (%s)\n\n", l.Title(), dir)
	for _, world := range outcome.Held {
		fmt.Fprintln(a.out, "holds:", world)
	}
	switch outcome.Verdict {
	case checkers.Unknown:
		fmt.Fprintln(a.out, "unknown:", outcome.Report)
	case checkers.Violated:
		fmt.Fprintf(a.out, "FAILS: %s\n\n%s\n", outcome.Failed, outcome.Report)
	default:
		fmt.Fprintf(a.out, "\nAll worlds hold. Well done.\n\nWhat to remember:\n\n%s\n", l.Remember())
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
func (a *app) listCourse() {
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
		row(fmt.Sprintf("%2d", i+1), l.Title(), filepath.Join(lessonsDir, l.ID), l.Claim())
	}
	fmt.Fprint(a.out, "\nThe challenges of Gossip Glomers:\n\n")
	for _, c := range course.Challenges() {
		row(fmt.Sprintf("%-3s", c.Name()), c.Title, filepath.Join(lessonsDir, c.Name()), "")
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
