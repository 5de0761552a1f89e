package cli

import (
	"syscall/js"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/playground"
)

// browserCommands returns the command with which the playground starts this program in a browser.
func (a *app) browserCommands() []*cobra.Command {
	return []*cobra.Command{{
		Use: "playground", Hidden: true, Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			js.Global().Set("seedbed", js.FuncOf(func(_ js.Value, args []js.Value) any {
				progress := func(answer []byte) { args[1].Invoke(string(answer)) }
				return string(playground.Answer(c.Context(), a.scenarios, []byte(args[0].String()), progress))
			}))
			js.Global().Call("seedbedReady")
			<-c.Context().Done()
			return nil
		},
	}}
}
