package zab

import (
	"fmt"
	"time"

	"seedbed.example/examples/flaws/zab/txnlog"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// World has five servers, which must apply the same transactions. When the faults have ended, each client writes once more.
func World(w *sim.World, flaws Flaws) scenarios.Setup {
	log := scenarios.NewReplicas(w, "the log")
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		onApply := func(position int, txn txnlog.Txn) {
			log.Applied(name, uint64(position), fmt.Sprint("zxid ", txn.Zxid, " with ", txn.Data))
		}
		w.AddNode(name, func() sim.Node { return &Peer{Peers: w.Servers(), Flaws: flaws, OnApply: onApply} })
	}
	return scenarios.Setup{
		Span:     15 * time.Second, // six timeouts
		Workload: scenarios.Workload{Operations: 30, Client: func(c *scenarios.Client) { runClient(c, w.Servers()) }},
		Without:  []string{"bitrot", "unreadable", "misdirect"}, // a server cannot repair synced data
		RestDown: true,                                          // the election can keep choosing a server that few others reach
	}
}

// runClient offers each write to the servers in turn, beginning with the one that took the last.
func runClient(c *scenarios.Client, servers []sim.NodeID) {
	next := 0
	write := func(data uint64) bool {
		for range servers {
			answer, err := c.Call(servers[next], &Write{data}, tickTime)
			if err == nil && answer.(*Written).OK {
				return true
			}
			next = (next + 1) % len(servers)
		}
		return false
	}
	c.Each(func(i int) { write(uint64(1000*c.Number + i + 1)) })
	c.AwaitHeal()
	for !write(uint64(1000 * c.Number)) {
		c.Sleep(tickTime)
	}
}
