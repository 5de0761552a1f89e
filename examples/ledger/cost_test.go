package ledger

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

// steadyWorld has three replicas and no faults. Each of three clients sends 100 operations, about 20 ms apart.
func steadyWorld(w *sim.World) scenarios.Setup {
	x := newWitness(w)
	g := addBareGroup(w, x.applied, "a", "b", "c")
	return scenarios.Setup{Faults: "calm", Check: x.check, Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
		client := &Client{Caller: c, ID: fmt.Sprint("c", c.Number), Members: g.ids}
		for range 100 {
			c.Sleep(c.Rand("pause").Between(10*time.Millisecond, 30*time.Millisecond))
			x.perform(c.Process, client, drawOp(c.Rand("op")), 1000)
		}
	}}}
}

func BenchmarkCommit(b *testing.B) { simtest.Bench(b, 10, steadyWorld) }

func BenchmarkFailover(b *testing.B) {
	simtest.Bench(b, 10, func(w *sim.World) scenarios.Setup {
		setup := steadyWorld(w)
		faults.Inject(w, w.Servers(), faults.Plan{{At: time.Second, Fault: faults.Crash{Nodes: w.Servers()[:1]}}})
		return setup
	})
}

func TestSlowBackup(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		setup := steadyWorld(w)
		slow := faults.DiskSlow{Node: 2, By: faults.Duration(40 * time.Millisecond)}
		faults.Inject(w, w.Servers(), faults.Plan{{Fault: slow}})
		scenarios.Budget(w, "msgs/op", 20)
		return setup
	})
}
