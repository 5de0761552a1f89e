package programs

import (
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The clients are binaries too. Each message has a process and a connection of its own, and takes many packets.
func TestQUIC(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		w.Program("server", sim.Command{Package: "./cmd/quic"})
		client := func(c *scenarios.Client) {
			sendAll(c, func(message string) error {
				request := strings.Repeat(message+" ", 4000)
				var answer strings.Builder
				err := c.Exec(sim.Command{
					Package: "./cmd/quic", Args: []string{"-to=server:4242"}, Stdin: request, Stdout: &answer,
				})
				c.Always("the answer is the request", err != nil || answer.String() == request)
				return err
			})
		}
		workload := scenarios.Workload{Client: client, Clients: 2, Operations: 12}
		return scenarios.Setup{Workload: workload, Without: diskFaults}
	})
}
