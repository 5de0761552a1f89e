package crdt_test

import (
	"fmt"
	"time"

	"seedbed.example/network"
	"seedbed.example/protocols/crdt"
	"seedbed.example/sim"
)

// Two clients change a document on replicas that cannot reach each other.
func Example() {
	w := sim.NewWorld(sim.Options{})
	replicas := []sim.NodeID{1, 2}
	for range replicas {
		w.AddNode("replica", func() sim.Node { return crdt.New(crdt.Options{Replicas: replicas}) })
	}
	cut := w.Network().Impose(network.Condition{From: []int{1, 2}, To: []int{1, 2}, Cut: true})
	for _, id := range replicas {
		w.Go("client", func(p *sim.Process) {
			c := crdt.NewClient(p, id, 100*time.Millisecond)
			c.Update(crdt.Update{Object: "votes", Amount: 1})
			c.Update(crdt.Update{Object: "tags", Value: []string{"red", "green"}[id-1]})
			c.Update(crdt.Update{Object: "text", Value: fmt.Sprintf("by client %v", id)})
		})
	}
	show := func() {
		for _, id := range replicas {
			v := w.Node(id).(*crdt.Replica).Document().Values(crdt.Correct())
			fmt.Printf("views %s, votes %s, tags %s, title %q, text %s\n", v["views"], v["votes"], v["tags"], v["title"], v["text"])
		}
	}
	w.RunFor(time.Second)
	show()
	w.Network().Remove(cut)
	w.RunFor(time.Second)
	show()
	// Output:
	// views 0, votes 1, tags [red], title "", text [by client 1]
	// views 0, votes 1, tags [green], title "", text [by client 2]
	// views 0, votes 2, tags [green red], title "", text [by client 1 by client 2]
	// views 0, votes 2, tags [green red], title "", text [by client 1 by client 2]
}
