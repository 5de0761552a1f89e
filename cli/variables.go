package cli

import (
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/variables"
)

// flagsForVariables are the flags that do for a command what these variables do for a Go test.
var flagsForVariables = map[string]string{
	"SEEDBED_SEED": "seed", "SEEDBED_SEEDS": "seeds", "SEEDBED_FROM": "from", "SEEDBED_FOR": "for",
	"SEEDBED_SET":      "set",
	"SEEDBED_STRATEGY": "strategy", "SEEDBED_IGNORE": "ignore",
}

// checkVariables refuses misspelled variables, and says which ones have no effect on a command.
func (a *app) checkVariables(c *cobra.Command) error {
	if c.Hidden { // another command has started it
		return nil
	}
	notes, err := variables.Check(os.Environ())
	if err != nil && !slices.Contains([]string{"test", "doctor", "replay"}, c.Name()) { // only these run Go tests
		notes, err = append(notes, err.Error()), nil
	}
	for _, variable := range slices.Sorted(maps.Keys(flagsForVariables)) {
		if f := c.Flags().Lookup(flagsForVariables[variable]); f != nil && !f.Changed && os.Getenv(variable) != "" {
			notes = append(notes, fmt.Sprintf("%s is for Go tests, and has no effect here: use --%s.", variable,
				f.Name))
		}
	}
	for _, note := range notes {
		fmt.Fprintln(a.err, "seedbed:", note)
	}
	return err
}
