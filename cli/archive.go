package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/archive"
)

func (a *app) archiveCommand() *cobra.Command {
	platforms := []string{"darwin/arm64", "linux/amd64", "windows/amd64"}
	c := &cobra.Command{
		Use:   "archive FILE",
		Short: "write one file for a room without a network",
		Long: `Archive writes a zip file with all that a class without a network needs besides Go:
the lessons with the modules that they use, the program for several systems, and the
playground.`,
		Example: `  seedbed learn archive seedbed.zip`,
		Args:    cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if err := archive.Write(c.Context(), args[0], platforms, a.beginStep); err != nil {
				return err
			}
			if a.json() {
				a.print(map[string]any{"file": args[0], "platforms": platforms})
				return nil
			}
			fmt.Fprintf(a.out, "%s is complete. START.txt in it says how to begin.\n", args[0])
			return nil
		},
	}
	c.Flags().StringSliceVar(&platforms, "platforms", platforms, "`SYSTEMS` to build the program for, as go tool dist list names them")
	return c
}
