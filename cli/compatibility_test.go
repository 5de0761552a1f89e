package cli

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/teach/bundled"
)

func TestCommandsAndFlagsOfTheReleaseRemain(t *testing.T) {
	root := (&app{scenarios: bundled.All(), out: io.Discard, err: io.Discard}).rootCommand()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.InitDefaultVersionFlag()
	var facts []string
	var describe func(c *cobra.Command)
	describe = func(c *cobra.Command) {
		if c.Hidden && c.Name() != "completion" { // the program calls these itself
			return
		}
		name := "seedbed" + strings.TrimPrefix(c.CommandPath(), root.Name())
		facts = append(facts, name)
		c.InitDefaultHelpFlag()
		for _, flags := range []*pflag.FlagSet{c.LocalFlags(), c.InheritedFlags()} {
			flags.VisitAll(func(f *pflag.Flag) {
				facts = append(facts, fmt.Sprintf("%s --%s %s, default %q", name, f.Name, f.Value.Type(), f.DefValue))
				if f.Shorthand != "" {
					facts = append(facts, fmt.Sprintf("%s --%s is also -%s", name, f.Name, f.Shorthand))
				}
				if f.NoOptDefVal != "" {
					facts = append(facts, fmt.Sprintf("%s --%s alone means %q", name, f.Name, f.NoOptDefVal))
				}
			})
		}
		for _, sub := range c.Commands() {
			describe(sub)
		}
	}
	describe(root)
	compatibility.Offers(t, "..", "flags.txt", facts)
}
