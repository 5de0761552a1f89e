package minimal

import (
	"fmt"
	"testing"

	"go.etcd.io/raft/v3"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestLog(t *testing.T) { simtest.Run(t, 200, world) }

func world(w *sim.World) scenarios.Setup {
	log := scenarios.NewReplicas(w, "the log")
	for _, name := range []string{"a", "b", "c"} {
		apply := func(index uint64, command string) { log.Applied(name, index-1, command) } // entry 1 has the voters
		w.AddNode(name, func() sim.Node { return &Server{Voters: []uint64{1, 2, 3}, Apply: apply} })
	}
	return scenarios.Setup{
		Ordered: true,
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			c.Each(func(i int) {
				server := w.Servers()[c.Rand("server").N(3)]
				c.Send(server, Command(fmt.Sprint(c.Number, ".", i)))
			})
		}},
		Missing: func() string {
			for _, id := range w.Servers() {
				s, up := w.Node(id).(*Server)
				if up && s.node.BasicStatus().RaftState == raft.StateLeader {
					return ""
				}
			}
			return "no server leads"
		},
	}
}
