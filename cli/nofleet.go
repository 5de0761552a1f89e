package cli

import (
	"fmt"
	"runtime/debug"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/search/explore"
)

// noFleet says that a program can't use a fleet, and how to get one that can.
func noFleet(info *debug.BuildInfo) string {
	const lacks = "This program has no fleet. "
	fleet, seedbed := module.Path+"/fleet", module.Find(info, module.Path)
	switch {
	case !module.Bundled(info):
		return fmt.Sprintf("%sTo get one, add this to its main package:\n\n  import _ %q", lacks, fleet)
	case seedbed.Sum == "":
		return lacks + "To install the command with one, run in your clone of Seedbed:\n\n  go -C fleet install ./seedbed"
	case module.CommitIn(seedbed.Version) != "": // only releases have a fleet to install
		seedbed.Version = "latest"
	}
	return fmt.Sprintf("%sTo install the command with one:\n\n  go install %s/seedbed@%s", lacks, fleet, seedbed.Version)
}

// adviseFleet says in the help of a program without a fleet how to get one.
func adviseFleet(root *cobra.Command) {
	if explore.HasFleet {
		return
	}
	advice := "\n\n" + noFleet(module.Info())
	root.Long += advice
	for _, c := range root.Commands() {
		if c.Name() == "work" || c.Name() == "findings" {
			c.Short += " (needs the command with a fleet)"
			c.Long += advice
		} else if c.Flags().Lookup("fleet") != nil {
			c.Long += advice
		}
	}
}
