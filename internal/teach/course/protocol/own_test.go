package protocol

import (
	"fmt"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestOwn(t *testing.T) { simtest.Run(t, 1000, ownWorld) } // a thousand runs, each with other faults

func ownWorld(w *sim.World) scenarios.Setup {
	servers := []sim.NodeID{1, 2, 3}
	for _, id := range servers {
		w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &Server{Servers: servers} })
	}
	highest := 0 // of all numbers that clients have got
	return scenarios.Setup{
		Faults: "crash",
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			client := &Client{Process: c.Process, Servers: servers}
			c.Each(func(int) { // for each of the client's operations
				before := highest
				op := c.Invoke("next number")
				number := client.Next()
				op.OK(number)
				c.Always("numbers grow", number > before)
				highest = max(highest, number)
			})
		}},
	}
}
