package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
)

func (a *app) runCommand() *cobra.Command {
	var flags request
	var seed uint64
	var hash string
	var outputs outputs
	c := &cobra.Command{
		Use:   "run SCENARIO",
		Short: "run one seed of a scenario",
		Long: `Run runs one seed of a scenario and prints the verdict, the violation if there
is one, the faults of the run, and its trace hash. The same seed has the same
trace hash on every machine. With other code, or another release of Seedbed, it
may be another run.`,
		Example: `  seedbed run raft --seed 42
  seedbed run raft --seed 42 --faults chaos --nodes 3 --trace run.txt
  seedbed run raft --seed 7 --faults plan.json --set operations=50
  seedbed run raft --seed 18 --mistake raft.staleLeaderRead --explain --html run.html`,
		Args: one("a scenario", "seedbed run raft"),
		RunE: func(c *cobra.Command, args []string) error {
			scenario, config, err := flags.resolve(a, args[0])
			if err != nil {
				return err
			}
			if err := outputs.check(flags.planFile()); err != nil {
				return err
			}
			if err := judge.CheckShortHash(hash); hash != "" && err != nil {
				return fmt.Errorf("--hash %s: %w", hash, err)
			}
			config.Seed, config.Record = seed, outputs.needTrace()
			began := time.Now()
			result, err := executor.Run(c.Context(), scenario, config)
			if err != nil {
				return err
			}
			wall := time.Since(began)
			judge.Alone(result)
			unwritten := a.writeOutputs(&outputs, result)
			a.exitWith(result.Verdict)
			if result.Verdict == checkers.Holds && hash != "" {
				defer fmt.Fprintln(a.err, "seedbed:", judge.AboutSeed(seed, result.Hash, hash))
			}
			if a.json() {
				object := a.newRunObject(result, wall, outputs)
				object.Error = errorText(unwritten)
				a.print(object)
				return unwritten
			}
			a.printRun(result, outputs)
			var lines []string
			if result.Verdict == checkers.Violated && !outputs.explains() {
				lines = append(lines, fmt.Sprintf("Explain: %s --seed %d --explain", flags.line("run", args[0]), seed))
			}
			a.printer().Block(append(lines, outputs.lines()...))
			a.printer().RunNumbers(result, wall)
			if result.Verdict == checkers.Holds {
				a.printer().Shown(judge.FactsOf(result))
			}
			return unwritten
		},
	}
	flags.flags(c)
	c.Flags().Uint64Var(&seed, "seed", 0, "run seed `N`")
	c.Flags().StringVar(&hash, "hash", "", "say so if the seed holds, and is no longer the run whose trace hash begins with `DIGITS`")
	outputs.flags(c)
	return c
}
