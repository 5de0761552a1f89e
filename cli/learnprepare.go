package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

// preparedObject is the result of "learn prepare" as JSON.
type preparedObject struct {
	Parts []preparedPart `json:"parts"` // lessons, playground, challenges and race detector
}

// A preparedPart is a part of the course that needs a build of its own.
type preparedPart struct {
	Name   string `json:"name"`             // of the part
	Ready  bool   `json:"ready"`            // whether it is built
	Reason string `json:"reason,omitempty"` // why it can't be used on this computer
}

func (a *app) prepareCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "prepare",
		Short: "download and build now what lessons and the playground need",
		Long: `Prepare downloads and compiles what "learn check", "learn grade" and "serve" need, which
takes a few minutes. Afterwards they need no network, and compile only your own code.
It starts no lesson, and changes none.

The results are in the caches of the go command, which removes compiled code that has
not been used for five days. Run it again after that, and after an upgrade of Go or
Seedbed.`,
		Example: `  seedbed learn prepare`,
		Args:    cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			parts, err := a.prepare(c.Context(), findLessons())
			if err != nil {
				return err
			}
			a.printPrepared(parts)
			return nil
		},
	}
}

// prepare builds each part of the course. Lessons and the playground work on any computer, so their failure is an error.
func (a *app) prepare(ctx context.Context, lessons lessonsDir) ([]preparedPart, error) {
	// The learner's own module decides the versions, so the code is built where theirs will be.
	place, err := a.lessonsModule(ctx, lessons.of("prepare"))
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(lessons.path, 0o777); err != nil {
		return nil, err
	}
	scratch, err := os.MkdirTemp(lessons.path, "prepare")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(scratch)
	place.Dir, err = filepath.Abs(scratch)
	if err != nil {
		return nil, err
	}

	if err := a.prepareLessons(ctx, place); err != nil {
		return nil, err
	}
	if err := a.writePlayground(ctx, filepath.Join(scratch, "playground")); err != nil {
		return nil, err
	}
	noChallenges, noDetector := a.prepareChallenges(ctx, scratch)
	parts := []preparedPart{
		newPart("lessons", nil), newPart("playground", nil),
		newPart("challenges", noChallenges), newPart("race detector", noDetector),
	}
	return parts, ctx.Err()
}

func newPart(name string, failure error) preparedPart {
	return preparedPart{Name: name, Ready: failure == nil, Reason: errorText(failure)}
}

func (a *app) prepareLessons(ctx context.Context, place source.Place) error {
	ctx, stop := a.beginStep(ctx, "building the lessons")
	defer stop()
	return course.Prepare(ctx, place)
}

// prepareChallenges builds the skeleton of a challenge in both ways in which its check does. Those builds show their own
// progress.
func (a *app) prepareChallenges(ctx context.Context, scratch string) (noChallenges, noDetector error) {
	unused := errors.New("only challenges use it")
	if runtime.GOOS != "linux" {
		return errors.New("they need Linux"), unused
	}
	challenge := course.Challenges()[0]
	t := newMaelstromTest()
	t.parameters, t.bin = parametersOf(challenge.Flags), filepath.Join(scratch, challenge.Name())
	if _, err := challenge.Start(t.bin, self()); err != nil {
		return err, unused
	}

	fmt.Fprintln(a.err, "building the challenges...")
	if _, err := a.buildMaelstrom(ctx, t); err != nil {
		return err, unused
	}
	fmt.Fprintln(a.err, "building them with the race detector...")
	t.race = true
	if _, err := a.buildMaelstrom(ctx, t); err != nil {
		return nil, fmt.Errorf("it needs a C compiler, such as gcc: %w", err)
	}
	return nil, nil
}

func (a *app) printPrepared(parts []preparedPart) {
	if a.json() {
		a.print(preparedObject{parts})
		return
	}
	for _, part := range parts {
		if part.Ready {
			fmt.Fprintln(a.out, "ready:", part.Name)
		} else {
			fmt.Fprintf(a.out, "not ready: %s: %s\n", part.Name, prose.Abridge(part.Reason, 10))
		}
	}
	fmt.Fprint(a.out, "\nWhat is ready needs no network now. Go removes compiled code that has not been used for five days.\n")
	fmt.Fprintf(a.out, "To see the lessons: %s learn\n", self())
}
