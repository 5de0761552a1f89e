package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/zoo"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
)

// A planted mistake and its scenario.
type planted struct {
	scenario *scenarios.Scenario
	mistake  mistake.Mistake
}

// zooObject is the result of the zoo command as JSON.
type zooObject struct {
	Verdict  checkers.Verdict `json:"verdict"`
	Mistakes []zooEntry       `json:"mistakes"`
}

type zooEntry struct {
	*zoo.Finding
	Open  bool   `json:"open"`
	Tried uint64 `json:"triedRuns"`
}

func (a *app) zooCommand() *cobra.Command {
	survey := zoo.Survey{Shrinks: 3}
	var only []string
	c := &cobra.Command{
		Use:   "zoo",
		Short: "hunt for every planted mistake, and measure the effort",
		Long: `Zoo plants every documented mistake, one at a time, and hunts for it from several
seeds that are far apart. It also runs the correct protocol with the same seeds,
where no run may fail. For each mistake it prints the source, how many runs and
seconds it took to find it, which checkers detected it, and the size of the
shrunk run.

Exit codes: 0 all found, 1 a correct protocol failed, 3 not all found. Ctrl-C ends
it and prints the results so far.`,
		Example: `  seedbed zoo --starts 3
  seedbed zoo --mistake raft.staleLeaderRead --mistake raft.ackBeforeFsync
  seedbed zoo --starts 30 --correct 100000 --format json`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			mistakes, err := a.findMistakes(only)
			if err != nil {
				return err
			}
			switch {
			case len(mistakes) == 0:
				return errors.New("there are no mistakes to plant in these scenarios")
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
	c.Flags().StringArrayVar(&only, "mistake", nil, "only mistake `ID`; repeatable (default: all)")
	c.Flags().IntVar(&survey.Starts, "starts", 30, "hunt `N` times for each mistake")
	c.Flags().DurationVar(&survey.Limit, "limit", 10*time.Minute, "stop hunting for a mistake after a real `DURATION`")
	c.Flags().Uint64Var(&survey.CorrectRuns, "correct", 0, "run each correct protocol at least `N` times")
	c.Flags().IntVar(&survey.Shrinks, "shrinks", survey.Shrinks, "shrink `N` failing runs of each mistake")
	c.Flags().StringVar(&survey.Strategy, "strategy", "", strategyUsage)
	c.Flags().IntVar(&survey.Workers, "workers", 0, workersUsage)
	return c
}

// findMistakes returns the mistakes with these IDs, or all if there are no IDs.
func (a *app) findMistakes(ids []string) ([]planted, error) {
	var all []planted
	var known []string
	for _, s := range a.scenarios {
		for _, m := range s.Mistakes {
			all = append(all, planted{s, m})
			known = append(known, m.ID)
		}
	}
	if len(ids) == 0 {
		return all, nil
	}
	var found []planted
	for _, id := range ids {
		i := slices.Index(known, id)
		if i < 0 {
			return nil, &unknownName{What: "mistake", Name: id, Known: known}
		}
		found = append(found, all[i])
	}
	return found, nil
}

// zoo hunts for one mistake after another, and prints the result of each.
func (a *app) zoo(ctx context.Context, survey zoo.Survey, mistakes []planted) (*zooObject, error) {
	spinner := a.newSpinner()
	defer spinner.end()
	object := &zooObject{Verdict: checkers.Holds, Mistakes: []zooEntry{}}
	scenario := ""
	for i, s := range mistakes {
		survey.Progress = func(doing string, r *explore.Report) {
			spinner.show(func() string {
				return fmt.Sprintf("%d of %d: %s, %s from seed %s", i+1, len(mistakes), doing, runs(r.Runs), comma(r.From))
			})
		}
		found, err := survey.Find(ctx, s.scenario, s.mistake)
		if err != nil && (!errors.Is(err, context.Canceled) || found.Hunts == 0) {
			if errors.Is(err, context.Canceled) {
				object.Verdict = worse(object.Verdict, checkers.Unknown)
				break
			}
			return nil, err
		}
		object.Mistakes = append(object.Mistakes, zooEntry{found, found.Missed(), found.TotalRuns()})
		object.Verdict = worse(object.Verdict, found.Verdict())
		if err != nil {
			object.Verdict = worse(object.Verdict, checkers.Unknown)
		}
		if !a.json() {
			spinner.end()
			spinner = a.newSpinner()
			if scenario != s.scenario.ID {
				scenario = s.scenario.ID
				fmt.Fprintf(a.out, "%s\n", a.paint.bold.Sprint(scenario))
			}
			a.printFinding(found)
		}
		if err != nil {
			break
		}
	}
	return object, nil
}

// worse returns the worse verdict: violated, then unknown, then holds.
func worse(a, b checkers.Verdict) checkers.Verdict {
	for _, v := range []checkers.Verdict{checkers.Violated, checkers.Unknown} {
		if a == v || b == v {
			return v
		}
	}
	return a
}

func (a *app) printFinding(f *zoo.Finding) {
	fmt.Fprintf(a.out, "  %s: %s\n    Source:  %s\n", a.paint.bold.Sprint(f.ID), f.Summary, f.Source)
	if f.Missed() {
		fmt.Fprintf(a.out, "    %s in %s\n", a.paint.doubtful.Sprint("Not found"), runs(f.TotalRuns()))
	} else {
		fmt.Fprintf(a.out, "    Found:   in %d of %d hunts by %s; the median hunt took %s runs (quartiles %s and %s) and %s s\n",
			len(f.Runs), f.Hunts, strings.Join(f.DetectedBy(), ", "), runsAt(f, 2), runsAt(f, 1), runsAt(f, 3), medianSeconds(f))
	}
	if len(f.Shrunk) > 0 {
		fmt.Fprintf(a.out, "    Shrunk:  to %v\n", f.Shrunk[len(f.Shrunk)/2])
	}
	correct := fmt.Sprintf("%d of %s failed, %d unknown", f.CorrectFailures, runs(f.CorrectRuns), f.CorrectUnknown)
	if f.CorrectFailures+f.CorrectUnknown > 0 {
		correct = a.paint.bad.Sprint(correct)
	}
	fmt.Fprintf(a.out, "    Correct: %s\n", correct)
}

// runsAt returns how many runs a hunt took at a quartile.
func runsAt(f *zoo.Finding, quartile int) string {
	if n, _, found := f.Quartile(quartile); found {
		return comma(n)
	}
	return "more than " + comma(f.GaveUp)
}

func medianSeconds(f *zoo.Finding) string {
	if _, seconds, found := f.Quartile(2); found {
		return fmt.Sprintf("%.2f", seconds)
	}
	return "?"
}
