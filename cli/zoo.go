package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/zoo"
)

func (a *app) zooCommand() *cobra.Command {
	survey := zoo.Survey{Shrinks: 3}
	var only []string
	c := &cobra.Command{
		Use:   "zoo",
		Short: "inject each documented bug, and measure the effort of finding it",
		Long: `Zoo injects every documented bug, one at a time, and hunts for it from several
seeds that are far apart. It also runs the correct protocol with the same seeds,
where no run may fail. For each bug it prints the source, how many runs and
seconds it took to find it, which checkers detected it, and the size of the
shrunk run.

Exit codes: 0 all found, 1 a correct protocol failed, 3 not all found. Ctrl-C ends
it and prints the results so far.`,
		Example: `  seedbed zoo --starts 3
  seedbed zoo --mistake raft.staleLeaderRead --mistake raft.ackBeforeFsync
  seedbed zoo --starts 30 --correct 100000 --format json`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			mistakes, err := zoo.Select(a.scenarios, only)
			if err != nil {
				return err
			}
			switch {
			case len(mistakes) == 0:
				return errors.New("these scenarios have no bugs to inject")
			case survey.Starts < 1:
				return fmt.Errorf("--starts %d: want 1 or more", survey.Starts)
			case survey.Shrinks < 0:
				return fmt.Errorf("--shrinks %d: want 0 or more", survey.Shrinks)
			case survey.Limit <= 0:
				return fmt.Errorf("--limit %v: want a duration above 0, such as 10m", survey.Limit)
			case survey.Workers < 0 || survey.Workers > maxWorkers:
				return fmt.Errorf("--workers %d: want 1 to %d", survey.Workers, maxWorkers)
			}
			found, err := a.zoo(c.Context(), survey, mistakes)
			if err != nil {
				return err
			}
			a.exitWith(found.Verdict)
			if a.json() {
				a.print(found)
			}
			return nil
		},
	}
	c.Flags().StringArrayVar(&only, "mistake", nil, "only the bug `ID`; repeatable (default: all)")
	c.Flags().IntVar(&survey.Starts, "starts", 30, "hunt `N` times for each bug")
	c.Flags().DurationVar(&survey.Limit, "limit", 10*time.Minute, "stop hunting for a bug after a real `DURATION`")
	c.Flags().Uint64Var(&survey.CorrectRuns, "correct", 0, "run each correct protocol at least `N` times")
	c.Flags().IntVar(&survey.Shrinks, "shrinks", survey.Shrinks, "shrink `N` failing runs of each bug")
	c.Flags().StringVar(&survey.Strategy, "strategy", "", strategyUsage)
	c.Flags().IntVar(&survey.Workers, "workers", 0, workersUsage)
	return c
}

// zoo hunts for one mistake after another, and prints the result of each.
func (a *app) zoo(ctx context.Context, survey zoo.Survey, mistakes []zoo.Planted) (*zoo.Result, error) {
	display := a.newDisplay()
	defer display.Clear()
	scenario, done := "", 0
	survey.Progress = func(doing string, r *explore.Report) {
		display.Update(func() progress.Status {
			return progress.Textf("%d of %d: %s, %s from seed %s", done+1, len(mistakes), doing, runs(r.Runs),
				prose.Large(r.From))
		})
	}
	return survey.FindAll(ctx, mistakes, func(found *zoo.Finding) {
		if done++; a.json() {
			return
		}
		display.Clear()
		if scenario != found.Scenario {
			scenario = found.Scenario
			fmt.Fprintf(a.out, "%s\n", a.paint.Bold.Sprint(scenario))
		}
		a.printFinding(found)
	})
}

func (a *app) printFinding(f *zoo.Finding) {
	fmt.Fprintf(a.out, "  %s: %s\n    Source:  %s\n", a.paint.Bold.Sprint(f.ID), f.Summary, f.Source)
	if f.Missed() {
		fmt.Fprintf(a.out, "    %s in %s\n", a.paint.Doubtful.Sprint("Not found"), runs(f.TotalRuns()))
	} else {
		fmt.Fprintf(a.out, "    Found:   in %d of %d hunts by %s; the median hunt took %s runs (quartiles %s and %s) and %s s\n",
			len(f.Runs), f.Hunts, strings.Join(f.DetectedBy(), ", "), runsAt(f, 2), runsAt(f, 1), runsAt(f, 3), medianSeconds(f))
	}
	if len(f.Shrunk) > 0 {
		fmt.Fprintf(a.out, "    Shrunk:  to %v\n", f.Shrunk[len(f.Shrunk)/2])
	}
	correct := fmt.Sprintf("%d of %s failed, %d unknown", f.CorrectFailures, runs(f.CorrectRuns), f.CorrectUnknown)
	if f.CorrectFailures+f.CorrectUnknown > 0 {
		correct = a.paint.Bad.Sprint(correct)
	}
	fmt.Fprintf(a.out, "    Correct: %s\n", correct)
}

// runsAt returns how many runs a hunt took at a quartile.
func runsAt(f *zoo.Finding, quartile int) string {
	if n, _, found := f.Quartile(quartile); found {
		return prose.Large(n)
	}
	return "more than " + prose.Large(f.GaveUp)
}

func medianSeconds(f *zoo.Finding) string {
	if _, seconds, found := f.Quartile(2); found {
		return fmt.Sprintf("%.2f", seconds)
	}
	return "?"
}
