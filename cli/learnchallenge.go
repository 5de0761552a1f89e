package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/course"
)

// learnChallenge carries out a subcommand of learn for a challenge.
func (a *app) learnChallenge(command *cobra.Command, c course.Challenge, dir string, from uint64) error {
	if command.Name() == "hint" || command.Name() == "solution" {
		return fmt.Errorf("only lessons have a %s, and %s is a challenge: its task is in %s",
			command.Name(), c.Name(), filepath.Join(dir, "README.md"))
	}
	if _, err := os.Stat(dir); err != nil && command.Name() != "start" {
		return fmt.Errorf("%s is not started: %s learn start %s", dir, self(), c.Name())
	}
	if err := course.CheckVersion(dir); err != nil {
		return err
	}
	if _, err := a.lessonsModule(command.Context(), dir); err != nil {
		return err
	}
	if command.Name() == "start" {
		return a.startChallenge(c, dir)
	}
	return a.checkChallenge(command.Context(), c, dir, from)
}

func (a *app) startChallenge(c course.Challenge, dir string) error {
	from, err := c.Start(dir, self())
	if err != nil {
		return err
	}
	if from != "" && !a.json() {
		fmt.Fprintf(a.out, "Your code from %s is copied to %s.\n", from, dir)
	}
	help := exerciseHelpObject{exerciseObject: newChallengeObject(c, dir), CopiedFrom: from}
	a.printExerciseHelp(help, "Read %s, then: %s learn check\n", filepath.Join(dir, "README.md"), self())
	return nil
}
