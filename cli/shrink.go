package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
)

// shrunkObject is the result of shrinking a run as JSON.
type shrunkObject struct {
	Before      explore.Size `json:"before"`
	After       explore.Size `json:"after"`
	Runs        int          `json:"runs"`
	Minimal     bool         `json:"minimal"` // no single thing can be removed: see [explore.Shrunk]
	WallSeconds float64      `json:"wallSeconds"`
	OutOfTime   bool         `json:"outOfTime,omitempty"` // its time limit ended it
}

// String says how much smaller the run has become.
func (s *shrunkObject) String() string {
	text := fmt.Sprintf("Shrunk in %s from %s to %s.", short(time.Duration(s.WallSeconds*float64(time.Second))), size(s.Before), size(s.After))
	if size(s.Before) == size(s.After) {
		text = fmt.Sprintf("It has %s, and shrinking removed none.", size(s.After))
	}
	if s.OutOfTime {
		text += " Its time ran out before it was done."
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

func size(s explore.Size) string {
	return prose.LargeCount(s.Faults, "fault") + " and " + prose.LargeCount(s.Operations, "operation")
}

func (a *app) shrinkCommand() *cobra.Command {
	var shrink explore.Shrink
	var repros string
	c := &cobra.Command{
		Use:   "shrink FILE",
		Short: "make a saved failure smaller",
		Long: `Shrink removes everything from the run of a repro file that it does not need to
fail in the same way: faults, operations, clients, servers, and lost or delayed
messages. It writes the smaller run to a new repro file. The hunt command shrinks
what it finds by itself.

Ctrl-C ends it and keeps the smallest run found so far.`,
		Example: `  seedbed shrink repros/raft-staleLeaderRead-2-b8cc317d.repro.json`,
		Args:    one("a repro file", "seedbed shrink FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			repro, err := a.openRepro(args[0])
			if err != nil {
				return err
			}
			if shrink.Scenario, err = scenarios.Find(a.scenarios, repro.Scenario); err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			switch {
			case shrink.Runs < 0:
				return fmt.Errorf("--runs %d: want 0 or more", shrink.Runs)
			case shrink.Workers < 0 || shrink.Workers > maxWorkers:
				return fmt.Errorf("--workers %d: want 1 to %d", shrink.Workers, maxWorkers)
			}
			replay, err := a.replay(repro, explore.Renew{Scenario: shrink.Scenario}, false)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			if replay.Result.Verdict == checkers.Unknown {
				return fmt.Errorf("%s: %w: %s", args[0], explore.ErrNothing, replay.Conclusion())
			}
			result, shrunk, err := a.shrink(c.Context(), shrink, replay.Result.Config)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			path, unwritten := saveRepro(result, repros)
			a.exitWith(result.Verdict)
			if a.json() {
				object := newRunObject(result, 0, outputs{})
				object.Shrunk, object.Repro, object.Error = shrunk, path, errorText(unwritten)
				a.print(object)
				return unwritten
			}
			a.printRun(a.recorded(result), outputs{})
			lines := []string{shrunk.String()}
			if path != "" {
				replay := self() + " replay " + quote(path)
				lines = append(lines, "Replay:  "+replay, "Explain: "+replay+" --explain", "Picture: "+self()+" view "+quote(path))
			}
			a.printBlock(lines)
			return unwritten
		},
	}
	c.Flags().IntVar(&shrink.Runs, "runs", explore.DefaultShrinkRuns, "stop after `N` runs")
	c.Flags().IntVar(&shrink.Workers, "workers", 0, workersUsage)
	c.Flags().StringVar(&repros, "repros", "repros", "write the smaller run to `DIRECTORY`")
	return c
}

// shrink shrinks a failing run and shows its progress on a terminal.
func (a *app) shrink(ctx context.Context, shrink explore.Shrink, config scenarios.Config) (*scenarios.Result, *shrunkObject, error) {
	began := time.Now()
	spinner := a.newSpinner()
	shrink.Process = workerProcess(shrink.Scenario)
	shrink.Slow = func(r *scenarios.Result) {
		first := r.Violations[0]
		fmt.Fprintf(a.err, "Seed %d fails, and is shrunk for up to a minute. Ctrl-C keeps the smallest run so far.\n"+
			"    %s: %s\n", r.Config.Seed, first.Checker, prose.FirstLines(first.Message, 1))
	}
	shrink.Progress = func(s *explore.Shrunk) {
		spinner.show(func() string {
			return fmt.Sprintf("shrinking: %s, %s and %s left", runs(uint64(s.Runs)),
				prose.LargeCount(len(s.Result.Plan), "fault"), prose.LargeCount(s.Result.Operations, "operation"))
		})
	}
	shrunk, err := shrink.Run(ctx, config)
	spinner.end()
	if err != nil {
		return nil, nil, err
	}
	if shrunk.Abandoned != nil {
		fmt.Fprintf(a.err, "seedbed: %v\n", shrunk.Abandoned)
	}
	return shrunk.Result, &shrunkObject{
		shrunk.Before, shrunk.After, shrunk.Runs, shrunk.Minimal, time.Since(began).Seconds(), shrunk.Late,
	}, nil
}
