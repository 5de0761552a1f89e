package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
)

func (a *app) replayCommand() *cobra.Command {
	var outputs outputs
	var correct, exact bool
	c := &cobra.Command{
		Use:   "replay FILE",
		Short: "run a saved failure again",
		Long: `Replay runs a repro file, which the hunt command wrote, and reports whether the
run still violates what it did, and whether it is the same run event for event.
If the code has changed since, the run may differ and still fail.

If the run holds, replay fits its steps and faults to today's code in many ways,
and any violation in those runs counts. The verdict is unknown if the file can
no longer be run.

The file of a Go test is run with go test. If it is not in the test's directory
testdata/seedbed or testdata/fuzz, run the command in the test's module.

` + claimsHelp,
		Example: `  seedbed replay repros/raft-staleLeaderRead-2-b8cc317d.repro.json --explain
  seedbed replay repros/raft-staleLeaderRead-2-b8cc317d.repro.json --grep 'client 2'
  seedbed replay repros/raft-staleLeaderRead-2-b8cc317d.repro.json --html run.html --trace run.txt
  seedbed replay repros/raft-staleLeaderRead-2-b8cc317d.repro.json --correct
  seedbed replay claim:figure-8 --explain`,
		Args: one("a repro file", "seedbed replay FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := outputs.check(args[0]); err != nil {
				return err
			}
			saved, err := a.openSaved(args[0])
			if err != nil {
				return err
			}
			if saved.test != nil {
				if correct {
					fmt.Fprintln(a.err, "seedbed: --correct has no effect on a test's file")
				}
				saved.test.Request.Exact = exact
				return a.replayTest(saved, outputs)
			}
			repro, scenario := saved.repro, saved.scenario
			began := time.Now()
			how := replayer.Options{Scenario: scenario, Record: outputs.needTrace(), Exact: exact}
			replay, err := a.replay(repro, how, correct)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			wall := time.Since(began)
			repeats := replay.CheckRepeats(c.Context(), scenario)
			unwritten := a.writeOutputs(&outputs, replay.Result)
			a.exitWith(replay.Result.Verdict)
			if a.json() {
				object := a.newRunObject(replay.Result.Listed(), wall, outputs)
				object.Error = errorText(unwritten)
				object.Replay = &replayObject{
					repro.Violation, replay.SameViolation, replay.SameTrace,
					emptyNotNull(replay.Result.NotInjected()), emptyNotNull(each(replay.Result.UnusedOverrides(), newChoiceOverrideObject)),
					replay.Renewal, replay.OtherFiles, replay.Nearby, "",
				}
				if replay.Passes() && !correct {
					object.Replay.Conclusion = replay.Conclusion()
				}
				a.print(object)
				return unwritten
			}
			a.printRun(replay.Result, outputs)
			lines := []string{replayResult(repro, replay)}
			if !repeats {
				lines = []string{"Inconclusive: two runs of this file differ, so the code is not deterministic.",
					fmt.Sprintf("To find out why: %s doctor %s", self(), repro.Scenario)}
			}
			if replay.AboutSoftware() != "" {
				lines = append(lines, replay.AboutSoftware())
			}
			if replay.Result.Verdict == checkers.Violated && !outputs.explains() {
				lines = append(lines, fmt.Sprintf("Explain: %s replay %s --explain", self(), quote(args[0])))
			}
			if replay.Renewal != "" && !correct {
				lines = append(lines, fmt.Sprintf("Save:    %s shrink %s", self(), quote(args[0])))
			}
			a.printer().Block(append(lines, outputs.lines()...))
			a.printer().RunNumbers(replay.Result.Listed(), wall)
			return unwritten
		},
	}
	outputs.flags(c)
	c.Flags().BoolVar(&correct, "correct", false, "run without the injected bug: the correct version should hold")
	c.Flags().BoolVar(&exact, "exact", false, "make only the run of the file, and do not search for the failure again")
	return c
}

// replay runs a repro, and renews it if it must. If correct is set, it returns that run without the planted mistake.
func (a *app) replay(repro *store.Repro, how replayer.Options, correct bool) (*replayer.Replay, error) {
	display := a.newDisplay()
	defer display.Clear()
	how.Progress = func(n int) {
		display.Update(func() progress.Status {
			return progress.Textf("searching near the saved run: %s", runs(uint64(n)))
		})
	}
	if correct && repro.Mistake != "" {
		return replayer.WithoutMistake(a.ctx, repro, how)
	}
	return replayer.Renew(a.ctx, repro, how)
}

// replayResult says whether a replay shows what its file expects.
func replayResult(repro *store.Repro, replay *replayer.Replay) string {
	corrected := repro.Mistake != "" && replay.Result.Config.Mistake == ""
	switch {
	case corrected && replay.Passes() && repro.Violation != nil:
		return fmt.Sprintf("Without injected bug %s this run holds; with it, the saved run violated %s.", repro.Mistake, repro.Violation.Checker)
	case corrected && replay.Result.Verdict == checkers.Violated:
		return fmt.Sprintf("The run fails without injected bug %s too.", repro.Mistake)
	case replay.Result.Verdict == checkers.Unknown: // the title has the reason
		return "The failure was not reproduced. This run does not show that it is fixed: hunt again."
	case replay.Renewal != "" || !replay.SameViolation:
		return "The file " + replay.Summary(repro) + "."
	case replay.SameTrace && (!replay.OnlyListFails() || repro.Listed.Only):
		return "Reproduced: the run is the same as the saved one, event for event."
	}
	return fmt.Sprintf("The file %s. It is not the run that was saved: the trace hash was %v.", replay.Summary(repro), repro.TraceHash)
}
