// Package kafka adds a stand-in for Kafka to a world: one broker of franz-go's kfake. It is the recipe of Seedbed's
// examples/standins/kafka, without the part that consumer groups need.
package kafka

import (
	"net"

	"github.com/twmb/franz-go/pkg/kfake"

	"seedbed.example/sim"
)

// Add adds a broker at kafka:9092, with these topics of three partitions each. List it in Setup.Reliable.
func Add(w *sim.World, topics ...string) sim.NodeID {
	return w.Machine("kafka", func() {
		// kfake would listen on the loopback interface, and it advertises the address of its listener.
		listen := func(network, _ string) (net.Listener, error) { return net.Listen(network, "kafka:9092") }
		kfake.MustCluster(kfake.NumBrokers(1), kfake.ListenFn(listen), kfake.SeedTopics(3, topics...))
		select {}
	})
}
