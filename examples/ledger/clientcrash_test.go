package ledger

import (
	"fmt"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// clientCrashWorld is ledgerWorld with clients that crash, and that keep the numbers of their requests on their disks.
func clientCrashWorld(w *sim.World) scenarios.Setup {
	x := newWitness(w)
	g := addGroup(w, x.applied, "a", "b", "c")
	setup := x.setup(g)
	setup.With = []string{"clientcrash"}
	setup.Workload.Client = func(c *scenarios.Client) {
		client, err := OpenClient(c, fmt.Sprint("c", c.Number), g.ids, c.Disk())
		c.Always("a client can read its disk", err == nil)
		x.work(c, client)
	}
	return setup
}

func TestClientCrash(t *testing.T) { simtest.Run(t, 50, clientCrashWorld) }
