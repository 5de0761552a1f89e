package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/doctor"
)

// doctorSeeds is the default number of seeds.
const doctorSeeds = 50

func (a *app) doctorCommand() *cobra.Command {
	var r request
	var from, seeds uint64
	c := &cobra.Command{
		Use:   "doctor SCENARIO | ./PACKAGE",
		Short: "check that runs of a seed are always the same, and find out why not",
		Long: `Runs each seed several times, in this process and in others with one, two and
eight threads, and compares the traces. At the first seed with different runs it
prints where the traces diverge and looks for the cause: the iteration order of
a map, the real clock, math/rand, goroutines, or state kept between runs. To find
it, the command runs the seed with one thread, with a stopped clock, and so on.
If the evidence fits several causes, the cause is unknown.

The argument can also be the path of a package whose tests use package simtest,
such as ./consensus. It is then checked with go test.

Ctrl-C stops the command and prints the results so far.

Exit codes: 0 all runs were the same, 1 runs differ, 2 error, 3 interrupted, or
the tests failed for another reason.`,
		Example: `  seedbed doctor raft
  seedbed doctor raft --seeds 1000 --faults chaos
  seedbed doctor ./consensus`,
		Args: one("a scenario or the path of a package", "seedbed doctor raft"),
		RunE: func(c *cobra.Command, args []string) error {
			if seeds == 0 {
				return errors.New("--seeds 0: want 1 or more")
			}
			if isPath(args[0]) {
				return a.doctorTests(c, args[0], seeds)
			}
			if r.faults == "-" || slices.Contains(r.set, "faults=-") {
				return errors.New("--faults -: the doctor's other processes can't read the standard input: want a file")
			}
			scenario, config, err := r.resolve(a, args[0])
			if err != nil {
				return err
			}
			display := a.newDisplay()
			show := func(done, all uint64) {
				display.Update(func() progress.Status { return progress.Status{Done: int64(done), Total: int64(all)} })
			}
			report, err := doctor.Examination{
				Scenario: scenario, Config: config, From: from, Seeds: seeds,
				Command: r.runsCommand(args[0]), Progress: show,
			}.Run(c.Context())
			display.Clear()
			if err != nil {
				return err
			}
			a.exitWith(report.Verdict())
			if a.json() {
				a.print(doctorObject{report.Verdict(), report})
			} else {
				a.doctorText(report)
			}
			return nil
		},
	}
	r.flags(c)
	c.Flags().Uint64Var(&seeds, "seeds", doctorSeeds, "check `N` seeds")
	c.Flags().Uint64Var(&from, "from", 0, "start at seed `N`")
	return c
}

// doctorObject is the result as JSON.
type doctorObject struct {
	Verdict checkers.Verdict `json:"verdict"`
	*doctor.Report
}

// runsCommand returns a command that makes runs of the scenario in another process.
func (r *request) runsCommand(scenario string) func(context.Context, doctor.Batch) *exec.Cmd {
	return func(ctx context.Context, b doctor.Batch) *exec.Cmd {
		words := append(r.words(doctorRuns, scenario), fmt.Sprintf("--from=%d", b.From), fmt.Sprintf("--seeds=%d", b.Seeds),
			fmt.Sprintf("--times=%d", b.Times), fmt.Sprintf("--stop-clock=%v", b.StopClock))
		path, err := os.Executable()
		if err != nil {
			path = os.Args[0]
		}
		command := exec.CommandContext(ctx, path)
		command.Args = append([]string{os.Args[0]}, words...)
		return command
	}
}

func (a *app) doctorText(r *doctor.Report) {
	name := r.Scenario
	if r.Mistake != "" {
		name += " with " + r.Mistake
	}
	fmt.Fprintf(a.out, "%s, determinism: %s\n", name, a.paint.Verdict(r.Verdict()))
	if r.Seeds > 0 {
		where := append([]string{"in this process"}, each(r.Processes, doctor.Conditions.String)...)
		fmt.Fprintf(a.out, "%s had the same run %s.\n", prose.LargeCount(r.Seeds, "seed"), strings.Join(where, ", "))
	}
	if r.Interrupted {
		fmt.Fprintln(a.out, "Interrupted before all runs were made.")
	}
	if r.Finding != nil {
		fmt.Fprintf(a.out, "\n%v", r.Finding)
	}
}
