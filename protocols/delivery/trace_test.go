package delivery_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/delivery"
	"seedbed.example/sim"
)

// A trace runs the commands of a file under testdata. In addition to the commands of
// [protocoltest.Cluster.Command] there are:
//
//	cluster GUARANTEE   starts a broker (1), a producer (2) and two consumers (3 and 4), which read the
//	                    topic orders for the group billing; with partitions=N and mistake=ID. A message
//	                    takes 1 ms, and a consumer that is silent for 100 ms is excluded
//	write TEXT ...      writes records to the source of the producer, for partition 0, 1, 0, ...
//	records TOPIC       prints the records in each partition
//	join GROUP TOPIC    starts another consumer, which reads this topic for this group
type trace struct {
	*protocoltest.Cluster
	options delivery.Options
	source  delivery.Source
}

var guarantees = []delivery.Guarantee{delivery.EffectivelyOnce, delivery.AtLeastOnce, delivery.AtMostOnce}

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	args := protocoltest.Args(d)
	switch d.Cmd {
	case "cluster":
		s.start(t, d, args[0])
	case "write":
		for i, text := range args {
			s.source.Write(delivery.Record{Partition: i % s.options.Partitions, Text: text})
		}
	case "records":
		var lines strings.Builder
		for i := range s.options.Partitions {
			fmt.Fprintf(&lines, "%s/%d: %s\n", args[0], i, strings.Join(s.Node(1).(*delivery.Broker).Records(args[0], i), " "))
		}
		return lines.String()
	case "join":
		s.Serve("consumer of "+args[0], delivery.Consumer(s.options, args[0], args[1]))
	default:
		return s.Command(t, d)
	}
	return s.Output()
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, guarantee string) {
	o := delivery.Options{
		Guarantee: guarantees[slices.IndexFunc(guarantees, func(g delivery.Guarantee) bool { return g.String() == guarantee })],
		Broker:    1, Partitions: 1, Session: 100 * time.Millisecond,
		Rules:  protocoltest.Plant(t, d, delivery.Mistakes(), delivery.Correct()),
		Effect: func(sim.NodeID, string) {}, // consumers log it
	}
	d.MaybeScanArgs(t, "partitions", &o.Partitions)
	s.options, s.source = o, delivery.Source{}
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), 4)
	t.Cleanup(s.Close)
	s.TimeWidth, s.Precision = 8, 100*time.Microsecond
	s.AddNode("broker", func() sim.Node { return delivery.NewBroker(o) })
	s.Serve("producer", delivery.Producer(o, "orders", &s.source))
	for i := range 2 {
		s.Serve(fmt.Sprint("consumer ", i+1), delivery.Consumer(o, "billing", "orders"))
	}
}
