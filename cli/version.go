package cli

import (
	"fmt"
	"runtime"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/search/explore"
)

// versionObject is what the version command prints.
type versionObject struct {
	module.Build
	Go       string         `json:"go"`
	Platform string         `json:"platform"`
	Fleet    bool           `json:"fleet"`
	Program  *programObject `json:"program,omitempty"` // nil for the commands that come with Seedbed
}

type programObject struct {
	Path string `json:"path"`
	module.Build
}

// addVersion adds the version command and the flag --version.
func (a *app) addVersion(root *cobra.Command) {
	root.AddCommand(&cobra.Command{
		Use:   "version",
		Short: "print the version of Seedbed",
		Long: `Version prints the version of Seedbed, its commit if that is known, the version
of Go that built this program, its platform, and whether it can use a fleet. A
program with scenarios of its own also prints its own version.`,
		Args: cobra.NoArgs,
		Run:  func(*cobra.Command, []string) { a.printVersion() },
	})
	wanted := root.Flags().BoolP("version", "v", false, "print the version, as the version command does")
	otherwise := root.RunE
	root.RunE = func(c *cobra.Command, args []string) error {
		if !*wanted {
			return otherwise(c, args)
		}
		a.printVersion()
		return nil
	}
}

func (a *app) printVersion() {
	info := module.Info()
	v := versionObject{
		Build: module.Seedbed(info), Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH,
		Fleet: explore.HasFleet,
	}
	if !module.Bundled(info) && info.Path != "" {
		v.Program = &programObject{info.Path, module.Main(info)}
	}
	if a.json() {
		a.print(v)
		return
	}
	if v.Program != nil {
		fmt.Fprintf(a.out, "%s version %v\n", programName(), v.Program.Build)
	}
	fleet := "without"
	if v.Fleet {
		fleet = "with"
	}
	fmt.Fprintf(a.out, "seedbed version %v, %s %s, %s fleet\n", v.Build, v.Go, v.Platform, fleet)
}
