package cli

import (
	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/compare"
)

func (a *app) compareCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "compare",
		Short: "compare designs: stores, transactions, storage engines, brokers, and services under load",
		Long: `Compare runs different designs in the same simulation, and prints what each of them
gives up, or how it survives a fault. The same seed prints the same.`,
		Args: cobra.NoArgs,
		RunE: a.printHelp,
	}
	for _, one := range compare.All() {
		c.AddCommand(a.comparisonCommand(one))
	}
	return c
}

func (a *app) comparisonCommand(one compare.Comparison) *cobra.Command {
	var seed uint64
	var only []string
	c := &cobra.Command{
		Use: one.ID, Short: one.Question, Long: one.Setup, Args: cobra.NoArgs, Example: "  seedbed compare " + one.ID,
		RunE: func(*cobra.Command, []string) error {
			report, err := one.Run(seed, only)
			if err != nil {
				return err
			}
			if a.json() {
				report.JSON["seedText"] = exact(seed)
				a.print(report.JSON)
				return nil
			}
			report.Print(compare.Printer{Out: a.out, Rows: func(rows []compare.Row) {
				a.printRows(each(rows, func(r compare.Row) row { return row{r.Name, r.Text} }))
			}})
			return nil
		},
	}
	c.Flags().Uint64Var(&seed, "seed", 1, "run seed `N`")
	if one.OfDesigns {
		c.Example += "\n  seedbed compare " + one.ID + " --design raft --design quorum/r1"
		c.Flags().StringArrayVar(&only, "design", nil,
			"only designs whose names begin with `NAME`, such as raft or quorum/r1; repeatable (default: all)")
	}
	return c
}
