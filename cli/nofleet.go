package cli

import (
	"fmt"
	"runtime/debug"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/search/explore"
)

// fleetAdvice says how a program without a fleet gets one.
func fleetAdvice(info *debug.BuildInfo) string {
	fleet, seedbed := module.Path+"/fleet", module.Find(info, module.Path)
	switch {
	case !module.Bundled(info):
		return fmt.Sprintf("To get a fleet, add this to its main package:\n\n  import _ %q", fleet)
	case seedbed.Sum == "":
		return "To install the command with a fleet, run in your clone of Seedbed:\n\n  go -C fleet install ./seedbed"
	case module.CommitIn(seedbed.Version) != "": // only releases have a fleet to install
		seedbed.Version = "latest"
	}
	return fmt.Sprintf("To install the command with a fleet:\n\n  go install %s/seedbed@%s", fleet, seedbed.Version)
}

// adviseFleet says in the help of the commands that can use a fleet how to get one, if the program has none.
func adviseFleet(root *cobra.Command) {
	if explore.HasFleet {
		return
	}
	advice := "\n\nSharing a hunt with other machines is optional, and is not built into this program.\n" + fleetAdvice(module.Info())
	for _, c := range root.Commands() {
		if c.Name() == "work" || c.Name() == "findings" {
			c.Short += " (needs the command with a fleet)"
			c.Long += advice
		} else if c.Flags().Lookup("fleet") != nil {
			c.Long += advice
		}
	}
}
