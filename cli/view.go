package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"github.com/spf13/pflag"

	"seedbed.example/internal/base/filename"

	"seedbed.example/internal/run/runner"
)

func (a *app) viewCommand() *cobra.Command {
	run, replay := a.runCommand(), a.replayCommand()
	var correct bool
	c := &cobra.Command{
		Use:   "view FILE|SCENARIO",
		Short: "show a run in the browser",
		Long: `View runs a repro file, or one seed of a scenario, and writes a page that shows
which messages and faults led to the result. It opens the page in the browser if
the output is a terminal.

The page is one file, which can be mailed or attached to a CI run.

` + claimsHelp,
		Example: `  seedbed view repros/raft-staleLeaderRead-2-b8cc317d.repro.json
  seedbed view claim:figure-8
  seedbed view claim:figure-8 --correct
  seedbed view raft --seed 42 --faults chaos
  seedbed view raft --seed 18 --mistake raft.staleLeaderRead --html run.html`,
		Args: one("a repro file or a scenario", "seedbed view raft"),
		RunE: func(c *cobra.Command, args []string) error {
			inner := run
			if _, err := runner.Find(a.scenarios, args[0]); err != nil {
				_, missing := os.Stat(args[0])
				if missing != nil && args[0] != "-" && !namesClaim(args[0]) {
					return err
				}
				inner = replay
				var wrong error
				c.Flags().Visit(func(f *pflag.Flag) {
					if err := replay.Flags().Set(f.Name, f.Value.String()); err != nil && c.InheritedFlags().Lookup(f.Name) == nil {
						wrong = fmt.Errorf("--%s: the file %s says how to run it", f.Name, args[0])
					}
				})
				if wrong != nil {
					return wrong
				}
			}
			if correct && inner == run {
				return fmt.Errorf("--correct is for a repro file: to run %s without an injected bug, leave out --mistake",
					args[0])
			}
			flags := inner.Flags()
			path := c.Flag("html").Value.String()
			if path == "" {
				name := strings.TrimSuffix(filepath.Base(args[0]), ".repro.json")
				name = filename.Portable(strings.ReplaceAll(name, ":", "-")) // that of a claim has a colon, which Windows does not allow
				if correct {
					name += "-correct" // so that both pages can be open side by side
				}
				path = filepath.Join(os.TempDir(), fmt.Sprintf("seedbed-%s-%s.html", name, c.Flag("seed").Value))
			}
			if err := flags.Set("html", path); err != nil {
				return err
			}
			inner.SetContext(c.Context())
			if err := inner.RunE(inner, args); err != nil {
				return err
			}
			if a.width > 0 {
				openPage(path)
			}
			return nil
		},
	}
	c.Flags().AddFlagSet(run.Flags())
	c.Flags().BoolVar(&correct, "correct", false, "show the run of a repro file without its injected bug")
	return c
}

// openPage opens a file in the browser. If that is impossible, people still have its path.
func openPage(path string) {
	name, args := "xdg-open", []string{path}
	switch runtime.GOOS {
	case "darwin":
		name = "open"
	case "windows":
		name, args = "rundll32", []string{"url.dll,FileProtocolHandler", path}
	}
	_ = exec.Command(name, args...).Start()
}
