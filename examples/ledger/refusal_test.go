package ledger

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// An operation without an answer violates nothing, so TestLedger accepts a client that spends all its tries on refused calls.
// This test says how long a client must hold out.
func TestClientOutlastsRefusals(t *testing.T) { simtest.Run(t, 50, refusalWorld) }

func refusalWorld(w *sim.World) scenarios.Setup {
	x := newWitness(w)
	g := addGroup(w, x.applied, "a", "b", "c")
	setup := x.setup(g)
	setup.Workload.Client = func(c *scenarios.Client) {
		client := &Client{Caller: c, ID: fmt.Sprint("c", c.Number), Members: g.ids}
		c.Each(func(int) {
			const tries = 6
			began := c.Elapsed()
			answered := x.perform(c.Process, client, drawOp(c.Rand("op")), tries)
			c.Always("each try takes 10 ms before a client gives up", answered || c.Elapsed()-began >= tries*10*time.Millisecond)
		})
		c.AwaitHeal()
		x.readAll(c.Process, client)
	}
	return setup
}
