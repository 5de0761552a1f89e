package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"

	"github.com/spf13/cobra"

	"seedbed.example/internal/search/doctor"
)

// doctorRuns is the hidden command that doctor runs in other processes.
const doctorRuns = "doctor-runs"

func (a *app) doctorRunsCommand() *cobra.Command {
	var r request
	var batch doctor.Batch
	c := &cobra.Command{
		Use:    doctorRuns + " SCENARIO",
		Short:  "make runs, and print the seed and hash of each",
		Hidden: true,
		Args:   one("a scenario", "seedbed "+doctorRuns+" raft"),
		RunE: func(c *cobra.Command, args []string) error {
			scenario, config, err := r.resolve(a, args[0])
			if err != nil {
				return err
			}
			signal.Ignore(os.Interrupt)               // the doctor command handles Ctrl-C and kills this process
			ctx := context.WithoutCancel(c.Context()) // it may not be used with a stopped clock
			run := func() {
				err = batch.Run(ctx, scenario, config, func(l doctor.Line) { fmt.Fprintln(a.out, l) })
			}
			if batch.StopClock {
				doctor.WithStoppedClock(run)
			}
			run()
			return err
		},
	}
	r.flags(c)
	c.Flags().Uint64Var(&batch.From, "from", 0, "start at seed `N`")
	c.Flags().Uint64Var(&batch.Seeds, "seeds", 1, "run `N` seeds")
	c.Flags().IntVar(&batch.Times, "times", 1, "run each seed `N` times")
	c.Flags().BoolVar(&batch.StopClock, "stop-clock", false, "stop the clock of package time")
	return c
}
