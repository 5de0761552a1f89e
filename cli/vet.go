package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/vet"
)

func (a *app) vetCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "vet [PACKAGE]...",
		Short: "find simulated code that is not deterministic",
		Long: `Checks the source code of packages, by default the one in this directory.
Simulated code must do the same in every run of a seed. The command reports where
it depends on the iteration order of a map, the real clock, randomness that
doesn't come from the seed, goroutines, package variables, files or the network.

Simulated code is the code of nodes and processes, the functions passed to the
engine, and everything that these call, also in other modules. Tests that only
start a simulation are not checked. Calls through interfaces are not followed:
without findings, the command prints which.
For details, see: go doc seedbed.example/internal/search/vet

A comment //seedbed:allow REASON suppresses the findings on its line and the next.

Exit codes: 0 no findings, 1 findings, 2 the packages can't be checked.`,
		Example: `  seedbed vet ./...
  seedbed vet ./protocols/raft --format json
  go vet -vettool=$(which seedbed) ./...`,
		RunE: func(c *cobra.Command, packages []string) error {
			ctx, stop := a.showWork(c.Context(), "checking the packages")
			result, err := vet.Packages(ctx, packages)
			stop()
			if err != nil {
				return err
			}
			if len(result.Findings) > 0 {
				a.code = exitViolated
			}
			if a.json() {
				a.print(result)
				return nil
			}
			for _, f := range result.Findings {
				fmt.Fprintf(a.out, "%s:%d:%d: %s\n", f.File, f.Line, f.Column, f.Message)
			}
			if len(result.Findings) == 0 {
				a.printExamined(result)
			}
			return nil
		},
	}
}

// printExamined says what it means that there are no findings.
func (a *app) printExamined(result *vet.Result) {
	if result.Examined == 0 {
		fmt.Fprintln(a.out, "These packages have no simulated code: nothing was examined.")
		return
	}
	fmt.Fprintf(a.out, "No findings in %s of simulated code, and in what they call in other packages.\n",
		prose.LargeCount(result.Examined, "function"))
	names := each(result.Unexamined, func(f vet.Finding) string { return f.Message })
	slices.Sort(names)
	const shown = 5
	if names = slices.Compact(names); len(names) > shown {
		names = append(names[:shown], fmt.Sprintf("%d more (see --format json)", len(names)-shown))
	}
	if len(names) > 0 {
		fmt.Fprintf(a.out, "Not examined, because it is not known what they call: %s\n", strings.Join(names, ", "))
	}
}
