package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
)

// shrunkObject is the result of shrinking a run as JSON.
type shrunkObject struct {
	Before      shrinker.Size `json:"before"`
	After       shrinker.Size `json:"after"`
	Runs        int           `json:"runs"`
	Minimal     bool          `json:"minimal"` // no single thing can be removed
	WallSeconds float64       `json:"wallSeconds"`
	OutOfTime   bool          `json:"outOfTime,omitempty"` // a deadline ended it
	OutOfRuns   bool          `json:"outOfRuns,omitempty"` // its budget ended it
}

// String says how much smaller the run has become.
func (s *shrunkObject) String() string {
	// One count can grow while the other shrinks: with fewer faults, the clients get further.
	before, after := size(s.Before), size(s.After)
	switch {
	case s.After.Operations > s.Before.Operations:
		before, after = prose.LargeCount(s.Before.Faults, "fault"), prose.LargeCount(s.After.Faults, "fault")
	case s.After.Faults > s.Before.Faults:
		before, after = prose.LargeCount(s.Before.Operations, "operation"), prose.LargeCount(s.After.Operations, "operation")
	}
	text := fmt.Sprintf("Shrunk in %s from %s to %s.", printer.Duration(time.Duration(s.WallSeconds*float64(time.Second))), before, after)
	if s.After.Faults >= s.Before.Faults && s.After.Operations >= s.Before.Operations {
		text = fmt.Sprintf("It has %s, and shrinking removed none.", size(s.After))
	}
	if s.OutOfTime {
		text += " Its time ran out before it was done."
	}
	if s.OutOfRuns {
		text += " Its budget of runs was used up before it was done."
	}
	if s.OutOfTime || !s.Minimal || s.After.Faults > fewFaults || s.After.Operations > fewOperations {
		text += " The command shrink may make it smaller."
	}
	return text
}

// A run with more than these is still hard to read.
const (
	fewFaults     = 3
	fewOperations = 10
)

func size(s shrinker.Size) string {
	return prose.LargeCount(s.Faults, "fault") + " and " + prose.LargeCount(s.Operations, "operation")
}

func (a *app) shrinkCommand() *cobra.Command {
	var shrink shrinker.Shrink
	var repros string
	c := &cobra.Command{
		Use:   "shrink FILE",
		Short: "make a saved failure smaller",
		Long: `Shrink removes everything from the run of a repro file that it does not need to
fail in the same way: faults, operations, clients, servers, and lost or delayed
messages. It writes the smaller run to a new repro file. The hunt command shrinks
what it finds by itself.

Ctrl-C ends it and keeps the smallest run found so far.

The file of a Go test is shrunk by that test, which saves the smaller run in its
testdata/seedbed unless you pass --repros.`,
		Example: `  seedbed shrink repros/raft-staleLeaderRead-2-b8cc317d.repro.json`,
		Args:    one("a repro file", "seedbed shrink FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case shrink.Runs < 0:
				return fmt.Errorf("--runs %d: want 0 or more", shrink.Runs)
			case shrink.Workers < 0 || shrink.Workers > maxWorkers:
				return fmt.Errorf("--workers %d: want 1 to %d", shrink.Workers, maxWorkers)
			}
			if !c.Flags().Changed("runs") {
				shrink.Runs = 0
			}
			saved, err := a.openSaved(args[0])
			if err != nil {
				return err
			}
			if saved.scenario == nil {
				return a.shrinkTest(c, saved, shrink, repros)
			}
			shrink.Scenario = saved.scenario
			replay, err := a.replay(saved.repro, replayer.Options{Scenario: shrink.Scenario}, false)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			if replay.Result.Verdict == checkers.Unknown {
				return fmt.Errorf("%s: %w: %s", args[0], shrinker.ErrNothing, replay.Conclusion())
			}
			shrink.Process = workerProcess(shrink.Scenario)
			how := triage.Triage{Shrink: shrink, Path: triage.In(repros)}
			failure := triage.Failure{Config: replay.Result.Config}
			smallest, shrunk, err := a.triage(c.Context(), how, failure)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			result, path, unwritten := smallest.Result, smallest.Path, smallest.SaveErr
			a.exitWith(result.Verdict)
			if a.json() {
				object := a.newRunObject(result, 0, outputs{})
				object.Shrunk, object.Repro, object.Error = shrunk, path, errorText(unwritten)
				a.print(object)
				return unwritten
			}
			a.printRun(result, outputs{})
			a.printer().Block(append([]string{shrunk.String()}, commandsFor(result, path)...))
			return unwritten
		},
	}
	c.Flags().IntVar(&shrink.Runs, "runs", shrinker.DefaultShrinkRuns, "stop after `N` runs; without this flag, after fewer if they are long or have real code")
	c.Flags().IntVar(&shrink.Workers, "workers", 0, workersUsage)
	c.Flags().StringVar(&repros, "repros", "repros", "write the smaller run to `DIRECTORY`")
	return c
}

// shrinkTest has a Go test shrink one of its files. Flags that were not given are left to the test.
func (a *app) shrinkTest(c *cobra.Command, saved savedFailure, shrink shrinker.Shrink, repros string) error {
	request := &saved.test.Request
	request.Shrink, request.Runs, request.Workers = true, shrink.Runs, shrink.Workers
	if c.Flags().Changed("repros") {
		absolute, err := filepath.Abs(repros)
		if err != nil {
			return err
		}
		request.Repros = absolute
	}
	return a.replayTest(saved, outputs{})
}

// triage has a failure shrunk and saved, and shows the progress. The object is nil if it was not to be shrunk.
func (a *app) triage(ctx context.Context, how triage.Triage, f triage.Failure) (*triage.Case, *shrunkObject, error) {
	began := time.Now()
	display := a.newDisplay()
	if display == nil { // a log shows that it goes on too
		display = a.newLog()
	}
	how.Shrink.CountChoices = true
	how.Shrink.Announce = func(r *runner.Result) {
		first := r.Violations[0]
		fmt.Fprintf(a.err, "Seed %d fails, and is being shrunk. Ctrl-C keeps the smallest run so far.\n"+
			"    %s: %s\n", r.Config.Seed, explain.CheckTitle(first.Checker), prose.Shorten(prose.FirstLines(first.Message, 1)))
	}
	how.Shrink.Display = display
	c, err := how.Run(ctx, f)
	display.Clear()
	if err != nil || c.Shrunk == nil {
		return c, nil, err
	}
	shrunk := c.Shrunk
	if shrunk.Abandoned != nil {
		fmt.Fprintf(a.err, "seedbed: %v\n", shrunk.Abandoned)
	}
	return c, &shrunkObject{
		shrunk.Before, shrunk.After, shrunk.Runs, shrunk.Minimal, time.Since(began).Seconds(), shrunk.Late, shrunk.Spent,
	}, nil
}
