package bank_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/outbox"
	"seedbed.example/protocols/outbox/bank"
	"seedbed.example/sim"
)

// A trace runs the commands of a file under testdata, which shows one part of
// the outbox. In addition to the commands of [protocoltest.Cluster.Command] there
// are:
//
//	banks N                starts a broker, server 1, and N banks with a balance of 100.
//	                       Option: mistake=ID
//	transfer FROM TO N ID  a client asks bank FROM for a transfer of N; it waits up to 100 ms
//	                       for the answer
//	state                  prints the balance of each bank, and the messages in its outbox and
//	                       at the broker
type trace struct{ *protocoltest.Cluster }

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	words := protocoltest.Args(d)
	server := func(i int) sim.NodeID { return protocoltest.Number[sim.NodeID](t, words[i]) }
	switch d.Cmd {
	case "banks":
		return s.start(t, d, protocoltest.Number[int](t, words[0]))
	case "transfer":
		return s.OutputAndAnswer(s.Call(server(0), &bank.Transfer{To: server(1), Amount: protocoltest.Number[int64](t, words[2]), ID: words[3]}))
	case "state":
		return s.state()
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, banks int) string {
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), 1+banks)
	s.ShowNames()
	options := outbox.Options{Broker: 1, Rules: protocoltest.Plant(t, d, outbox.Mistakes(), outbox.Correct())}
	var broker outbox.BrokerOptions
	for _, id := range s.Servers[1:] {
		broker.Bindings = append(broker.Bindings, outbox.Binding{Topic: bank.Topic(id), Consumer: id})
	}
	s.AddNode("broker", func() sim.Node { return outbox.NewBroker(broker) })
	for _, id := range s.Servers[1:] {
		s.AddNode(fmt.Sprintf("bank %v", id), func() sim.Node { return bank.New(100, options) })
	}
	s.RunFor(0)
	return s.Output()
}

func (s *trace) state() string {
	var b strings.Builder
	if broker, up := s.Node(1).(*outbox.Broker); up {
		fmt.Fprintf(&b, "broker: %d unacknowledged\n", broker.Pending())
	} else {
		fmt.Fprintln(&b, "broker: down")
	}
	for _, id := range s.Servers[1:] {
		if node, up := s.Node(id).(*bank.Bank); up {
			fmt.Fprintf(&b, "%s: balance %d, %d in the outbox\n", s.Name(id), node.Books.Amount, node.Unsent())
		} else {
			fmt.Fprintf(&b, "%s: down\n", s.Name(id))
		}
	}
	return b.String()
}
