package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/teach/course"
)

// A challengeCheck is what "learn check" does with the learner's program for a challenge.
type challengeCheck struct {
	app        *app
	challenge  course.Challenge
	dir        string
	bin        string // the program in it
	noDetector error  // why data races were not looked for
	result     exerciseCheckObject
}

// checkChallenge checks the program in a directory, and prints the result.
func (a *app) checkChallenge(ctx context.Context, c course.Challenge, dir string, from uint64) error {
	check := &challengeCheck{app: a, challenge: c, dir: dir, result: exerciseCheckObject{From: from}}
	if !a.json() {
		return check.run(ctx)
	}
	// The text of all parts becomes a field of one object.
	var report strings.Builder
	asText := *a
	asText.format, asText.paint = "text", terminal.NewPalette(&report)
	asText.out = asText.paint.Writer(&report)
	check.app = &asText
	if err := check.run(ctx); err != nil {
		return err
	}
	result := check.result
	result.exerciseObject, result.Report = newChallengeObject(c, dir), report.String()
	a.exitWith(result.Verdict)
	a.printExerciseCheck(result)
	return nil
}

// run makes all parts of the check, and prints them as text.
func (c *challengeCheck) run(ctx context.Context) error {
	a := c.app
	fmt.Fprintf(a.out, "Challenge %s: %s (%s)\n\n", c.challenge.ID, c.challenge.Title, c.dir)
	verdict, err := c.challenge.Check(ctx, c.dir, c.build, c.published, c.outage, c.overlapping)
	c.result.Verdict = verdict
	if err != nil {
		return err
	}
	if c.noDetector != nil {
		fmt.Fprintf(a.out, "\nData races were not looked for, because the race detector can't be used here. "+
			"It needs a C compiler, such as gcc. The reason:\n%s\n", prose.Abridge(c.noDetector.Error(), 10))
	}
	if verdict != checkers.Holds {
		return nil
	}
	switch {
	case !course.InGo(c.dir):
		fmt.Fprintln(a.out, "\nAll runs hold. Well done. Data races are only looked for in Go.")
	case c.noDetector == nil:
		fmt.Fprintln(a.out, "\nAll runs hold, and no data race was found. Well done.")
	default:
		c.result.Summary = "data races were not looked for, because the race detector can't be used here"
		fmt.Fprintln(a.out, "\nAll runs hold. Well done, but see for yourself that shared variables have a mutex.")
	}
	all := course.Challenges()
	next := slices.IndexFunc(all, func(other course.Challenge) bool { return other.ID == c.challenge.ID }) + 1
	if next < len(all) {
		fmt.Fprintf(a.out, "Next: %s learn start %s\n", self(), all[next].Name())
	}
	return nil
}

// build finds the program, and compiles it unless the tests do that.
func (c *challengeCheck) build(ctx context.Context) (checkers.Verdict, error) {
	ctx, stop := c.app.showWork(ctx, "compiling "+c.challenge.Name())
	defer stop()
	var err error
	c.bin, err = course.Program(ctx, c.dir)
	if err != nil {
		return checkers.Unknown, err
	}
	return checkers.Holds, nil
}

// published tests with the published command of the challenge, and against its target.
func (c *challengeCheck) published(ctx context.Context) (checkers.Verdict, error) {
	t := c.newTest(c.challenge.Flags, c.challenge.Runs)
	t.challenge = &c.challenge.Challenge
	return c.test(ctx, "the published command", t)
}

// outage tests with a long partition, if the challenge asks for messages to outlast one.
func (c *challengeCheck) outage(ctx context.Context) (checkers.Verdict, error) {
	flags := c.challenge.OutageFlags()
	if flags == nil {
		return checkers.Holds, nil
	}
	fmt.Fprint(c.app.out, "\nNow a partition lasts ten minutes, so a node must not give up on a message.\n\n")
	return c.test(ctx, "a long partition", c.newTest(flags, 1))
}

// overlapping tests with handlers that overlap, and with the race detector if there is one.
func (c *challengeCheck) overlapping(ctx context.Context) (checkers.Verdict, error) {
	t := c.newTest(c.challenge.OverlapFlags(), c.challenge.OverlapRuns())
	t.race = course.InGo(c.dir)
	// The program has been built before, so if that fails now, it is for the lack of the detector.
	_, c.noDetector = c.app.buildMaelstrom(ctx, t)
	if ctx.Err() != nil {
		return checkers.Unknown, ctx.Err()
	}
	if t.race && c.noDetector == nil {
		fmt.Fprint(c.app.out, "\nNow several requests reach a node at once, and the race detector watches.\n\n")
	} else {
		t.race = false
		fmt.Fprint(c.app.out, "\nNow several requests reach a node at once.\n\n")
	}
	return c.test(ctx, "overlapping handlers", t)
}

// test makes the test of a part, and adds it to the result.
func (c *challengeCheck) test(ctx context.Context, part string, t *maelstromTest) (checkers.Verdict, error) {
	r, err := c.app.testMaelstrom(ctx, t)
	if err != nil {
		return checkers.Unknown, err
	}
	if r.verdict() == checkers.Holds {
		c.result.Held = append(c.result.Held, part)
		c.result.Runs += r.report.Runs
		return checkers.Holds, nil
	}
	c.result.Failed, c.result.Summary, c.result.Runs = part, r.why(), 0
	if r.found != nil {
		c.result.Repro = r.found.Repro
	}
	return r.verdict(), nil
}

// newTest returns a test without a limit of real time, so that a busy computer comes to the same verdict.
func (c *challengeCheck) newTest(flags []string, runs uint64) *maelstromTest {
	t := newMaelstromTest()
	t.parameters = parametersOf(flags)
	t.bin, t.repros = c.bin, filepath.Join(c.dir, "repros")
	t.hunt.From, t.hunt.Seeds, t.length = c.result.From, runs, 0
	t.forLearner = true
	return t
}
