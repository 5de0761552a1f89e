package cli

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/course"
)

// challenge returns the challenge that is named or, without a name, was worked on after all lessons.
func challenge(args []string, begins bool) (course.Challenge, bool) {
	if len(args) == 1 {
		return course.FindChallenge(args[0])
	}
	name, _ := lastWorkedOn()
	c, ok := course.FindChallenge(name)
	return c, ok && !begins
}

// learnChallenge carries out a subcommand of learn for a challenge.
func (a *app) learnChallenge(command *cobra.Command, c course.Challenge) error {
	dir := filepath.Join(lessonsDir, c.Name())
	if command.Name() == "hint" || command.Name() == "solution" {
		return fmt.Errorf("only lessons have a %s, and %s is a challenge: its task is in %s",
			command.Name(), c.Name(), filepath.Join(dir, "README.md"))
	}
	if _, err := os.Stat(dir); err != nil && command.Name() != "start" {
		return cmp.Or(insideLessons(), fmt.Errorf("%s is not started: %s learn start %s", dir, self(), c.Name()))
	}
	if err := course.CheckVersion(dir); err != nil {
		return err
	}
	if _, err := a.lessonsModule(command); err != nil {
		return err
	}
	if command.Name() == "start" {
		return a.startChallenge(c, dir)
	}
	fmt.Fprintf(a.out, "Challenge %s: %s (%s)\n\n", c.ID, c.Title, dir)
	verdict, err := c.Check(dir, func() (checkers.Verdict, error) {
		return a.testChallenge(command.Context(), c.Challenge, dir, filepath.Join(dir, "repros"))
	})
	if err != nil || verdict != checkers.Holds {
		return err
	}
	fmt.Fprintln(a.out, "\nAll runs hold. Well done.")
	all := course.Challenges()
	if next := slices.IndexFunc(all, func(other course.Challenge) bool { return other.ID == c.ID }) + 1; next < len(all) {
		fmt.Fprintf(a.out, "Next: %s learn start %s\n", self(), all[next].Name())
	}
	return nil
}

func (a *app) startChallenge(c course.Challenge, dir string) error {
	from, err := c.Start(dir, self())
	if err != nil {
		return err
	}
	if from != "" {
		fmt.Fprintf(a.out, "Your code from %s is copied to %s.\n", from, dir)
	}
	fmt.Fprintf(a.out, "Read %s, then: %s learn check\n", filepath.Join(dir, "README.md"), self())
	return nil
}
